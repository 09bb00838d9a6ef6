package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.pipeline.StoredApplication.Progress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says which input had been processed before a recalculation, so that its results are not sent again
 * (docs/internals/design/recalculation.md). It is stored as JSON until the applications have reached it, so the names
 * are part of the format. Immutable.
 *
 * @param inputs the offset of the first unprocessed record in each partition, by input topic. With several readers, it is the
 *     greatest of their offsets
 * @param newInputs the input topics that had never been read. All that they have at the replay counts as processed
 * @param times how far the operators had come with the sent results, by application id. It is empty if they had released all results
 *     of the processed input
 * @param heldMs is empty since format 6. Earlier boundaries have no {@code times}, but an event time to hold for each input topic
 * @param clocks how far the wall clock had advanced event time, by application id (docs/internals/design/timers.md)
 * @param replaced the topics that are written again
 * @param shareGroups those of the replaced topics that each share group had read
 * @param resent the names of the readers that get all results again
 * @param closesWindows true if the windows had been closed at these offsets
 */
record Boundary(
        Map<String, List<Long>> inputs,
        Set<String> newInputs,
        Map<String, Progress> times,
        Map<String, Long> heldMs,
        Map<String, Map<String, Long>> clocks,
        Set<String> replaced,
        Map<String, Set<String>> shareGroups,
        Set<String> resent,
        boolean closesWindows) {
    private static final RecordType<Boundary> TYPE = RecordType.of("replay-boundary", Boundary.class);

    Boundary {
        times = Objects.requireNonNullElse(times, Map.of());
    }

    /** Returns the boundary that the applications have yet to reach. */
    static Optional<Boundary> read(PipelineRecords records) {
        return records.get(TYPE, RecordType.SINGLE);
    }

    static void delete(PipelineRecords records) {
        records.delete(TYPE, RecordType.SINGLE);
    }

    void write(PipelineRecords records) {
        records.put(TYPE, RecordType.SINGLE, this);
    }

    /** Returns the offset of each partition of an input topic, or nothing if no boundary lies in it. */
    Optional<List<Long>> of(String topic) {
        return Optional.ofNullable(inputs.get(topic));
    }

    /** Returns a copy for an input topic that has been rewritten. A sink that reads the topic continues at the new offsets. */
    Boundary with(String topic, List<Long> offsets) {
        Map<String, List<Long>> moved = new TreeMap<>(inputs);
        moved.put(topic, List.copyOf(offsets));
        Set<String> others = new TreeSet<>(newInputs);
        others.remove(topic);
        return new Boundary(
                moved,
                others,
                times,
                heldMs,
                clocks,
                union(replaced, Set.of(topic)),
                shareGroups,
                resent,
                closesWindows);
    }

    /** Returns a copy for topics that are emptied. If their sources write them again, all their records count as processed. */
    Boundary withEmptied(Set<String> topics) {
        Map<String, List<Long>> left = new TreeMap<>(inputs);
        left.keySet().removeAll(topics);
        Set<String> lost = new TreeSet<>(inputs.keySet());
        lost.retainAll(topics);
        return new Boundary(
                left, union(newInputs, lost), times, heldMs, clocks, replaced, shareGroups, resent, closesWindows);
    }

    Boundary withResent(Set<String> names) {
        return new Boundary(
                inputs, newInputs, times, heldMs, clocks, replaced, shareGroups, union(resent, names), closesWindows);
    }

    /** Adds what a further recalculation replaces. Its offsets are those of an unfinished replay, so these ones stay. */
    Boundary followedBy(Boundary later) {
        Map<String, List<Long>> allInputs = new TreeMap<>(later.inputs);
        allInputs.keySet().removeAll(newInputs);
        allInputs.putAll(inputs);
        Set<String> allNew = union(newInputs, later.newInputs);
        allNew.removeAll(allInputs.keySet());
        Map<String, Set<String>> groups = new TreeMap<>(shareGroups);
        later.shareGroups.forEach((group, topics) -> groups.merge(group, topics, Boundary::union));
        return new Boundary(
                allInputs,
                allNew,
                times,
                heldMs,
                clocks,
                union(replaced, later.replaced),
                groups,
                resent,
                closesWindows);
    }

    private static Set<String> union(Collection<String> some, Collection<String> others) {
        Set<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }
}
