package io.splashdam.kraft.formation;

import io.splashdam.kraft.storage.Fields;
import io.splashdam.kraft.storage.Rebuild;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a controller tells nodes that are starting. It is a tagged field of the response to ApiVersions (KIP-482),
 * which Kafka's brokers and tools ignore.
 *
 * @param identity contains only ids that are on the node's disk
 * @param clockMs the node's wall clock
 * @param uptimeMs the time since the node was started
 * @param rebuild the last rebuild of the quorum that the node's metadata belongs to, or null
 */
public record NodeStatus(
        NodeIdentity identity,
        long clockMs,
        long uptimeMs,
        @Nullable Rebuild rebuild) {
    /** Kafka numbers its own tags from 0. */
    private static final int TAG = 21_316;

    /** Returns the status in a response, or null if the sender is not a controller of Splashdam. */
    static @Nullable NodeStatus of(ApiVersionsResponseData response) {
        for (RawTaggedField field : response.unknownTaggedFields()) {
            if (field.tag() == TAG) {
                Fields fields = Fields.parse(ByteBuffer.wrap(field.data()));
                return new NodeStatus(
                        NodeIdentity.of(fields),
                        fields.int64("clock.ms"),
                        fields.int64("uptime.ms"),
                        Rebuild.of(fields));
            }
        }
        return null;
    }

    /** Returns the field for the response. */
    public RawTaggedField toField() {
        Fields fields = identity.toFields().with("clock.ms", clockMs).with("uptime.ms", uptimeMs);
        return new RawTaggedField(TAG, (rebuild == null ? fields : rebuild.addTo(fields)).toBytes());
    }
}
