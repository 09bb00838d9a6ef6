package io.splashdam.pipeline.internal.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores lists of {@link ResultHash}es in a topic. The records of a list have its id as their key, so it survives a move. */
record HashTopic(LogClient log, String pipelineId) {
    private static final int RESULTS_PER_RECORD = 4_096;

    /**
     * Names a complete list. It is stored as JSON, so the names are part of the format.
     *
     * @param id null for a list of an earlier release
     */
    record Hashes(@Nullable String id, long count) {}

    private TopicPartition partition() {
        return new TopicPartition(pipelineId + CompactedTopic.SENT_SUFFIX, 0);
    }

    /** Returns the offset of the next list. */
    long end() {
        return log.partitionCount(partition().topic()) <= 0 ? 0 : log.endOffset(partition());
    }

    /** Appends the hashes that a function passes to its argument. */
    Hashes write(Consumer<Consumer<ResultHash>> hashes) {
        log.createTopicIfAbsent(partition().topic(), 1, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        String id = UUID.randomUUID().toString();
        long[] count = {0};
        ByteBuffer chunk = ByteBuffer.allocate(RESULTS_PER_RECORD * ResultHash.BYTES);
        try (OutputTransaction writer = OutputTransaction.atLeastOnce(log, pipelineId, "sent")) {
            hashes.accept(hash -> {
                hash.write(chunk);
                if (++count[0] % RESULTS_PER_RECORD == 0) {
                    append(id, chunk, writer);
                }
            });
            append(id, chunk, writer);
        }
        return new Hashes(id, count[0]);
    }

    private void append(String id, ByteBuffer chunk, OutputTransaction writer) {
        byte[] value = Arrays.copyOf(chunk.array(), chunk.position());
        chunk.clear();
        writer.topic(partition().topic())
                .append(0, Row.reusable().wrap(id.getBytes(UTF_8), value, System.currentTimeMillis(), List.of()));
        writer.commit();
    }

    /** Passes on the hashes of a list, as far as the topic has them. */
    void read(@Nullable Hashes list, Consumer<ResultHash> receiver) {
        long end = list == null ? 0 : end();
        if (list == null || end == 0) {
            return;
        }
        byte[] key = list.id() instanceof String id ? id.getBytes(UTF_8) : null;
        new TopicScan(log, partition().topic()).read(_ -> 0, List.of(end), (_, _, row) -> {
            ByteBuffer chunk = ByteBuffer.wrap(Objects.requireNonNull(row.valueBytes()));
            boolean isOfList = Arrays.equals(key, row.keyBytes());
            while (isOfList && chunk.hasRemaining()) {
                receiver.accept(ResultHash.read(chunk));
            }
        });
    }

    void deleteBefore(long offset) {
        log.admin().deleteRecords(Map.of(partition(), offset));
    }

    void delete() {
        if (log.topics().contains(partition().topic())) {
            new Cluster(log).delete(Set.of(partition().topic()));
        }
    }
}
