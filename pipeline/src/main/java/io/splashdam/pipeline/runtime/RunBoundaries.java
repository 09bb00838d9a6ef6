package io.splashdam.pipeline.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.task.SourceOffsets;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.time.ReplayTimes;
import io.splashdam.streams.engine.time.ReplayTimes.Range;
import io.splashdam.streams.engine.time.ReplayTimes.Rule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the boundaries of {@link ReplayOrder} in {@code ID-connect-offsets}. Used by one thread at a time.
 *
 * <pre>
 *   key: TAB "order" TAB topic TAB id TAB rule TAB time    value: the start of the range in each partition, with commas
 *   key: TAB "order" TAB topic TAB id TAB "live"           value: the same for the records that arrived after the last start
 *   key: TAB "order" TAB TAB "applications"                value: the ids of the applications whose progress counts, with commas
 * </pre>
 */
public final class RunBoundaries {
    private static final String LIVE = "live";
    private static final String READERS = SourceOffsets.ORDER_PREFIX + "\tapplications";

    private final LogClient logClient;
    private final String pipelineId;
    private final Map<String, String> entries = new HashMap<>();
    private final Map<String, String> changes = new HashMap<>();

    /**
     * Identifies the records of a topic.
     *
     * @param origins the topics whose ids show that the records are still the same: the topic itself, or the inputs from which it is derived
     */
    record Input(String topic, List<String> origins, String id) {
        boolean isDerived() {
            return !origins.contains(topic);
        }

        private String prefix() {
            return SourceOffsets.ORDER_PREFIX + topic + "\t" + id + "\t";
        }
    }

    /** @param starts has an offset for each partition, or one timestamp for all partitions of a derived topic */
    record Boundary(Rule rule, long timeMs, List<Long> starts) {
        long start(int partition) {
            return partition < starts.size() ? starts.get(partition) : 0;
        }
    }

    RunBoundaries(LogClient logClient, String pipelineId) {
        this.logClient = logClient;
        this.pipelineId = pipelineId;
    }

    /** Returns the offsets of all entries of a topic that is not derived, by their keys. */
    public static Map<String, List<Long>> entriesOf(String topic, LogClient logClient, String pipelineId) {
        String prefix = new Input(topic, List.of(topic), logClient.topicId(topic)).prefix();
        return SourceOffsets.entries(logClient, pipelineId).entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> parse(entry.getValue())));
    }

    /** Gives some of the {@link #entriesOf} a topic other offsets. Ignores all other keys. */
    public static void move(Map<String, List<Long>> moved, LogClient logClient, String pipelineId) {
        var boundaries = new RunBoundaries(logClient, pipelineId);
        moved.forEach((key, starts) -> {
            if (key.startsWith(SourceOffsets.ORDER_PREFIX)) {
                boundaries.put(key, format(starts));
            }
        });
        boundaries.write();
    }

    /** Reads the boundaries of some inputs. Those of a topic that has been emptied are deleted by the next {@link #write}. */
    void read(List<Input> inputs) {
        Map<String, String> stored = SourceOffsets.entries(logClient, pipelineId);
        entries.putIfAbsent(READERS, stored.getOrDefault(READERS, ""));
        for (Input input : inputs) {
            String ofTopic = SourceOffsets.ORDER_PREFIX + input.topic() + "\t";
            boolean isRestored =
                    input.origins().stream().allMatch(origin -> stored.containsKey("\t" + logClient.topicId(origin)));
            stored.forEach((key, value) -> {
                if (key.startsWith(input.prefix())) {
                    entries.putIfAbsent(key, value);
                } else if (key.startsWith(ofTopic)) {
                    changes.put(key, "");
                    if (isRestored) {
                        put(input.prefix() + key.substring(key.indexOf('\t', ofTopic.length()) + 1), value);
                    }
                }
            });
        }
    }

    /** Returns the boundaries of an input in the order of their times. */
    List<Boundary> of(Input input) {
        List<Boundary> found = new ArrayList<>();
        entries.forEach((key, starts) -> {
            if (key.startsWith(input.prefix()) && !key.endsWith(LIVE)) {
                String[] parts = key.substring(input.prefix().length()).split("\t", 2);
                found.add(new Boundary(Rule.valueOf(parts[0]), Long.parseLong(parts[1]), parse(starts)));
            }
        });
        found.sort(Comparator.comparingLong(Boundary::timeMs));
        return found;
    }

    void add(Input input, Rule rule, long timeMs, List<Long> starts) {
        put(input.prefix() + rule + "\t" + timeMs, format(starts));
    }

    /** Returns where the records begin that arrived after the last start, or null if that was not recorded. */
    @Nullable
    List<Long> live(Input input) {
        String starts = entries.getOrDefault(input.prefix() + LIVE, "");
        return starts.isEmpty() ? null : parse(starts);
    }

    /** An empty list deletes the entry. */
    void setLive(Input input, List<Long> starts) {
        put(input.prefix() + LIVE, format(starts));
    }

    /** Returns the ids of the applications that {@link #setReaders} has recorded. */
    List<String> readers() {
        String ids = entries.getOrDefault(READERS, "");
        return ids.isEmpty() ? List.of() : List.of(ids.split(",", -1));
    }

    void setReaders(List<String> applicationIds) {
        put(READERS, String.join(",", applicationIds));
    }

    private void put(String key, String value) {
        if (!value.equals(Objects.requireNonNullElse(entries.put(key, value), ""))) {
            changes.put(key, value);
        }
    }

    /** Writes what has changed. */
    void write() {
        if (!changes.isEmpty()) {
            CompactedTopic.write(
                    logClient, pipelineId, SourceOffsets.topicOf(pipelineId), changes, System.currentTimeMillis());
            changes.clear();
        }
    }

    /** Returns the ranges of each partition of some inputs. */
    Map<TopicPartition, ReplayTimes.Ranges> ranges(List<Input> inputs) {
        Map<TopicPartition, ReplayTimes.Ranges> all = new HashMap<>();
        for (Input input : inputs) {
            List<Boundary> boundaries = of(input);
            IntStream.range(0, boundaries.isEmpty() ? 0 : logClient.partitionCount(input.topic()))
                    .forEach(number -> all.put(
                            new TopicPartition(input.topic(), number),
                            new ReplayTimes.Ranges(
                                    ranges(boundaries, input.isDerived() ? 0 : number), input.isDerived())));
        }
        return all;
    }

    /** A later boundary replaces the ranges that had not been processed when it was recorded. */
    private static List<Range> ranges(List<Boundary> boundaries, int partition) {
        List<Range> ranges = new ArrayList<>();
        for (Boundary boundary : boundaries) {
            long start = boundary.start(partition);
            while (!ranges.isEmpty() && ranges.get(ranges.size() - 1).start() >= start) {
                ranges.remove(ranges.size() - 1);
            }
            ranges.add(new Range(start, boundary.rule(), boundary.timeMs()));
        }
        return ranges;
    }

    private static List<Long> parse(String starts) {
        return Arrays.stream(starts.split(",", -1)).map(Long::valueOf).toList();
    }

    private static String format(List<Long> starts) {
        return starts.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
