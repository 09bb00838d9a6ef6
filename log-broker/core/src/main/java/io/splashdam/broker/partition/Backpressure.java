package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.replication.ReplicationWindow;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Slows producers to the rate of the replicas that they wait for (docs/internals/design/cluster.md). A request waits
 * before its append while the {@link ReplicationWindow} of one of its partitions is full. Appends that wait for the
 * same replicas share a window. Appends with {@code acks=1} use the window of the leader's disk, and then a wider one
 * until enough replicas have them. Each connection has at most one waiting request, and the connections get equal
 * shares of the bytes.
 *
 * <p>Methods are synchronized, because the fetches of followers make room on any thread. No method takes the lock of a
 * {@link Leadership}.
 */
public final class Backpressure {
    /** The reason of a refusal, in words for the client. */
    public static final String REFUSAL = "Nothing was appended, because the producers write more than the replicas can"
            + " store. Write less, raise request.timeout.ms, or check the brokers with `splashdam cluster`.";

    /** A request that overtakes a waiting one leaves this part of a window to it, so that none starves. */
    private static final double KEPT_FOR_WAITING = 0.5;

    private final ReplicationWindow.Limits limits;
    private final LongSupplier clockMs;
    private final Map<Set<Integer>, Windows> windows = new HashMap<>();

    /** The window of the appends that wait for no follower. */
    private final ReplicationWindow ownDisk;

    private final Set<Request> waiting =
            new TreeSet<>(Comparator.comparingLong(Request::turn).thenComparingLong(Request::number));
    private long currentTurn;
    private long requestCount;

    /** Receives the end of a wait, with the lock. It must not block, and must not append within the call. */
    public interface Listener {
        /** Called once. After a refusal, the later requests of the connection must not be appended either. */
        void onWaited(boolean isAdmitted);
    }

    /** Holds the windows of the partitions that have the same in-sync replicas. */
    record Windows(ReplicationWindow acksAll, ReplicationWindow acksOne) {}

    /** @param turn orders the requests as in self-clocked fair queueing: a small one need not wait for all large ones */
    private record Request(
            long turn, long number, List<Reservation> parts, Sender sender, long deadlineMs, Listener listener) {}

    /** Creates the backpressure of one broker. */
    public Backpressure(ReplicationWindow.Limits limits, LongSupplier clockMs) {
        this.limits = limits;
        this.clockMs = clockMs;
        ownDisk = new ReplicationWindow(limits, clockMs.getAsLong());
    }

    /**
     * Holds how long the last requests of a connection have waited. A client sends up to five requests at once, so its
     * timeout also runs while the four earlier ones wait. It would send a request again that is appended too late.
     */
    public static final class Sender {
        private final long[] waitsMs = new long[4];
        private int next;
        private long waitingSinceMs;
        private long admittedMs;
        private volatile @Nullable Request waitedFor;

        /**
         * Reserves room for a request, or lets it wait. It is refused in time for the client, after two thirds of its
         * timeout. The caller must not pass another request in the meantime.
         *
         * @param parts the batches for each partition; at least one
         * @return true if the request may be appended now. The listener is not called then
         */
        public boolean admit(List<Reservation> parts, long timeoutMs, Listener listener) {
            return parts.get(0).leadership.backpressure().admit(parts, this, timeoutMs, listener);
        }

        /** Refuses the waiting request of a closed connection, whose memory is no longer counted. Called by the sender's thread. */
        public void cancel() {
            Request request = waitedFor;
            if (request != null) {
                request.parts().get(0).leadership.backpressure().cancel(request);
            }
        }

        /** Returns how long the client may have waited for this request already. */
        private long beginWait(long nowMs, long idleMs) {
            if (nowMs - admittedMs >= idleMs) {
                // The request was not queued behind the previous one.
                Arrays.fill(waitsMs, 0);
            }
            waitingSinceMs = nowMs;
            return waitsMs[0] + waitsMs[1] + waitsMs[2] + waitsMs[3];
        }

        private void endWait(long nowMs) {
            waitedFor = null;
            admittedMs = nowMs;
            waitsMs[next] = nowMs - waitingSinceMs;
            next = (next + 1) % waitsMs.length;
        }
    }

    /** Represents the batches of a request for one partition. They use the window from their admission to their commit. */
    public static final class Reservation implements CommitCallback {
        private final Leadership leadership;
        private final int bytes;
        private final boolean isAcksAll;
        private @Nullable ReplicationWindow window;
        private volatile boolean isAppended;

        /** Describes batches that have not been admitted yet. */
        public Reservation(Leadership leadership, int bytes, boolean isAcksAll) {
            this.isAcksAll = isAcksAll;
            this.leadership = leadership;
            this.bytes = bytes;
        }

        /** Called on the flush thread when the batches begin to wait for the followers. */
        public void onWaitingForFollowers() {
            isAppended = true;
            leadership.releaseAtCommit(this);
        }

        /** Called when the request has succeeded. Batches that have not waited for the followers must still be copied. */
        public void onAcknowledged() {
            onCommitted();
            if (!isAcksAll) {
                isAppended = true;
                leadership.reserveUntilCopied(this);
            }
        }

        /** Called when the request has failed. Batches that are in the log stay reserved, as they must still be copied. */
        public void onRejected() {
            if (!isAppended) {
                leadership.backpressure().release(this, false);
            }
        }

        @Override
        public void onCommitted() {
            leadership.backpressure().release(this, true);
        }

        @Override
        public void onNotCommitted(ErrorCode error, String message) {
            leadership.backpressure().release(this, false);
        }
    }

    synchronized Windows windowsOf(Set<Integer> isr) {
        return windows.computeIfAbsent(
                isr,
                any -> new Windows(
                        new ReplicationWindow(limits, clockMs.getAsLong()),
                        new ReplicationWindow(limits.forAcksOne(), clockMs.getAsLong())));
    }

    private synchronized boolean admit(List<Reservation> parts, Sender sender, long timeoutMs, Listener listener) {
        long nowMs = clockMs.getAsLong();
        long deadlineMs = nowMs + timeoutMs * 2 / 3 - sender.beginWait(nowMs, limits.intervalMs());
        if (tryReserve(parts, !waiting.isEmpty(), nowMs)) {
            sender.endWait(nowMs);
            return true;
        }
        long bytes = parts.stream().mapToLong(part -> part.bytes).sum();
        var request = new Request(currentTurn + bytes, requestCount++, parts, sender, deadlineMs, listener);
        sender.waitedFor = request;
        waiting.add(request);
        admitWaiting();
        return false;
    }

    private synchronized void cancel(Request request) {
        if (waiting.remove(request)) {
            request.sender().endWait(clockMs.getAsLong());
            request.listener().onWaited(false);
        }
    }

    private boolean tryReserve(List<Reservation> parts, boolean isOvertaking, long nowMs) {
        double usable = isOvertaking ? 1 - KEPT_FOR_WAITING : 1;
        for (Reservation part : parts) {
            ReplicationWindow next = part.isAcksAll ? null : part.leadership.acksOneWindow();
            if (!windowOf(part).isBelow(usable, nowMs) || (next != null && !next.isBelow(usable, nowMs))) {
                return false;
            }
        }
        for (Reservation part : parts) {
            reserve(part, windowOf(part));
        }
        return true;
    }

    synchronized void reserve(Reservation part, ReplicationWindow window) {
        part.window = window;
        window.reserve(part.bytes);
    }

    private ReplicationWindow windowOf(Reservation part) {
        Windows followers = part.isAcksAll ? part.leadership.windows() : null;
        return followers == null ? ownDisk : followers.acksAll();
    }

    private synchronized void release(Reservation part, boolean isCopied) {
        ReplicationWindow window = part.window;
        if (window != null) {
            part.window = null;
            long nowMs = clockMs.getAsLong();
            window.release(part.bytes, isCopied, nowMs);
            if (!waiting.isEmpty() && window.isBelow(1, nowMs)) {
                admitWaiting();
            }
        }
    }

    /** Admits the waiting requests that have room, and refuses those that have waited too long. Also called regularly. */
    public synchronized void admitWaiting() {
        long nowMs = clockMs.getAsLong();
        boolean isOvertaking = false;
        for (Iterator<Request> each = waiting.iterator(); each.hasNext(); ) {
            Request request = each.next();
            boolean isAdmitted = tryReserve(request.parts(), isOvertaking, nowMs);
            if (isAdmitted || nowMs >= request.deadlineMs()) {
                each.remove();
                currentTurn = isAdmitted && !isOvertaking ? Math.max(currentTurn, request.turn()) : currentTurn;
                request.sender().endWait(nowMs);
                request.listener().onWaited(isAdmitted);
            } else {
                isOvertaking = true;
            }
        }
    }
}
