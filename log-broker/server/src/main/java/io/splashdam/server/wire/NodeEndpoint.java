package io.splashdam.server.wire;

import org.jspecify.annotations.Nullable;

/**
 * Describes the address of a partition's current leader. Sent with errors such as NOT_LEADER_OR_FOLLOWER, so that
 * clients need no metadata request (KIP-951).
 */
public record NodeEndpoint(
        int nodeId, String host, int port, @Nullable String rack) {
    void write(ByteBufWritable out) {
        out.writeInt(nodeId);
        out.string(host, true);
        out.writeInt(port);
        out.string(rack, true);
        out.noTags(true);
    }
}
