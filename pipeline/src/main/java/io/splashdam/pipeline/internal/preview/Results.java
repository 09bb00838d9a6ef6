package io.splashdam.pipeline.internal.preview;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the results that one version has written to a range of a topic. Used by one thread.
 *
 * @param from the first offset of each partition. A missing one stands for the beginning
 * @param withdrawn the offsets that rollbacks have undone
 */
record Results(
        LogClient log,
        String topic,
        List<Long> from,
        List<Long> ends,
        Map<TopicPartition, OffsetRanges> withdrawn,
        RecordTexts texts) {

    /** Holds a record. Its value is JSON if it has had a schema. */
    @SuppressWarnings("ArrayRecordComponent")
    record Result(int partition, long offset, long timestampMs, byte @Nullable [] key, byte @Nullable [] value) {}

    /** Returns an upper bound for the number of records. */
    long maxCount() {
        return sum(ends) - sum(from);
    }

    static long sum(Collection<Long> offsets) {
        return offsets.stream().mapToLong(Long::longValue).sum();
    }

    /** @param onRecord reports the progress */
    void forEach(Runnable onRecord, Consumer<Result> receiver) {
        forEachUntil(() -> false, onRecord, receiver);
    }

    /** Ends soon after {@code isDone} has become true. */
    void forEachUntil(BooleanSupplier isDone, Runnable onRecord, Consumer<Result> receiver) {
        List<OffsetRanges> skipped = IntStream.range(0, ends.size())
                .mapToObj(number ->
                        withdrawn.getOrDefault(new TopicPartition(topic, number), new OffsetRanges(List.of())))
                .toList();
        new TopicScan(log, topic)
                .read(
                        number -> number < from.size() ? from.get(number) : 0,
                        ends,
                        (partition, offset, row) -> {
                            onRecord.run();
                            if (!skipped.get(partition).contains(offset)) {
                                receiver.accept(new Result(
                                        partition,
                                        offset,
                                        row.timestampMs(),
                                        row.keyBytes(),
                                        texts.withoutSchema(row.valueBytes())));
                            }
                        },
                        isDone);
    }
}
