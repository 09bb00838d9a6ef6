package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntToLongFunction;

/** Reads the committed records of a topic between two offsets. It keeps no state. */
public record TopicScan(LogClient logClient, String topic) {

    /** How long a topic may return nothing, or have an open transaction of another producer. */
    private static final long TIMEOUT_MS = 90_000;

    /** Reads each partition from an offset, or else from its beginning, up to an end. The receiver must not keep the row. */
    public void read(IntToLongFunction from, List<Long> ends, RowReceiver receiver) {
        read(from, ends, receiver, () -> false);
    }

    /** Reads like the other method, but ends after a batch if {@code isDone} returns true. */
    public void read(IntToLongFunction from, List<Long> ends, RowReceiver receiver, BooleanSupplier isDone) {
        Set<TopicPartition> open = new HashSet<>();
        Row row = Row.reusable();
        try (RecordSource source = RecordSource.ofCommitted(logClient, (partition, missedFrom, missedEnd) -> {})) {
            for (int number = 0; number < ends.size(); number++) {
                TopicPartition partition = new TopicPartition(topic, number);
                long first = Math.max(from.applyAsLong(number), logClient.beginningOffset(partition));
                if (first < ends.get(number)) {
                    source.assign(partition, first);
                    open.add(partition);
                }
            }
            while (!open.isEmpty() && !isDone.getAsBoolean()) {
                SourceBatch batch = poll(source, open);

                long end = ends.get(batch.partition().partition());
                for (int i = 0; i < batch.count() && batch.offset(i) < end; i++) {
                    receiver.accept(batch.partition().partition(), batch.offset(i), batch.wrap(i, row));
                }
                if (batch.nextOffset() >= end) {
                    open.remove(batch.partition());
                }
            }
        }
    }

    static SourceBatch poll(RecordSource source, Set<TopicPartition> open) {
        for (long startNs = System.nanoTime(); System.nanoTime() - startNs < TIMEOUT_MS * 1_000_000; ) {
            SourceBatch batch = source.poll(20);
            if (batch != null) {
                return batch;
            }
        }
        throw LogAccessFailure.timeout(
                open + " cannot be read to the end within " + TIMEOUT_MS + " ms; a transaction may be open", null);
    }
}
