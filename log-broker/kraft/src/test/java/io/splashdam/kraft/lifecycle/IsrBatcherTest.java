package io.splashdam.kraft.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.replication.IsrChange;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class IsrBatcherTest {
    private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
    private final BlockingQueue<ErrorCode> results = new LinkedBlockingQueue<>();

    private record Sent(AlterPartitionRequestData request, CompletableFuture<ApiMessage> response) {}

    @Test
    void changesWaitForTheRequestInFlightAndGetTheirOwnResults() throws InterruptedException {
        try (var batcher = new IsrBatcher(1, 7, this::send)) {
            for (int partition : List.of(0, 1, 2, 1)) {
                batcher.alterPartition(
                        new IsrChange(new UUID(1, 1), partition, 0, 0, Map.of(1, 7L)),
                        result -> results.add(result.error()));
            }
            expect(0).completeExceptionally(new TimeoutException());
            assertThat(results.take()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);

            var topic = new AlterPartitionResponseData.TopicData().setTopicId(new Uuid(1, 1));
            topic.partitions().add(new AlterPartitionResponseData.PartitionData().setPartitionIndex(2));
            topic.partitions()
                    .add(new AlterPartitionResponseData.PartitionData()
                            .setPartitionIndex(1)
                            .setErrorCode(Errors.INELIGIBLE_REPLICA.code()));
            expect(1, 2).complete(new AlterPartitionResponseData().setTopics(List.of(topic)));
            assertThat(List.of(results.take(), results.take()))
                    .containsExactly(ErrorCode.INELIGIBLE_REPLICA, ErrorCode.NONE);

            expect(1).complete(new AlterPartitionResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code()));
            assertThat(results.take()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
        }
    }

    private CompletableFuture<ApiMessage> send(AlterPartitionRequest.Builder request) {
        var response = new CompletableFuture<ApiMessage>();
        sent.add(new Sent(request.build().data(), response));
        return response;
    }

    private CompletableFuture<ApiMessage> expect(Integer... partitions) throws InterruptedException {
        Sent next = sent.take();
        assertThat(next.request().topics().get(0).partitions())
                .extracting(partition -> partition.partitionIndex())
                .containsExactly(partitions);
        return next.response();
    }
}
