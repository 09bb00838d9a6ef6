package io.splashdam.server.api;

import io.splashdam.broker.ControlPlane;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.Node;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.controller.BrokerConfigChanges;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.GroupConfigChanges;
import io.splashdam.broker.controller.SecurityChanges;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.coordinator.transaction.MarkerWriter;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.ring.Ring;
import io.splashdam.server.wire.NodeEndpoint;
import io.splashdam.server.wire.RequestedTopic;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the components of the broker that the APIs of one listener use.
 *
 * @param image returns the current metadata of the cluster
 * @param controlPlane the connection to the controllers of the cluster; null on a single node
 * @param maintenance runs tasks that may block on the disk
 * @param fetchSessions the fetch sessions of all listeners
 * @param listener the name of this listener, such as PLAINTEXT
 * @param node returns this broker's node with the address that the listener advertises
 */
public record ApiContext(
        Supplier<ClusterImage> image,
        Partitions partitions,
        Ring ring,
        Topics topics,
        Controller controller,
        @Nullable ControlPlane controlPlane,
        GroupCoordinator groups,
        TransactionCoordinator transactions,
        MarkerWriter markers,
        TransactionVerifier verifier,
        LogDirectory directory,
        BrokerConfigChanges brokers,
        GroupConfigChanges groupSettings,
        Executor maintenance,
        DynamicBrokerConfig dynamicConfig,
        InstantSource clock,
        FetchSessions fetchSessions,
        Authorizer authorizer,
        ClientQuotas quotas,
        String listener,
        Supplier<Node> node) {

    /** Returns the current settings. */
    BrokerConfig config() {
        return dynamicConfig.current();
    }

    /** Returns the operations on topics for a client that has been authorized. */
    Topics topicsFor(Permissions permissions) {
        return topics.onBehalfOf(permissions.caller());
    }

    /** Returns the operations on users, ACLs and quotas for a client that has been authorized. */
    SecurityChanges security(Permissions permissions) {
        return controller.onBehalfOf(permissions.caller()).security();
    }

    @Nullable
    TopicImage topic(String name) {
        return image.get().topic(name);
    }

    @Nullable
    TopicImage topic(UUID id) {
        return image.get().topic(id);
    }

    @Nullable
    TopicImage topic(RequestedTopic wanted) {
        String name = wanted.name();
        return name == null ? topic(wanted.id()) : topic(name);
    }

    /** Returns the partition, or null if this broker is not its leader. */
    @Nullable
    Partition partition(String topic, int partition) {
        TopicImage found = topic(topic);
        return found == null ? null : partitions.leader(found.id(), partition);
    }

    /** Returns the partition in any role, or null if this broker does not host it. */
    @Nullable
    Partition replica(RequestedTopic wanted, int partition) {
        TopicImage found = topic(wanted);
        return found == null ? null : partitions.of(found.id(), partition);
    }

    /** Returns the error for a partition that this broker does not lead. */
    ErrorCode errorOfMissing(String topic, int partition) {
        return errorOfMissing(RequestedTopic.named(topic), partition);
    }

    ErrorCode errorOfMissing(RequestedTopic wanted, int partition) {
        if (wanted.name() == null && topic(wanted) == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return controlPlane != null && stateOf(wanted, partition) != null
                ? ErrorCode.NOT_LEADER_OR_FOLLOWER
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /** Returns the leader and replicas of a partition, or null if it does not exist. */
    @Nullable
    PartitionImage stateOf(RequestedTopic wanted, int partition) {
        TopicImage topic = topic(wanted);
        return topic == null || partition < 0 || partition >= topic.partitions()
                ? null
                : image.get().partition(topic, partition);
    }

    /** Returns the address of a leader for the clients of this listener (KIP-951), or null if it has none. */
    @Nullable
    NodeEndpoint endpointOf(int brokerId) {
        BrokerImage broker = image.get().broker(brokerId);
        Node address = controlPlane == null
                ? node.get()
                : broker == null ? null : broker.listeners().get(listener);
        return address == null
                ? null
                : new NodeEndpoint(brokerId, address.host(), address.port(), broker == null ? null : broker.rack());
    }

    /** Returns whether other brokers connect to this listener. */
    boolean isInterBroker() {
        return controlPlane != null && controlPlane.interBrokerListener().equals(listener);
    }

    /**
     * Returns whether another broker may lead the partition without this one knowing it, because neither the controller nor
     * the followers have been heard for a session. An application that restores its state from the offsets of such a leader
     * would process records twice.
     */
    boolean mayBeReplaced(@Nullable Partition partition) {
        Leadership leadership = partition == null ? null : partition.leadership();
        ClusterConfig cluster = config().cluster();
        return leadership != null
                && cluster != null
                && controlPlane != null
                && !controlPlane.hasSession()
                && !leadership.isFollowedWithin(cluster.sessionTimeoutMs());
    }
}
