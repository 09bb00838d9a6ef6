package io.splashdam.server.net;

import io.splashdam.broker.limit.Share;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits one kind of memory for all connections, and divides it among the clients. Thread-safe.
 *
 * <p>A client may hold seven eighths of what the others leave. So a single client can use most of the memory, but never
 * all of it. Small reservations may use a further sixteenth, so that large ones of the same client do not block them.
 */
final class MemoryBudget {
    /** The size of a small reservation. A client gets this much even if the limit is reached, so it can always log in. */
    static final int SMALL_BYTES = 64 << 10;

    private final long limitBytes;
    private final AtomicLong totalBytes = new AtomicLong();

    /** The part of {@link #totalBytes} that belongs to incomplete frames which wait for more. */
    private final AtomicLong stalledBytes = new AtomicLong();

    private final Set<Account> blocked = ConcurrentHashMap.newKeySet();

    MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    Account newAccount() {
        return new Account();
    }

    long heldBytes() {
        return totalBytes.get();
    }

    long limitBytes() {
        return limitBytes;
    }

    /** Counts what one client holds. */
    final class Account {
        private final AtomicLong heldBytes = new AtomicLong();

        /** Guarded by this object, because the connections of a client are on several event loops. */
        private final Set<Runnable> waiting = new LinkedHashSet<>();

        /** The smallest number of bytes that one of {@link #waiting} needs. */
        private volatile int wantedBytes;

        /** Whether {@link #waiting} need {@link #hasSpareRoom} instead. An account is awaited in only one way. */
        private volatile boolean wantsSpareRoom;

        /** Reserves {@code bytes} if they are available. If nothing is reserved at all, any size is accepted. */
        boolean tryReserve(int bytes) {
            while (true) {
                long total = totalBytes.get();
                if (!fits(total, bytes)) {
                    return false;
                }
                if (totalBytes.compareAndSet(total, total + bytes)) {
                    heldBytes.addAndGet(bytes);
                    return true;
                }
            }
        }

        /** Counts reserved bytes whose frame begins to wait for more, or stops to if they are negative. */
        void addStalled(int bytes) {
            stalledBytes.addAndGet(bytes);
        }

        /** Returns whether frames wait for memory that only they could release. A sixteenth is ignored, because fetches always hold some. */
        boolean isDeadlocked() {
            long stalled = stalledBytes.get();
            return stalled > 0 && totalBytes.get() - stalled <= limitBytes / 16;
        }

        /** Ends a deadlock by reserving beyond the share. Returns false if the stalled frames would exceed the whole limit. */
        boolean tryOverdraw(int bytes) {
            synchronized (MemoryBudget.this) {
                boolean fits = isDeadlocked() && stalledBytes.get() + bytes <= limitBytes;
                add(fits ? bytes : 0);
                return fits;
            }
        }

        /** Counts memory that is allocated already, even if it exceeds the share. */
        void add(long bytes) {
            totalBytes.addAndGet(bytes);
            heldBytes.addAndGet(bytes);
        }

        /** Releases bytes, and retries the waiting attempts that can succeed now. */
        void release(long bytes) {
            long held = heldBytes.addAndGet(-bytes);
            totalBytes.addAndGet(-bytes);
            if (held < 0) {
                throw new IllegalStateException("Expected a client to hold at least 0 bytes, but it holds " + held);
            }
            if (!blocked.isEmpty()) {
                blocked.forEach(Account::retryIfFitting);
            }
        }

        /** Returns whether the client is within its share. */
        boolean hasRoom() {
            return fits(totalBytes.get(), 0);
        }

        /** Returns whether {@code bytes} more would leave the client its part for small reservations. */
        boolean hasSpareRoom(long bytes) {
            return bytes <= Share.SEVEN_EIGHTHS.room(limitBytes, totalBytes.get(), heldBytes.get(), SMALL_BYTES);
        }

        /** Returns whether the client holds more than this fraction of the whole limit. */
        boolean holdsMoreThan(double fraction) {
            return heldBytes.get() > fraction * limitBytes;
        }

        /** Returns whether another client waits, although it would then hold less than this one. */
        boolean blocksSmallerClient() {
            return blocked.stream().anyMatch(other -> other.heldBytes.get() + other.wantedBytes < heldBytes.get());
        }

        /**
         * Runs {@code retry} once when {@code bytes} may be available. It may run during this call, so it must not
         * reserve directly but schedule the attempt.
         */
        void await(int bytes, Runnable retry) {
            synchronized (this) {
                wantedBytes = waiting.isEmpty() ? bytes : Math.min(wantedBytes, bytes);
                waiting.add(retry);
                blocked.add(this);
            }
            // Bytes may have been released since the failed attempt.
            retryIfFitting();
        }

        /** Runs {@code retry} as {@link #await} does, when the client may have any spare room. */
        void awaitSpareRoom(Runnable retry) {
            wantsSpareRoom = true;
            await(0, retry);
        }

        synchronized void stopWaiting(Runnable retry) {
            waiting.remove(retry);
            if (waiting.isEmpty()) {
                blocked.remove(this);
            }
        }

        private void retryIfFitting() {
            if (wantsSpareRoom ? hasSpareRoom(0) : fits(totalBytes.get(), wantedBytes)) {
                takeWaiting().forEach(Runnable::run);
            }
        }

        private synchronized List<Runnable> takeWaiting() {
            List<Runnable> taken = new ArrayList<>(waiting);
            waiting.clear();
            blocked.remove(this);
            return taken;
        }

        private boolean fits(long total, int bytes) {
            Share share = bytes <= SMALL_BYTES ? Share.FIFTEEN_SIXTEENTHS : Share.SEVEN_EIGHTHS;
            return total == 0 || bytes <= share.room(limitBytes, total, heldBytes.get(), SMALL_BYTES);
        }
    }
}
