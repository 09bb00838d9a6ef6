package io.splashdam.broker.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class ClusterAppendsTest {
    private final List<CompletableFuture<Long>> sent = new ArrayList<>();
    private final ClusterAppends appends = new ClusterAppends(
            () -> CompletableFuture.completedFuture(1L),
            (partition, batch) -> {
                var response = new CompletableFuture<Long>();
                sent.add(response);
                return response;
            },
            1 << 20);

    @Test
    void aTimeoutEndsTheWaitingAppendsButNotLaterOnes() {
        List<CompletableFuture<Long>> waiting =
                Stream.generate(this::append).limit(10_000).toList();

        sent.get(0).completeExceptionally(new LocalException(ErrorCode.REQUEST_TIMED_OUT, "No leader."));

        assertThat(sent).hasSize(1);
        assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
        CompletableFuture<Long> later = append();
        sent.get(1).complete(5L);
        assertThat(later).isCompletedWithValue(5L);
    }

    @Test
    void aRejectedBatchDoesNotAffectTheNextOne() {
        CompletableFuture<Long> rejected = append();
        CompletableFuture<Long> next = append();

        sent.get(0).completeExceptionally(new LocalException(ErrorCode.MESSAGE_TOO_LARGE, "Too large."));
        sent.get(1).complete(0L);

        assertThat(rejected).isCompletedExceptionally();
        assertThat(next).isCompletedWithValue(0L);
    }

    private CompletableFuture<Long> append() {
        return appends.append(
                new UUID(1, 1),
                new TopicPartition("t", 0),
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))
                        .buffer());
    }
}
