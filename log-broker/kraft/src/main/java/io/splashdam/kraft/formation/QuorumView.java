package io.splashdam.kraft.formation;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.kraft.rpc.BlockingConnection;
import io.splashdam.kraft.storage.Rebuild;
import io.splashdam.server.login.ClientSecurity;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.EndpointType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the active controller of a running cluster reports about its quorum.
 *
 * @param controllers the addresses of the voters
 * @param features the finalized levels by the name of the feature
 * @param replicas the voters and observers of the metadata log. Each broker is one of them
 * @param rebuild null if the quorum has never been rebuilt
 */
record QuorumView(
        String clusterId,
        int leaderId,
        int leaderEpoch,
        Map<Integer, Endpoint> controllers,
        Map<String, Short> features,
        List<ReplicaState> replicas,
        @Nullable Rebuild rebuild) {
    /** The first version that describes controllers (KIP-919). */
    private static final int DESCRIBE_CLUSTER_VERSION = 1;

    /** The first version with addresses and directory ids (KIP-853). */
    private static final int DESCRIBE_QUORUM_VERSION = 2;

    /**
     * Finds the active controller through any broker or controller, and asks it.
     *
     * @throws ProtocolException if the address does not lead to a cluster that can be joined
     */
    static QuorumView fetch(Endpoint address, ClientSecurity toControllers, ClientSecurity toBrokers)
            throws IOException {
        Endpoint leader = findLeader(address, toControllers, toBrokers);
        try (var connection = new BlockingConnection(leader, toControllers)) {
            DescribeClusterResponseData cluster = describeControllers(connection);
            if (isFromBroker(cluster)) {
                throw new ProtocolException("it is a single node, which must be restarted with --quorum first");
            }
            requireSuccess(cluster.errorCode());
            DescribeQuorumResponseData quorum = describeQuorum(connection);
            Map<String, Short> features = new TreeMap<>();
            ApiVersionsResponseData versions = connection.versions();
            NodeStatus leaderStatus = NodeStatus.of(versions);
            versions.finalizedFeatures().forEach(feature -> features.put(feature.name(), feature.maxVersionLevel()));
            List<ReplicaState> replicas = new ArrayList<>(log(quorum).currentVoters());
            replicas.addAll(log(quorum).observers());
            return new QuorumView(
                    cluster.clusterId(),
                    log(quorum).leaderId(),
                    log(quorum).leaderEpoch(),
                    addresses(quorum),
                    features,
                    replicas,
                    leaderStatus == null ? null : leaderStatus.rebuild());
        } catch (ConnectException | UnknownHostException e) {
            throw new IOException("its controller at " + leader.address() + " cannot be reached", e);
        }
    }

    /** The address may be that of a controller or of a broker, and their listeners may be secured differently. */
    private static Endpoint findLeader(Endpoint address, ClientSecurity toControllers, ClientSecurity toBrokers)
            throws IOException {
        try {
            return findLeader(address, toControllers);
        } catch (IOException first) {
            if (toBrokers.equals(toControllers)) {
                throw first;
            }
            try {
                return findLeader(address, toBrokers);
            } catch (IOException second) {
                // The failure is only permanent if both attempts say so.
                throw first instanceof ProtocolException || first instanceof ClosedAfterHandshake ? second : first;
            }
        }
    }

    /** Brokers forward DescribeQuorum to the active controller. Standby controllers do not, but they name it. */
    private static Endpoint findLeader(Endpoint address, ClientSecurity security) throws IOException {
        try (var connection = new BlockingConnection(address, security)) {
            DescribeClusterResponseData cluster = describeControllers(connection);
            if (isFromBroker(cluster)) {
                DescribeQuorumResponseData quorum = describeQuorum(connection);
                return addresses(quorum).getOrDefault(log(quorum).leaderId(), address);
            }
            var leader = cluster.brokers().find(cluster.controllerId());
            return leader == null ? address : new Endpoint(address.name(), leader.host(), leader.port());
        }
    }

    private static DescribeClusterResponseData describeControllers(BlockingConnection connection) throws IOException {
        var request = new DescribeClusterRequestData().setEndpointType(EndpointType.CONTROLLER.id());
        try {
            return (DescribeClusterResponseData) connection.send(request, DESCRIBE_CLUSTER_VERSION);
        } catch (EOFException e) {
            // A listener with SASL answers ApiVersions, and closes the connection at any other request.
            throw new ClosedAfterHandshake();
        }
    }

    /** Thrown if a node requires SASL, or has just stopped. */
    static final class ClosedAfterHandshake extends IOException {
        private static final long serialVersionUID = 1L;

        ClosedAfterHandshake() {
            super("it closes connections that do not authenticate with SASL");
        }
    }

    private static boolean isFromBroker(DescribeClusterResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        return error == Errors.MISMATCHED_ENDPOINT_TYPE || error == Errors.UNSUPPORTED_ENDPOINT_TYPE;
    }

    private static DescribeQuorumResponseData describeQuorum(BlockingConnection connection) throws IOException {
        var request = DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
        var response = (DescribeQuorumResponseData) connection.send(request, DESCRIBE_QUORUM_VERSION);
        requireSuccess(response.errorCode());
        requireSuccess(log(response).errorCode());
        return response;
    }

    private static void requireSuccess(short errorCode) throws IOException {
        Errors error = Errors.forCode(errorCode);
        if (error == Errors.CLUSTER_AUTHORIZATION_FAILED || error == Errors.ILLEGAL_SASL_STATE) {
            throw new ProtocolException("it does not authorize this node (super.users)");
        }
        if (error != Errors.NONE) {
            throw new IOException("it knows no active controller (" + error + ")");
        }
    }

    private static DescribeQuorumResponseData.PartitionData log(DescribeQuorumResponseData response) {
        return response.topics().get(0).partitions().get(0);
    }

    private static Map<Integer, Endpoint> addresses(DescribeQuorumResponseData response) {
        Map<Integer, Endpoint> addresses = new TreeMap<>();
        for (var node : response.nodes()) {
            node.listeners()
                    .forEach(listener -> addresses.putIfAbsent(
                            node.nodeId(), new Endpoint(listener.name(), listener.host(), listener.port())));
        }
        return addresses;
    }

    /** Returns the wall clock of the active controller, which it reports as the time of its own last fetch. */
    long clockMs() {
        return lastFetchMs(leaderId, null);
    }

    /** Returns when a node has last fetched metadata, or -1. Fetches into the given directory are not counted. */
    long lastFetchMs(int nodeId, @Nullable Uuid ignoredDirectory) {
        return replicas.stream()
                .filter(replica -> replica.replicaId() == nodeId
                        && !replica.replicaDirectoryId().equals(ignoredDirectory))
                .mapToLong(ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(-1);
    }
}
