package io.splashdam.pipeline.internal.move;

import static io.splashdam.pipeline.internal.move.CopiedSettings.CLEANUP;
import static io.splashdam.pipeline.internal.move.CopiedSettings.RETENTION_MS;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.move.PartitionWriter.Writers;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Report;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.runtime.OwnRetention;
import io.splashdam.pipeline.internal.task.TopicHistory;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Copies one topic. It reads the topic twice: first to place its records, and then to write them. Used by one thread. */
final class TopicCopy {
    private final Request request;
    private final Cluster source;
    private final String name;
    private final String originalId;
    private final List<Long> ends;
    private final CopiedSettings settings;
    private final boolean hasRetentionOfPipeline;
    private final Content content = new Content();

    /** Is empty if nothing refers to the offsets of the topic. Its copy then begins at offset 0, and has no gaps. */
    private final List<Placement> placements = new ArrayList<>();

    /** The tasks that have written records, as far as the headers name them. */
    private final Set<Long> writers = new HashSet<>(Set.of(PositionHeader.NO_WRITER));

    /** Returns the record that the copy gets for an original record. */
    interface Conversion {
        /** @param index the number of earlier records in the partition */
        SourceRecord convert(TopicPartition partition, long offset, long index, Row record);
    }

    TopicCopy(Request request, String name, OwnRetention retention) {
        this.request = request;
        this.source = request.cluster();
        this.name = name;
        this.originalId = source.logClient().topicId(name);
        this.ends = source.ends(name);
        this.hasRetentionOfPipeline = retention.isChosenByPipeline(name);
        Map<String, String> declared = new TreeMap<>();
        request.graph().topics().stream()
                .filter(topic -> topic.name().equals(name))
                .forEach(topic -> declared.putAll(topic.settings()));
        this.settings = new CopiedSettings(
                        source.describe(name).config(), source.logClient().topicSettings(name))
                .with(declared);
    }

    String name() {
        return name;
    }

    String originalId() {
        return originalId;
    }

    int partitionCount() {
        return ends.size();
    }

    /** Returns the settings for the copy. It leaves its retention to the pipeline wherever a new topic would do so. */
    CopiedSettings settingsOn(BrokerRetention brokers) {
        return hasRetentionOfPipeline && brokers.isByTimestamp() && settings.retentionMs() < Long.MAX_VALUE
                ? settings.with(Map.of(RETENTION_MS, BrokerRetention.LEFT_TO_PIPELINE))
                : settings;
    }

    List<Placement> placements() {
        return placements;
    }

    Set<Long> writers() {
        return writers;
    }

    /** Returns true if the original has been written since this object was created. */
    boolean hasChanged() {
        return !source.ends(name).equals(ends);
    }

    /** Reads a topic whose offsets are not stored anywhere. */
    void count() {
        scan((number, offset, record) -> content.add(TopicHistory.recordOf(number, record), false));
    }

    /**
     * Reads a topic, and decides which offsets its records get.
     *
     * @param firstKept returns the offset from which all offsets of a partition must stay as they are
     * @param firstUnread returns the offset from which some group needs the records
     */
    void place(ToLongFunction<TopicPartition> firstKept, ToLongFunction<TopicPartition> firstUnread) {
        long[] unread = new long[ends.size()];
        for (int number = 0; number < ends.size(); number++) {
            var partition = new TopicPartition(name, number);
            unread[number] = firstUnread.applyAsLong(partition);
            long beginning = source.logClient().beginningOffset(partition);
            placements.add(new Placement(beginning, firstKept.applyAsLong(partition), ends.get(number)));
        }
        var finder = new PositionHeader.Writers();
        scan((number, offset, record) -> {
            writers.add(finder.of(record.headers(), number));
            placements.get(number).add(offset);
            content.add(TopicHistory.recordOf(number, record), offset >= unread[number]);
        });
    }

    private void scan(RowReceiver receiver) {
        Progress progress = new Progress(request.progress(), "reading " + name);
        new TopicScan(source.logClient(), name).read(any -> 0, ends, (number, offset, record) -> {
            receiver.accept(number, offset, record);
            progress.onReached(offset, ends.get(number), "offsets of a partition");
        });
    }

    /** Returns where the history of the copy begins. That is before its log start offset if the original has lost records. */
    List<Long> historyStart() {
        List<Long> original = new InputTopic(source, request.pipelineId(), name).historyStart();
        return IntStream.range(0, placements.size())
                .mapToObj(number -> placements.get(number).of(number < original.size() ? original.get(number) : 0))
                .toList();
    }

    /** Adds the step to a report. Called after the topic has been read. */
    void plan(Report report, long nowMs) {
        long skipped = placements.stream().mapToLong(Placement::beginning).sum();
        report.step(
                "copy topic",
                name,
                content.records + " records"
                        + (skipped > 0 ? ", after " + skipped + " blank records that are deleted again" : ""));
        if (!hasRetentionOfPipeline && nowMs - content.oldestMs > settings.retentionMs()) {
            reportOldRecords(report, nowMs);
        }
    }

    /**
     * Apache Kafka counts a retention that a user has chosen from the timestamps, whereas our brokers may not
     * (docs/internals/design/retention.md).
     */
    private void reportOldRecords(Report report, long nowMs) {
        String risk = "topic " + name + " has records from " + Instant.ofEpochMilli(content.oldestMs)
                + ", which Apache Kafka would delete at once with " + RETENTION_MS + "=" + settings.retentionMs();
        Remedy unlimited = Remedy.setting("topic." + name + "." + RETENTION_MS, "-1");
        if (nowMs - content.oldestUnreadMs > settings.retentionMs()) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    risk + ", and some are unread; let its readers process them first, or declare " + unlimited);
        }
        report.note(risk + ". To keep them, declare " + unlimited);
    }

    /** Writes the records to the new topic, which is empty and has its final settings. */
    void write(Writers producers, Conversion conversion) {
        Progress progress = new Progress(request.progress(), "writing " + name);
        LogClient log = producers.log();
        long nowMs = System.currentTimeMillis();
        List<PartitionWriter> partitions = IntStream.range(0, ends.size())
                .mapToObj(number -> new PartitionWriter(
                        producers, new TopicPartition(name, number), Math.min(nowMs, content.oldestMs)))
                .toList();
        withSettings(log, CopiedSettings.whileWriting(log.topicSettings(name), content, nowMs), () -> {
            if (placements.stream().anyMatch(placement -> placement.beginning() > 0)) {
                // A topic that is only compacted refuses to delete records.
                boolean isCompacted = "compact".equals(log.topicSettings(name).get(CLEANUP));
                withSettings(
                        log, isCompacted ? Map.of(CLEANUP, "delete") : Map.of(), () -> begin(partitions, progress));
            }
            writeRecords(partitions, conversion, progress);
        });
    }

    /** After a failure, the settings stay, because a repetition creates the topic again. */
    private void withSettings(LogClient log, Map<String, String> temporary, Runnable action) {
        Map<String, String> before = new TreeMap<>(log.topicSettings(name));
        before.keySet().retainAll(temporary.keySet());
        temporary.forEach((key, value) -> log.setTopicSetting(name, key, value));
        action.run();
        before.forEach((key, value) -> log.setTopicSetting(name, key, value));
    }

    private void begin(List<PartitionWriter> partitions, Progress progress) {
        for (int number = 0; number < partitions.size(); number++) {
            long beginning = placements.get(number).beginning();
            String unit = "blank records of partition " + number;
            partitions.get(number).beginAt(beginning, reached -> progress.onReached(reached, beginning, unit));
        }
    }

    /** Writes one partition after the other, so that only one of them buffers records. */
    private void writeRecords(List<PartitionWriter> partitions, Conversion conversion, Progress progress) {
        long[] written = {0};
        for (int number = 0; number < partitions.size(); number++) {
            var partition = new TopicPartition(name, number);
            PartitionWriter writer = partitions.get(number);
            long earlier = written[0];
            read(number, (any, offset, record) -> {
                long index = written[0]++ - earlier;
                writer.append(
                        placements.isEmpty() ? index : placements.get(any).of(offset),
                        conversion.convert(partition, offset, index, record));
                progress.onReached(written[0], content.records, "records");
            });
            writer.finish(placements.isEmpty() ? written[0] - earlier : ends.get(number));
        }
    }

    private void read(int partition, RowReceiver receiver) {
        new TopicScan(source.logClient(), name)
                .read(number -> number == partition ? 0 : Long.MAX_VALUE, ends.subList(0, partition + 1), receiver);
    }
}
