package io.splashdam.kraft.formation;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.log.directory.DirectoryFormat;
import io.splashdam.kraft.storage.Fields;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a node has stored about itself and its cluster.
 *
 * @param nodeId {@code node.id}
 * @param directoryId identifies the disk (KIP-853), so that a node that has lost its data is not mistaken for the voter that
 *     it was; null while the directory is empty
 * @param clusterId null until the node belongs to a cluster
 * @param founders the directory ids of the first voters; empty if the node has joined later
 * @param controllers the addresses at which the node looks for the quorum
 */
public record NodeIdentity(
        int nodeId,
        @Nullable Uuid directoryId,
        @Nullable String clusterId,
        Map<Integer, Uuid> founders,
        Map<Integer, Endpoint> controllers) {
    /** Returns the identity of a node with an empty directory. */
    public static NodeIdentity empty(int nodeId) {
        return new NodeIdentity(nodeId, null, null, Map.of(), Map.of());
    }

    static NodeIdentity of(Fields fields) {
        String directoryId = fields.optional("directory.id");
        return new NodeIdentity(
                fields.int32("node.id"),
                directoryId == null ? null : Uuid.fromString(directoryId),
                fields.optional("cluster.id"),
                fields.nodes("founder.", Uuid::fromString),
                fields.nodes("controller.", text -> Endpoint.parse("controller", text)));
    }

    Fields toFields() {
        return new Fields()
                .with(DirectoryFormat.KEY, FormatVersion.DATA_DIRECTORY.current())
                .with("node.id", nodeId)
                .with("directory.id", directoryId)
                .with("cluster.id", clusterId)
                .withNodes("founder.", founders)
                .withNodes("controller.", controllers);
    }

    /** Returns whether the node belongs to a cluster. */
    public boolean isMember() {
        return clusterId != null;
    }

    /** Returns the cluster id of a member. */
    public String requiredClusterId() {
        return Objects.requireNonNull(clusterId);
    }

    /** Returns the directory id of a node whose directory is not empty. */
    public Uuid requiredDirectoryId() {
        return Objects.requireNonNull(directoryId);
    }

    /** Returns a copy with other addresses of the controllers. */
    public NodeIdentity withControllers(Map<Integer, Endpoint> addresses) {
        return new NodeIdentity(nodeId, directoryId, clusterId, founders, new TreeMap<>(addresses));
    }

    /** Returns a copy with a new directory id, unless there is one already. */
    NodeIdentity withDirectoryId(Supplier<Uuid> newId) {
        return directoryId != null ? this : new NodeIdentity(nodeId, newId.get(), clusterId, founders, controllers);
    }

    NodeIdentity inCluster(String id, Map<Integer, Uuid> firstVoters) {
        return new NodeIdentity(nodeId, directoryId, id, firstVoters, controllers);
    }
}
