package io.splashdam.server.api.transaction;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.coordinator.routing.TransactionalWriter;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * TxnOffsetCommit (key 28), versions 0 to 6: commits offsets of a group as part of a producer's transaction.
 *
 * <p>Version 2 adds leader epochs. Version 3 is flexible, and fences producers by member id and generation (KIP-447).
 * Version 4 adds TRANSACTION_ABORTABLE. From version 5, the request itself adds the group's offsets to the transaction;
 * before, {@link AddOffsetsToTxn} must have added them, which is verified (KIP-890). Version 6 uses topic ids instead
 * of names (KIP-1319).
 *
 * <p>Requires WRITE on the transactional id, and READ on the group and on each topic.
 */
record TxnOffsetCommit(Supplier<ClusterImage> images, Topics topics, TransactionVerifier verifier)
        implements RequestHandler<TxnOffsetCommitRequestData> {
    private static final int FIRST_WITH_ABORTABLE = 4;
    private static final int FIRST_THAT_ADDS = 5;
    private static final int FIRST_WITH_IDS = 6;

    /** The offsets of existing partitions, and the parts of the response that belong to them. */
    private record Commits(
            TxnOffsetCommitResponseData response,
            List<PartitionCommit> offsets,
            List<TxnOffsetCommitResponsePartition> partitionResponses) {
        TxnOffsetCommitResponseData failed(ErrorCode error) {
            partitionResponses.forEach(response -> response.setErrorCode(error.code()));
            return response;
        }
    }

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            TxnOffsetCommitRequestData request, RequestContext requestContext) {
        Commits commits = commits(request, requestContext.version() >= FIRST_WITH_IDS, requestContext.permissions());
        if (commits.offsets().isEmpty()) {
            return Futures.completed(commits.response());
        }
        if (request.groupId().isEmpty()) {
            return Futures.completed(commits.failed(ErrorCode.INVALID_GROUP_ID));
        }
        return topics.findOrCreateOffsets()
                .thenCompose(topic -> topic.isDone()
                        ? commit(request, commits, requestContext)
                        : Futures.completed(commits.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE)));
    }

    private Commits commits(TxnOffsetCommitRequestData request, boolean byId, Permissions permissions) {
        ErrorCode ofRequest =
                Refusals.ofTransactionalOffsets(permissions, request.transactionalId(), request.groupId());
        Commits commits = new Commits(new TxnOffsetCommitResponseData(), new ArrayList<>(), new ArrayList<>());
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            TopicImage found = byId
                    ? images.get().topic(TopicIds.fromWire(topic.topicId()))
                    : images.get().topic(topic.name());
            ErrorCode refusal = ofRequest.isNone()
                    ? Refusals.ofTopic(permissions, AclOperation.READ, byId ? null : topic.name(), found)
                    : ofRequest;
            TxnOffsetCommitResponseTopic topicResponse =
                    new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            commits.response().topics().add(topicResponse);
            for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
                int number = partition.partitionIndex();
                TxnOffsetCommitResponsePartition partitionResponse =
                        new TxnOffsetCommitResponsePartition().setPartitionIndex(number);
                topicResponse.partitions().add(partitionResponse);
                if (refusal.isNone() && found != null && number >= 0 && number < found.partitions()) {
                    commits.offsets().add(toCore(found, partition));
                    commits.partitionResponses().add(partitionResponse);
                } else {

                    partitionResponse.setErrorCode(
                            (refusal.isNone() ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : refusal).code());
                }
            }
        }
        return commits;
    }

    private static PartitionCommit toCore(TopicImage topic, TxnOffsetCommitRequestPartition partition) {
        return new PartitionCommit(
                topic.name(),
                topic.id(),
                partition.partitionIndex(),
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                partition.committedMetadata());
    }

    private CompletionStage<TxnOffsetCommitResponseData> commit(
            TxnOffsetCommitRequestData request, Commits commits, RequestContext requestContext) {
        short version = requestContext.version();
        CommitRequest commit = new CommitRequest(
                request.groupId(),
                request.generationIdOrMemberEpoch(),
                request.memberId(),
                request.groupInstanceId(),
                CommitRequest.BROKER_RETENTION,
                commits.offsets());
        TransactionalWriter writer = new TransactionalWriter(
                request.transactionalId(), request.producerId(), request.producerEpoch(), version >= FIRST_THAT_ADDS);
        return verifier.commitOffsets(
                        writer, commit, requestContext.permissions().owner())
                .thenApply(committed -> response(commits, committed, version));
    }

    private static TxnOffsetCommitResponseData response(Commits commits, CommitResponse committed, short version) {
        for (int i = 0; i < commits.partitionResponses().size(); i++) {
            ErrorCode error = errorForVersion(version, committed.errors().get(i));
            commits.partitionResponses().get(i).setErrorCode(error.code());
        }
        return commits.response();
    }

    /**
     * Replaces error codes that clients of this version do not expect. All clients retry after
     * COORDINATOR_LOAD_IN_PROGRESS.
     */
    private static ErrorCode errorForVersion(short version, ErrorCode error) {
        return switch (error) {
            case CONCURRENT_TRANSACTIONS -> ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
            case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version >= FIRST_WITH_ABORTABLE ? error : ErrorCode.INVALID_TXN_STATE;
            case GROUP_ID_NOT_FOUND, STALE_MEMBER_EPOCH ->
                version >= FIRST_WITH_IDS ? error : ErrorCode.ILLEGAL_GENERATION;
            default -> error;
        };
    }
}
