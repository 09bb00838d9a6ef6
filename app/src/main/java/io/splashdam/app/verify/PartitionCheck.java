package io.splashdam.app.verify;

import io.splashdam.app.verify.Comparison.Mismatch;
import io.splashdam.console.replicas.PartitionState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far each replica of a partition is verified. The leader is compared with itself, which checks its checksums.
 * Pure, and owned by the command's thread.
 *
 * <p>A round verifies up to the high watermark that the leader reports first. It consists of passes, each with current
 * metadata. A replica that cannot be read sits out the rest of a pass, so it does not hold back the others.
 */
final class PartitionCheck {
    private static final long UNKNOWN = Long.MAX_VALUE;

    final Uuid topicId;
    private final Map<Integer, Long> verified = new HashMap<>();
    private final Map<Integer, Long> starts = new HashMap<>();
    private final Map<Integer, String> obstacles = new HashMap<>();
    private final Map<Integer, CompactedPair> pairs = new HashMap<>();
    private boolean hasTooManyKeys;
    private PartitionState state;
    private boolean isCompacted;
    private long target = UNKNOWN;
    private long checkedOffsets;
    private @Nullable Mismatch mismatch;
    private @Nullable Mismatch previousMismatch;

    PartitionCheck(Uuid topicId, PartitionState state) {
        this.topicId = topicId;
        this.state = state;
    }

    PartitionState state() {
        return state;
    }

    void beginRound() {
        target = UNKNOWN;
        checkedOffsets = 0;
        hasTooManyKeys = false;
    }

    void beginPass(PartitionState current, boolean compacted) {
        if (current.leader() >= 0 && current.leader() != state.leader()) {
            List.copyOf(pairs.keySet()).forEach(this::rewind);
            long common = verifiedTo(current.leader());
            verified.replaceAll((broker, offset) -> Math.min(offset, common));
        }
        state = current;
        isCompacted |= compacted;
        verified.keySet().retainAll(state.replicas());
        pairs.keySet().retainAll(state.replicas());
        starts.clear();
        obstacles.clear();
        previousMismatch = mismatch;
        mismatch = null;
    }

    /** Skips the offsets before a replica's start. Each broker applies the retention on its own. */
    void onStart(int broker, long offset) {
        starts.merge(broker, offset, Math::max);
        for (int id : List.copyOf(pairs.keySet())) {
            if ((id == broker || broker == state.leader()) && verifiedTo(id) < offset) {
                // The skipped records may explain earlier ones.
                pairs.remove(id);
            }
        }
        (broker == state.leader() ? state.replicas() : List.of(broker))
                .forEach(id -> verified.merge(id, offset, Math::max));
    }

    void onObstacle(int broker, String reason) {
        obstacles.putIfAbsent(broker, reason);
    }

    /** Starts again if retention or an unclean election has removed the fetch offset from the leader. */
    void onOutOfRange(int broker) {
        onObstacle(broker, "it is behind, or its log was shortened");
        if (broker == state.leader()) {
            verified.clear();
            pairs.clear();
            target = UNKNOWN;
        }
    }

    boolean canContinue() {
        return mismatch == null && state.leader() >= 0 && !obstacles.containsKey(state.leader()) && !active().isEmpty();
    }

    long fetchOffset() {
        return active().stream().mapToLong(this::verifiedTo).min().orElseThrow();
    }

    List<Integer> brokersToRead() {
        long offset = fetchOffset();
        return Stream.concat(
                        Stream.of(state.leader()),
                        active().stream().filter(id -> starts.getOrDefault(id, 0L) <= offset))
                .distinct()
                .toList();
    }

    /**
     * Compares the responses to one fetch.
     *
     * @param isFirst whether the partition was the first in all requests. Only then size limits cannot cause an empty response (KIP-74)
     */
    void onWindows(long offset, Map<Integer, Window> responses, boolean isFirst) {
        Map<Integer, Window> windows = new TreeMap<>(responses);
        windows.replaceAll((id, each) ->
                isFirst && isCompacted && each.isUnexpectedlyEmpty() ? each.extendedToHighWatermark() : each);
        Window leader = windows.get(state.leader());
        if (leader == null) {
            return;
        }
        target = target == UNKNOWN ? leader.highWatermark() : target;
        mismatch = windows.values().stream()
                .flatMap(each -> Comparison.first(leader, each, offset, isCompacted).stream())
                .min(Comparator.comparingLong(Mismatch::offset))
                .orElse(null);
        if (mismatch == null) {
            checkedOffsets += Math.max(0, leader.end() - verifiedTo(state.leader()));
            windows.forEach((id, each) -> {
                verified.merge(id, Math.min(leader.end(), each.end()), Math::max);
                if (each.end() == offset && (isFirst || !each.isUnexpectedlyEmpty())) {
                    onObstacle(id, "it is behind");
                }
            });
            if (isCompacted && !hasTooManyKeys) {
                windows.remove(state.leader());
                windows.values().forEach(each -> compareKeys(leader, each, offset));
            }
        }
    }

    private void compareKeys(Window leader, Window follower, long offset) {
        CompactedPair pair = pairs.computeIfAbsent(follower.broker(), id -> new CompactedPair());
        Optional<Mismatch> found = pair.compare(leader, follower, offset);
        target = Math.max(target, pair.neededEnd());
        if (found.isPresent()) {
            mismatch = mismatch == null ? found.get() : mismatch;
            rewind(follower.broker());
        }
    }

    /** Compares a follower again, from the first record that compaction has not explained. */
    private void rewind(int follower) {
        verified.merge(follower, Objects.requireNonNull(pairs.remove(follower)).firstUndecided(), Math::min);
    }

    /** Returns the number of records that are held in memory, because only some replicas have them. */
    int heldRecords() {
        return pairs.values().stream().mapToInt(CompactedPair::size).sum();
    }

    /** Frees these records. The replicas are then reported as not verified. */
    void dropHeldRecords() {
        pairs.clear();
        hasTooManyKeys = true;
    }

    /** Returns a difference once two passes have found it. After an unclean election, a follower differs until it has truncated its log. */
    Optional<Verdict.Difference> difference() {
        return Optional.ofNullable(mismatch)
                .filter(found -> found.equals(previousMismatch))
                .map(found -> new Verdict.Difference(
                        state.topic(), state.partition(), found.offset(), found.broker(), found.reason()));
    }

    boolean isFinished() {
        return difference().isPresent() || state.replicas().stream().allMatch(id -> verifiedTo(id) >= target);
    }

    /** Returns the replicas that have not reached the end of the round, unless there is a difference. */
    List<Verdict.Unverified> unverified() {
        return difference().isPresent()
                ? List.of()
                : state.replicas().stream()
                        .filter(id -> verifiedTo(id) < target || (hasTooManyKeys && id != state.leader()))
                        .map(id -> new Verdict.Unverified(
                                state.topic(),
                                state.partition(),
                                id,
                                target == UNKNOWN ? null : Math.max(0, target - verifiedTo(id)),
                                reason(id)))
                        .toList();
    }

    private String reason(int broker) {
        if (verifiedTo(broker) >= target) {
            return "too many keys are compacted on only some replicas; select fewer topics, or try again later";
        }
        boolean hasLeader = state.leader() >= 0 && !obstacles.containsKey(state.leader());
        return obstacles.getOrDefault(
                broker, hasLeader ? "the comparison has not finished" : "the leader is not available");
    }

    long checkedOffsets() {
        return checkedOffsets;
    }

    private List<Integer> active() {
        return state.replicas().stream()
                .filter(id -> verifiedTo(id) < target && !obstacles.containsKey(id))
                .toList();
    }

    private long verifiedTo(int broker) {
        return verified.getOrDefault(broker, 0L);
    }
}
