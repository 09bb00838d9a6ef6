package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Start;
import io.splashdam.state.changelog.ChangelogReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** Finds out which records a topic has lost. Reads the log, and changes nothing. */
public final class History {

    private final InputTopic input;
    private final Cluster cluster;
    private final String topic;

    public History(InputTopic input) {
        this.input = input;
        this.cluster = input.cluster();
        this.topic = input.name();
    }
    /** Returns true if a topic exists, and retention or a user has deleted some of its records. */
    boolean hasExpired() {
        if (cluster.logClient().partitionCount(topic) < 0) {
            return false;
        }
        if (DeletedInput.of(input.records(), topic).isPresent()) {
            return true;
        }
        Map<TopicPartition, Long> first = cluster.offsets(topic, Start.BEGINNING);
        if (first.values().stream().allMatch(offset -> offset == 0)
                || cluster.logClient().keepsRows(topic)) {
            return false;
        }
        List<Long> start = input.historyStart();
        return first.entrySet().stream().anyMatch(each -> {
            int number = each.getKey().partition();
            return each.getValue() > (number < start.size() ? start.get(number) : 0);
        });
    }

    /** Describes the records that retention has deleted, or returns nothing if there are none. */
    public Optional<String> expired() {
        if (!hasExpired()) {
            return Optional.empty();
        }
        Optional<DeletedInput> deleted = DeletedInput.of(input.records(), topic);
        if (deleted.isPresent()) {
            return Optional.of("its records from before " + deleted.get().since() + " have been deleted");
        }
        Map<TopicPartition, Long> first = cluster.offsets(topic, Start.BEGINNING);
        OptionalLong sinceMs = first.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .flatMapToLong(each -> firstTimestampMs(each.getKey()).stream())
                .max();
        return Optional.of(
                sinceMs.isPresent()
                        ? "its history is complete only from " + Instant.ofEpochMilli(sinceMs.getAsLong()) + " on"
                        : "its records have expired");
    }

    /**
     * Returns for each partition the timestamp up to which records may have expired. It is that of the first remaining record, or
     * {@link Long#MAX_VALUE} if none remains. It is {@link Long#MIN_VALUE} if the partition is complete.
     */
    public List<Long> expiredUpToMs() {
        boolean hasExpired = hasExpired();
        return cluster.offsets(topic, Start.BEGINNING).entrySet().stream()
                .map(first -> hasExpired && first.getValue() > 0
                        ? firstTimestampMs(first.getKey()).orElse(Long.MAX_VALUE)
                        : Long.MIN_VALUE)
                .toList();
    }

    private OptionalLong firstTimestampMs(TopicPartition partition) {
        List<Long> found = new ArrayList<>();
        read(partition, found::isEmpty, found::add);
        return found.stream().mapToLong(Long::longValue).findFirst();
    }

    /**
     * Describes the updates that compaction may have removed, or returns nothing if there are none. A gap between offsets can
     * also be a transaction marker, so the answer errs on the side of a loss.
     */
    public Optional<String> compacted() {
        if (cluster.logClient().partitionCount(topic) < 0 || !cluster.isCompacted(topic)) {
            return Optional.empty();
        }
        String lagMs = cluster.logClient().topicSettings(topic).getOrDefault("min.compaction.lag.ms", "0");
        long keptSinceMs = System.currentTimeMillis() - Long.parseLong(lagMs);
        for (TopicPartition partition : cluster.offsets(topic, Start.END).keySet()) {
            if (firstTimestampMs(partition).orElse(Long.MAX_VALUE) <= keptSinceMs && hasGaps(partition)) {
                return Optional.of(
                        "compaction may have removed its updates before " + Instant.ofEpochMilli(keptSinceMs));
            }
        }
        return Optional.empty();
    }

    private boolean hasGaps(TopicPartition partition) {
        long end = cluster.logClient().endOffset(partition);
        LongAdder count = new LongAdder();
        read(partition, () -> true, timestampMs -> count.increment());
        return count.sum() < end;
    }

    private void read(TopicPartition partition, BooleanSupplier wantsMore, LongConsumer timestampsMs) {
        try (ChangelogReader reader = cluster.logClient().sample(partition.topic(), partition.partition())) {
            long offset = reader.beginningOffset();
            while (offset < reader.endOffset() && offset != ChangelogReader.DELETED && wantsMore.getAsBoolean()) {
                offset = reader.read(
                        offset,
                        (timestampMs, key, keyAt, keyLength, value, valueAt, length) ->
                                timestampsMs.accept(timestampMs));
            }
        }
    }
}
