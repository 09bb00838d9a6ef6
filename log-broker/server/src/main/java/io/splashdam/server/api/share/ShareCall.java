package io.splashdam.server.api.share;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.share.ShareRequest;
import io.splashdam.broker.share.ShareResponse;
import io.splashdam.broker.share.delivery.AcknowledgeType;
import io.splashdam.broker.share.delivery.Acknowledgement;
import io.splashdam.broker.share.delivery.OffsetRange;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.TopicIds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Checks what {@link ShareFetch} and {@link ShareAcknowledge} have in common: the member and its acknowledgements.
 * Used for one request, and no longer changed once that has been submitted.
 */
final class ShareCall {
    /** The length of a UUID as text, which is also Kafka's limit. */
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private static final AcknowledgeType[] TYPES = AcknowledgeType.values();

    private final PartitionLookup lookup;
    private final RequestContext context;
    private final String groupId;
    private final String memberId;
    private final boolean isRenewal;

    private final Map<SharePartitionKey, List<Acknowledgement>> valid = new LinkedHashMap<>();

    /** The results that are known without the share partitions. */
    private final Map<SharePartitionKey, ErrorCode> decided = new LinkedHashMap<>();

    /** Holds an acknowledgement as it was received. */
    record Batch(long firstOffset, long lastOffset, List<Byte> types) {}

    /**
     * Begins the check of a request.
     *
     * @param groupId may be null, like the member id; {@link #check} refuses that
     * @param isRenewal whether the request says that it renews locks
     */
    ShareCall(PartitionLookup lookup, RequestContext context, String groupId, String memberId, boolean isRenewal) {
        this.lookup = lookup;
        this.context = context;
        this.groupId = groupId;
        this.memberId = memberId;
        this.isRenewal = isRenewal;
    }

    /** Returns why the whole request is refused, or NONE. */
    ErrorCode check() {
        if (groupId == null) {
            return ErrorCode.INVALID_REQUEST;
        }
        if (!context.permissions().authorizeGroup(AclOperation.READ, groupId)) {
            return ErrorCode.GROUP_AUTHORIZATION_FAILED;
        }
        boolean isValid = memberId != null && !memberId.isEmpty() && memberId.length() <= MAX_MEMBER_ID_LENGTH;
        return isValid ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    SharePartitionKey keyOf(Uuid topicId, int partition) {
        return new SharePartitionKey(groupId, TopicIds.fromWire(topicId), partition);
    }

    /** Adds the acknowledgements of a partition. If the request names a partition twice, the last one counts. */
    void acknowledge(SharePartitionKey key, List<Batch> batches) {
        ErrorCode error = check(key, batches);
        valid.remove(key);
        decided.put(key, error);
        if (error.isNone() && !batches.isEmpty()) {
            valid.put(key, batches.stream().map(ShareCall::convert).toList());
        }
    }

    private ErrorCode check(SharePartitionKey key, List<Batch> batches) {
        TopicImage topic = lookup.topic(key.topicId());
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        long previousOffset = -1;
        for (Batch batch : batches) {
            if (batch.firstOffset() <= previousOffset || !isWellFormed(batch)) {
                return ErrorCode.INVALID_REQUEST;
            }
            previousOffset = batch.lastOffset();
        }
        if (!mayRead(topic.name())) {
            return ErrorCode.TOPIC_AUTHORIZATION_FAILED;
        }
        boolean exists = key.partition() >= 0 && key.partition() < topic.partitions();
        return exists ? ErrorCode.NONE : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private boolean isWellFormed(Batch batch) {
        int count = batch.types().size();
        if (count == 0 || batch.firstOffset() > batch.lastOffset()) {
            return false;
        }
        if (count > 1 && count - 1 != batch.lastOffset() - batch.firstOffset()) {
            return false;
        }
        int lastType = (isRenewal ? AcknowledgeType.RENEW : AcknowledgeType.REJECT).ordinal();
        return batch.types().stream().allMatch(type -> type >= 0 && type <= lastType);
    }

    private static Acknowledgement convert(Batch batch) {
        return new Acknowledgement(
                new OffsetRange(batch.firstOffset(), batch.lastOffset()),
                batch.types().stream().map(type -> TYPES[type]).toList());
    }

    private boolean mayRead(String topic) {
        return context.permissions().authorizeTopic(AclOperation.READ, topic);
    }

    boolean hasAcknowledgements() {
        return !decided.isEmpty();
    }

    ShareRequest toRequest(int sessionEpoch, ShareRequest.@Nullable Fetch fetch) {
        // The session keeps the client, so the client must not refer to this request.
        Permissions permissions = context.permissions();
        var client = new ShareRequest.Client(
                context.connection(),
                permissions.owner(),
                topic -> permissions.authorizeTopic(AclOperation.READ, topic));
        return new ShareRequest(client, groupId, memberId, sessionEpoch, valid, fetch);
    }

    /** Returns the result for each partition that the request has acknowledged. */
    Map<SharePartitionKey, ErrorCode> results(ShareResponse response) {
        Map<SharePartitionKey, ErrorCode> results = new LinkedHashMap<>(decided);
        results.putAll(response.acknowledged());
        return results;
    }

    /** Returns the message for the result of an acknowledgement, or null if the client's own text is enough. */
    static @Nullable String messageOf(ErrorCode error) {
        return error != ErrorCode.INVALID_RECORD_STATE
                ? null
                : "This member does not hold the lock of these records, or the group does not allow renewals."
                        + " If the lock has expired, lower max.poll.records, renew the lock, or raise the group's"
                        + " share.record.lock.duration.ms.";
    }
}
