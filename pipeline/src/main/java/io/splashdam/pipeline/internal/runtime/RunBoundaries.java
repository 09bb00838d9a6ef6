package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.metadata.RestoredTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.order.ReplayTimes.Range;
import io.splashdam.streams.engine.order.ReplayTimes.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Stores the boundaries of {@link ReplayOrder} among the {@link PipelineRecords}. Used by one thread at a time. */
public final class RunBoundaries {
    /** Named {@code TOPIC/ID/RULE/TIME}. */
    private static final RecordType<Boundary> BOUNDARY = RecordType.of("run-boundary", Boundary.class);

    /** Named {@code TOPIC/ID/live}. For a topic of rows, it says where the placed ones end. */
    private static final RecordType<Live> LIVE = RecordType.of("run-live", Live.class);

    private static final RecordType<Readers> READERS = RecordType.of("run-readers", Readers.class);

    private static final RecordType<Progress> END = RecordType.of("run-end", Progress.class);

    private static final RecordType<Progress> EVENTS = RecordType.of("run-events", Progress.class);

    private final LogClient logClient;
    private final PipelineRecords records;
    private Metadata stored;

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
            return topic + "/" + id + "/";
        }

        private String liveName() {
            return prefix() + "live";
        }
    }

    /** @param starts has an offset for each partition, or one timestamp for all partitions of a derived topic */
    record Boundary(Rule rule, long timeMs, List<Long> starts) {
        long start(int partition) {
            return partition < starts.size() ? starts.get(partition) : 0;
        }
    }

    /** @param starts where the records begin that arrived after the last start, in each partition. Rows before them are placed */
    private record Live(List<Long> starts) {}

    /** @param applicationIds the applications whose progress counts */
    private record Readers(List<String> applicationIds) {}

    /** @param offsetSum the sum of the offsets that had been processed */
    private record Progress(long offsetSum) {}

    RunBoundaries(LogClient logClient, String pipelineId) {
        this.logClient = logClient;
        this.records = new PipelineRecords(logClient, pipelineId);
        this.stored = records.read();
    }

    /** Returns the offsets of all records of a topic that is not derived, by their names. */
    public static Map<String, List<Long>> entriesOf(String topic, String topicId, PipelineRecords records) {
        String prefix = new Input(topic, List.of(topic), topicId).prefix();
        Metadata stored = records.read();
        Map<String, List<Long>> offsets = new HashMap<>();
        stored.under(BOUNDARY, prefix).forEach((rest, boundary) -> offsets.put(prefix + rest, boundary.starts()));
        stored.under(LIVE, prefix).forEach((rest, live) -> offsets.put(prefix + rest, live.starts()));
        return offsets;
    }

    /** Gives some of the {@link #entriesOf} a topic other offsets. Ignores all other names. */
    public static void move(Map<String, List<Long>> moved, PipelineRecords records) {
        Metadata stored = records.read();
        moved.forEach((name, starts) -> {
            stored.update(BOUNDARY, List.of(name), (any, old) -> new Boundary(old.rule(), old.timeMs(), starts));
            stored.update(LIVE, List.of(name), (any, old) -> new Live(starts));
        });
        stored.write();
    }

    /** Reads the boundaries of some inputs. Those of a topic that has been emptied are deleted by the next {@link #write}. */
    void read(List<Input> inputs) {
        stored = records.read();
        for (Input input : inputs) {
            replaceFormerIds(input, BOUNDARY);
            replaceFormerIds(input, LIVE);
        }
    }

    /** The records for an earlier topic with the same name apply only if the topic has been restored. */
    private <T> void replaceFormerIds(Input input, RecordType<T> type) {
        boolean isRestored =
                input.origins().stream().allMatch(origin -> RestoredTopic.isIn(stored, logClient.topicId(origin)));
        stored.under(type, input.topic() + "/").forEach((idAndRest, value) -> {
            if (!idAndRest.startsWith(input.id() + "/")) {
                stored.delete(type, input.topic() + "/" + idAndRest);
                if (isRestored) {
                    stored.put(type, input.prefix() + idAndRest.substring(idAndRest.indexOf('/') + 1), value);
                }
            }
        });
    }

    /** Returns the boundaries of an input in the order of their times. */
    List<Boundary> of(Input input) {
        return stored.under(BOUNDARY, input.prefix()).values().stream()
                .sorted(Comparator.comparingLong(Boundary::timeMs))
                .toList();
    }

    void add(Input input, Rule rule, long timeMs, List<Long> starts) {
        stored.put(BOUNDARY, input.prefix() + rule + "/" + timeMs, new Boundary(rule, timeMs, starts));
    }

    /** Returns where the records begin that arrived after the last start, or null if that was not recorded. */
    @Nullable
    List<Long> live(Input input) {
        return stored.get(LIVE, input.liveName()).map(Live::starts).orElse(null);
    }

    /** An empty list deletes the record. */
    void setLive(Input input, List<Long> starts) {
        if (starts.isEmpty()) {
            stored.delete(LIVE, input.liveName());
        } else {
            stored.put(LIVE, input.liveName(), new Live(starts));
        }
    }

    /** Returns the offset behind the rows of a partition that no boundary may move any more, or 0. */
    long placed(Input rows, int partition) {
        List<Long> ends = live(rows);
        return ends != null && partition < ends.size() ? ends.get(partition) : 0;
    }

    void setPlaced(Input rows, List<Long> ends) {
        setLive(rows, ends);
    }

    /** Returns the value of {@link #setEventSum}, or 0. */
    long eventSum() {
        return stored.get(EVENTS, RecordType.SINGLE).map(Progress::offsetSum).orElse(0L);
    }

    /** Records the sum of the processed offsets of the events, so that a later call sees whether they have advanced. */
    void setEventSum(long offsetSum) {
        stored.put(EVENTS, RecordType.SINGLE, new Progress(offsetSum));
    }

    /** Returns the ids of the applications that {@link #setReaders} has recorded. */
    List<String> readers() {
        return stored.get(READERS, RecordType.SINGLE)
                .map(Readers::applicationIds)
                .orElse(List.of());
    }

    void setReaders(List<String> applicationIds) {
        stored.put(READERS, RecordType.SINGLE, new Readers(applicationIds));
    }

    /** Returns the value of {@link #setEnd}, or 0. */
    long end() {
        return stored.get(END, RecordType.SINGLE).map(Progress::offsetSum).orElse(0L);
    }

    /** Records the sum of the offsets that had been processed when a run reached the end of its input. */
    void setEnd(long offsetSum) {
        stored.put(END, RecordType.SINGLE, new Progress(offsetSum));
    }

    /** Writes what has changed. */
    void write() {
        stored.write();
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
            while (!ranges.isEmpty() && ranges.getLast().start() >= start) {
                ranges.removeLast();
            }
            ranges.add(new Range(start, boundary.rule(), boundary.timeMs()));
        }
        return ranges;
    }
}
