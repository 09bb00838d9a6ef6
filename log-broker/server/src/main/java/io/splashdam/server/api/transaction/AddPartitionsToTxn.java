package io.splashdam.server.api.transaction;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsResponse;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * AddPartitionsToTxn (key 24), versions 0 to 5: adds partitions to a producer's transaction.
 *
 * <p>Version 2 returns PRODUCER_FENCED instead of INVALID_PRODUCER_EPOCH. Version 3 is flexible, and the last that
 * clients use. From version 4, brokers send several transactions in one request, or only verify that the partitions
 * belong to a transaction (KIP-890). Version 5 adds TRANSACTION_ABORTABLE.
 *
 * <p>Either all partitions of a transaction are added or none. If one of them does not exist or is internal, the others
 * get the error OPERATION_NOT_ATTEMPTED.
 *
 * <p>Requires WRITE on the transactional id and on each topic, and from version 4 CLUSTER_ACTION instead.
 */
record AddPartitionsToTxn(Supplier<ClusterImage> images, TransactionCoordinator transactions)
        implements RequestHandler<AddPartitionsToTxnRequestData> {
    private static final int FIRST_WITH_FENCED = 2;
    private static final int FIRST_WITH_BATCHES = 4;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AddPartitionsToTxnRequestData request, RequestContext requestContext) {
        if (requestContext.version() < FIRST_WITH_BATCHES) {
            AddPartitionsRequest add = new AddPartitionsRequest(
                    request.v3AndBelowTransactionalId(),
                    request.v3AndBelowProducerId(),
                    request.v3AndBelowProducerEpoch(),
                    partitions(request.v3AndBelowTopics()),
                    false);
            if (!requestContext.permissions().authorizeTransaction(AclOperation.WRITE, add.transactionalId())) {
                return Futures.completed(new AddPartitionsToTxnResponseData()
                        .setResultsByTopicV3AndBelow(results(
                                request.v3AndBelowTopics(), each -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED)));
            }
            Map<TopicPartition, ErrorCode> errors = check(add, requestContext.permissions());
            if (!errors.isEmpty()) {
                return Futures.completed(new AddPartitionsToTxnResponseData()
                        .setResultsByTopicV3AndBelow(results(
                                request.v3AndBelowTopics(),
                                each -> errors.getOrDefault(each, ErrorCode.OPERATION_NOT_ATTEMPTED))));
            }
            return add(add, request.v3AndBelowTopics(), false, requestContext.version())
                    .thenApply(topics -> new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(topics));
        }
        if (!requestContext.permissions().authorizeCluster(AclOperation.CLUSTER_ACTION)) {
            return Futures.completed(
                    new AddPartitionsToTxnResponseData().setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
        }
        List<CompletionStage<AddPartitionsToTxnResult>> results = new ArrayList<>();
        for (AddPartitionsToTxnTransaction each : request.transactions()) {
            AddPartitionsRequest add = new AddPartitionsRequest(
                    each.transactionalId(),
                    each.producerId(),
                    each.producerEpoch(),
                    partitions(each.topics()),
                    !each.verifyOnly());
            results.add(add(add, each.topics(), each.verifyOnly(), requestContext.version())
                    .thenApply(topics -> new AddPartitionsToTxnResult()
                            .setTransactionalId(each.transactionalId())
                            .setTopicResults(topics)));
        }
        return Futures.combine(results, all -> {
            AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
            all.forEach(response.resultsByTransaction()::add);
            return response;
        });
    }

    private Map<TopicPartition, ErrorCode> check(AddPartitionsRequest add, Permissions permissions) {
        Map<TopicPartition, ErrorCode> errors = new HashMap<>();
        for (TopicPartition each : add.partitions()) {
            // Clients add the offsets of groups with AddOffsetsToTxn.
            if (TopicImage.isInternal(each.topic()) || !permissions.authorizeTopic(AclOperation.WRITE, each.topic())) {
                errors.put(each, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            } else if (!exists(each)) {
                errors.put(each, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            }
        }
        return errors;
    }

    private static Set<TopicPartition> partitions(AddPartitionsToTxnTopicCollection topics) {
        Set<TopicPartition> partitions = new HashSet<>();
        for (AddPartitionsToTxnTopic topic : topics) {
            topic.partitions().forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition)));
        }
        return partitions;
    }

    private CompletionStage<AddPartitionsToTxnTopicResultCollection> add(
            AddPartitionsRequest add, AddPartitionsToTxnTopicCollection topics, boolean isVerifying, short version) {
        if (add.partitions().stream().anyMatch(each -> !exists(each))) {
            return Futures.completed(results(
                    topics,
                    each -> exists(each) ? ErrorCode.OPERATION_NOT_ATTEMPTED : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));
        }
        CompletionStage<AddPartitionsResponse> verification =
                isVerifying ? transactions.verify(add, ignored -> {}) : transactions.add(add);
        return verification.thenApply(verified -> results(topics, each -> errorForVersion(version, verified.of(each))));
    }

    private boolean exists(TopicPartition partition) {
        TopicImage topic = images.get().topic(partition.topic());
        return topic != null && partition.partition() >= 0 && partition.partition() < topic.partitions();
    }

    /** Replaces an error code that was introduced after the request's version. */
    private static ErrorCode errorForVersion(short version, ErrorCode error) {
        return error == ErrorCode.PRODUCER_FENCED && version < FIRST_WITH_FENCED
                ? ErrorCode.INVALID_PRODUCER_EPOCH
                : error;
    }

    private static AddPartitionsToTxnTopicResultCollection results(
            AddPartitionsToTxnTopicCollection topics, Function<TopicPartition, ErrorCode> error) {
        AddPartitionsToTxnTopicResultCollection results = new AddPartitionsToTxnTopicResultCollection();
        for (AddPartitionsToTxnTopic topic : topics) {
            AddPartitionsToTxnTopicResult result = new AddPartitionsToTxnTopicResult().setName(topic.name());
            for (int partition : topic.partitions()) {
                result.resultsByPartition()
                        .add(new AddPartitionsToTxnPartitionResult()
                                .setPartitionIndex(partition)
                                .setPartitionErrorCode(error.apply(new TopicPartition(topic.name(), partition))
                                        .code()));
            }
            results.add(result);
        }
        return results;
    }
}
