package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.SwapFile;
import io.splashdam.broker.coordinator.group.IdleGroups.Candidate;
import io.splashdam.broker.coordinator.group.offset.SwappedGroups;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.limit.Owner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;

/**
 * Decides when idle groups leave the heap, and which ones (docs/internals/design/limits.md). It sees all shards of a
 * coordinator, because they share the limits. Owned by the coordinator's thread.
 *
 * <p>If a user holds more than half of what the others have left, at least a quarter of the user's idle groups are swapped
 * out. Those that were used for the shortest time go first, so a stopped application usually keeps its metrics.
 */
final class GroupSwap {
    private static final long RETRY_MS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final Budgets budgets;
    private final SwapFile file;
    private final RandomGenerator random;
    private final GroupListener listener;
    private final List<Growth> growths;
    private final List<IdleGroups> shards = new CopyOnWriteArrayList<>();
    private long hashSeed;

    /** Set while the last call of {@link #makeRoom} could not write a group. */
    private long retryAtMs = NEVER;

    /** Notices when the use of a budget has grown by a sixteenth of its distance from the limit. */
    private static final class Growth {
        private final Budget budget;
        private long thresholdBytes = Long.MAX_VALUE;

        Growth(Budget budget) {
            this.budget = budget;
        }

        boolean isReached() {
            long used = budget.used();
            long stepBytes = Math.max(Math.abs(budget.limit() - used), budget.limit() / 64) / 16;
            thresholdBytes = Math.min(thresholdBytes, used + stepBytes);
            return used > thresholdBytes;
        }

        boolean isAboveLimit() {
            return budget.used() > budget.limit();
        }

        void restart() {
            thresholdBytes = Long.MAX_VALUE;
        }
    }

    GroupSwap(Budgets budgets, SwapFile file, RandomGenerator random, GroupListener listener) {
        this.budgets = budgets;
        this.file = file;
        this.random = random;
        this.listener = listener;
        this.growths =
                List.of(new Growth(budgets.members()), new Growth(budgets.offsets()), new Growth(budgets.total()));
    }

    SwappedGroups newSwappedGroups() {
        return new SwappedGroups(file, budgets.offsets(), this::hashOf);
    }

    /** The seed is secret, so that a client cannot choose ids for which many groups must be read. */
    private int hashOf(String groupId) {
        hashSeed = hashSeed == 0 ? random.nextLong() | 1 : hashSeed;
        long hash = hashSeed;
        for (int i = 0; i < groupId.length(); i++) {
            hash = (hash ^ groupId.charAt(i)) * 0x9e3779b97f4a7c15L;
            hash ^= hash >>> 32;
        }
        return (int) hash;
    }

    void add(IdleGroups shard) {
        shards.add(shard);
    }

    void remove(IdleGroups shard) {
        shards.remove(shard);
    }

    /** Returns the number of groups that are swapped out. Can be called by any thread. */
    int count() {
        return shards.stream().mapToInt(shard -> shard.swapped().count()).sum();
    }

    /** Returns the number of blocks of these groups. Can be called by any thread. */
    long blocks() {
        return shards.stream().mapToLong(shard -> shard.swapped().blocks()).sum();
    }

    /**
     * Calls {@link #makeRoom} if the state has grown since its last call, or if that call must be repeated. Returns false
     * while a limit is exceeded and the file cannot be written.
     */
    boolean makeRoomIfDue(long nowMs) {
        boolean isDue = nowMs >= retryAtMs;
        for (Growth growth : growths) {
            isDue |= growth.isReached();
        }
        if (isDue) {
            makeRoom(nowMs);
        }
        return retryAtMs == NEVER || !isAboveLimit();
    }

    /** Returns true if the state of clients has two thirds of the heap. The broker needs the rest. */
    boolean isHeapAlmostFull() {
        return budgets.total().used() > budgets.heapBytes() / 3 * 2;
    }

    /** Swaps out idle groups of the users that hold too much. Must be called between two decisions. */
    void makeRoom(long nowMs) {
        growths.forEach(Growth::restart);
        retryAtMs = NEVER;
        if (file.isOnHeap()) {
            return;
        }
        Set<Owner> owners = new HashSet<>(budgets.members().ownersAboveHalf());
        owners.addAll(budgets.offsets().ownersAboveHalf());
        List<Candidate> idle = new ArrayList<>();
        if (!owners.isEmpty()) {
            shards.forEach(shard -> shard.addCandidates(owners, idle));
        }
        idle.sort(Comparator.comparingLong(Candidate::lifetimeMs));
        long maxBytes = Long.MAX_VALUE;
        for (int i = 0; i < idle.size(); i++) {
            Candidate each = idle.get(i);
            if (each.sizeBytes() <= maxBytes && (i < idle.size() / 4 || isAboveHalf(each.owner()))) {
                try {
                    each.shard().swapOut(each.groupId(), nowMs, isAboveLimit());
                } catch (IOException e) {
                    listener.onSwapFailed(e.toString());
                    retryAtMs = nowMs + RETRY_MS;
                    // The file may still have gaps for smaller groups.
                    maxBytes = each.sizeBytes() / 8 * 7;
                }
            }
        }
    }

    private boolean isAboveLimit() {
        return growths.stream().anyMatch(Growth::isAboveLimit);
    }

    private boolean isAboveHalf(Owner owner) {
        return budgets.members().isAboveHalf(owner) || budgets.offsets().isAboveHalf(owner);
    }

    /** Releases the file, after all shards were unloaded. */
    void close() {
        file.clear();
    }
}
