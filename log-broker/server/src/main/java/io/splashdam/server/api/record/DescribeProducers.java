package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.producer.ActiveProducer;
import io.splashdam.broker.ring.Ring;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * DescribeProducers (key 61), version 0: returns the active producers of partitions, with their sequence numbers and
 * open transactions (KIP-664). Followers respond too.
 *
 * <p>Requires READ on each topic.
 */
record DescribeProducers(Supplier<ClusterImage> images, Partitions replicas, Ring ring)
        implements RequestHandler<DescribeProducersRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeProducersRequestData request, RequestContext requestContext) {
        List<CompletionStage<TopicResponse>> topics = new ArrayList<>();
        Set<TopicPartition> seen = new HashSet<>();
        for (TopicRequest topic : request.topics()) {
            // A repeated partition would multiply the response.
            topic.partitionIndexes().removeIf(number -> !seen.add(new TopicPartition(topic.name(), number)));
            boolean isRefused = TopicNames.check(topic.name()) == null
                    && !requestContext.permissions().authorizeTopic(AclOperation.READ, topic.name());
            topics.add(isRefused ? Futures.completed(refused(topic)) : describe(topic));
        }
        return Futures.combine(topics, described -> new DescribeProducersResponseData().setTopics(described));
    }

    private static TopicResponse refused(TopicRequest topic) {
        var response = new TopicResponse().setName(topic.name());
        for (int number : topic.partitionIndexes()) {
            response.partitions()
                    .add(new PartitionResponse()
                            .setPartitionIndex(number)
                            .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
        }
        return response;
    }

    private CompletionStage<TopicResponse> describe(TopicRequest topic) {
        List<CompletionStage<PartitionResponse>> partitions = new ArrayList<>();
        TopicImage known = images.get().topic(topic.name());
        for (int number : topic.partitionIndexes()) {
            Partition partition = known == null ? null : replicas.of(known.id(), number);
            partitions.add(partition == null ? Futures.completed(unknown(topic.name(), number)) : describe(partition));
        }
        return Futures.combine(
                partitions,
                described -> new TopicResponse().setName(topic.name()).setPartitions(described));
    }

    private CompletionStage<PartitionResponse> describe(Partition partition) {
        CompletableFuture<PartitionResponse> response = new CompletableFuture<>();
        ring.run(nowMs -> response.complete(described(partition)));
        return response;
    }

    /** Describes the producers of a partition. Runs on the append thread, which owns them. */
    private static PartitionResponse described(Partition partition) {
        PartitionResponse response = new PartitionResponse().setPartitionIndex(partition.number());
        for (ActiveProducer producer : partition.log().appender().producers().active()) {
            response.activeProducers()
                    .add(new ProducerState()
                            .setProducerId(producer.producerId())
                            .setProducerEpoch(producer.epoch())
                            .setLastSequence(producer.lastSequence())
                            .setLastTimestamp(producer.lastTimestampMs())
                            .setCoordinatorEpoch(producer.coordinatorEpoch())
                            .setCurrentTxnStartOffset(producer.transactionStartOffset()));
        }
        return response;
    }

    private PartitionResponse unknown(String topic, int partition) {
        TopicImage known = images.get().topic(topic);
        if (known != null && partition >= 0 && partition < known.partitions()) {
            return new PartitionResponse()
                    .setPartitionIndex(partition)
                    .setErrorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code())
                    .setErrorMessage("This broker has no replica of " + topic + "-" + partition + ".");
        }
        String badName = TopicNames.check(topic);
        ErrorCode error = badName == null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.INVALID_TOPIC_EXCEPTION;
        return new PartitionResponse()
                .setPartitionIndex(partition)
                .setErrorCode(error.code())
                .setErrorMessage(badName == null ? "There is no such partition." : badName);
    }
}
