package io.splashdam.server.peer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.DeliveryState;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.server.wire.ExhaustedField;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Decodes one response of the share state APIs from another broker. */
final class ShareStateResponses {
    private final String groupId;
    private final Map<SharePartitionKey, Result> byKey = new HashMap<>();

    private ShareStateResponses(String groupId) {
        this.groupId = groupId;
    }

    /** Returns the result of each share partition in a response. */
    static Map<SharePartitionKey, Result> decode(String groupId, ApiMessage response) {
        ShareStateResponses results = new ShareStateResponses(groupId);
        if (response instanceof WriteShareGroupStateResponseData write) {
            write.results()
                    .forEach(topic -> topic.partitions()
                            .forEach(
                                    each -> results.add(topic.topicId(), each.partition(), errorOf(each.errorCode()))));
        } else if (response instanceof ReadShareGroupStateResponseData read) {
            read.results()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> results.add(topic.topicId(), each.partition(), stateOf(each))));
        } else if (response instanceof InitializeShareGroupStateResponseData initialize) {
            initialize
                    .results()
                    .forEach(topic -> topic.partitions()
                            .forEach(
                                    each -> results.add(topic.topicId(), each.partition(), errorOf(each.errorCode()))));
        } else if (response instanceof DeleteShareGroupStateResponseData delete) {
            delete.results()
                    .forEach(topic -> topic.partitions()
                            .forEach(
                                    each -> results.add(topic.topicId(), each.partition(), errorOf(each.errorCode()))));
        } else if (response instanceof ReadShareGroupStateSummaryResponseData summary) {
            summary.results()
                    .forEach(topic -> topic.partitions()
                            .forEach(each -> results.add(topic.topicId(), each.partition(), summaryOf(each))));
        }
        return results.byKey;
    }

    private void add(Uuid topicId, int partition, Result result) {
        UUID id = new UUID(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
        byKey.put(new SharePartitionKey(groupId, id, partition), result);
    }

    private static Result errorOf(short errorCode) {
        return Result.of(ErrorCode.of(errorCode));
    }

    private static Result stateOf(ReadShareGroupStateResponseData.PartitionResult from) {
        if (from.errorCode() != ErrorCode.NONE.code()) {
            return errorOf(from.errorCode());
        }
        List<StateBatch> batches = from.stateBatches().stream()
                .map(batch -> new StateBatch(
                        batch.firstOffset(),
                        batch.lastOffset(),
                        DeliveryState.of(batch.deliveryState()),
                        batch.deliveryCount()))
                .toList();
        return new Result(
                ErrorCode.NONE,
                new ShareState(
                        from.stateEpoch(), from.startOffset(), ShareState.UNKNOWN, ExhaustedField.read(from), batches));
    }

    private static Result summaryOf(ReadShareGroupStateSummaryResponseData.PartitionResult from) {
        if (from.errorCode() != ErrorCode.NONE.code()) {
            return errorOf(from.errorCode());
        }
        ShareState state = new ShareState(
                from.stateEpoch(),
                from.startOffset(),
                from.deliveryCompleteCount(),
                ExhaustedField.read(from),
                List.of());
        return new Result(ErrorCode.NONE, state, from.leaderEpoch());
    }
}
