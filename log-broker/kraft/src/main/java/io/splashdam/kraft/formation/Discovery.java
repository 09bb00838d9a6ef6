package io.splashdam.kraft.formation;

import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.kraft.concurrent.Waiting;
import io.splashdam.kraft.rpc.BlockingConnection;
import io.splashdam.server.login.ClientSecurity;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks other nodes until this node knows its cluster, and stores the result. Nothing is stored if the node is refused.
 */
public final class Discovery {
    private static final Logger log = LoggerFactory.getLogger(Discovery.class);

    /** A running node fetches metadata twice a second. One that has not done so for this long has stopped. */
    private static final long SILENCE_MS = 2_000;

    /** The controller holds a fetch for up to 500 ms, and records it again when it answers, even to a dead node. */
    private static final long LAST_FETCH_MS = 1_000;

    private static final int MAX_CLOSED_HANDSHAKES = 10;

    private final ClusterConfig config;
    private final QuorumDirectory directory;
    private final InstantSource clock;
    private final Waiting waiting;
    private final ClientSecurity toControllers;
    private final ClientSecurity toBrokers;
    private final Rejoining rejoining;
    private final Map<Integer, String> loggedProblems = new HashMap<>();
    private int closedHandshakes;

    /** Creates the discovery of one start. */
    public Discovery(
            ClusterConfig config,
            QuorumDirectory directory,
            InstantSource clock,
            Waiting waiting,
            ClientSecurity toControllers,
            ClientSecurity toBrokers) {
        this.config = config;
        this.directory = directory;
        this.clock = clock;
        this.waiting = waiting;
        this.toControllers = toControllers;
        this.toBrokers = toBrokers;
        rejoining = new Rejoining(directory.metadata());
    }

    /** Returns the status of this node. Any thread may call it. */
    public NodeStatus status() {
        return new NodeStatus(
                directory.identity().withControllers(config.voters()),
                clock.millis(),
                waiting.elapsedMs(),
                directory.metadata().rebuild());
    }

    /** Blocks until the directory belongs to a cluster. */
    public void run() throws IOException {
        if (config.controllerListener() == null) {
            joinAsBroker();
            return;
        }
        if (config.joinsAsVoter() && !directory.identity().isMember()) {
            QuorumView quorum = admittedBy(config.bootstrapServers());
            join(quorum, withConfiguredVoters(quorum.controllers()));
            return;
        }
        do {
            Map<Integer, NodeStatus> peers = askVoters();
            take(Formation.next(status(), peers, Uuid::randomUuid));
            if (rejoining.isRequired()
                    || peers.values().stream().anyMatch(this::hasReplacedQuorum)
                    || isRebuiltAgain()) {
                rejoinAsVoter();
            }
        } while (!directory.identity().isMember());
    }

    private boolean hasReplacedQuorum(NodeStatus peer) {
        return directory.identity().isMember()
                && directory
                        .identity()
                        .requiredClusterId()
                        .equals(peer.identity().clusterId())
                && rejoining.isRequiredBy(peer.rebuild());
    }

    /**
     * A node from which the quorum was rebuilt may be its only voter, so its Raft client would not meet a second
     * rebuild.
     */
    private boolean isRebuiltAgain() throws JoinRefusedException {
        if (directory.metadata().rebuild() == null || !config.joinsAsVoter()) {
            return false;
        }
        QuorumView quorum = findQuorum(config.bootstrapServers(), new ArrayList<>());
        return quorum != null && rejoining.isRequiredBy(quorum.rebuild());
    }

    /** The log stays as it is until another controller leads, because the quorum may have to be rebuilt from it. */
    private void rejoinAsVoter() throws IOException {
        NodeIdentity self = directory.identity();
        Set<Endpoint> addresses = knownAddresses();
        addresses.remove(self.controllers().get(self.nodeId()));
        if (directory.metadata().damage() != null
                && self.controllers().size() < 3
                && findQuorum(addresses, new ArrayList<>()) == null) {
            throw rejoining.withoutMajority();
        }
        QuorumView quorum = admittedBy(addresses);
        rejoining.join(quorum);
        directory.storeControllers(withConfiguredVoters(quorum.controllers()));
    }

    /** Checks a member against the voters again, because they may have been started after it. */
    public void recheck() throws IOException {
        if (config.controllerListener() != null) {
            take(Formation.next(status(), askVoters(), Uuid::randomUuid));
        }
    }

    private void take(Formation.Step step) throws IOException {
        switch (step) {
            case Formation.Refuse refuse -> throw new JoinRefusedException(refuse.reason());
            case Formation.Wait wait -> waiting.pause(wait.reason());
            case Formation.Store store -> {
                NodeIdentity stored = directory.identity();
                directory.store(
                        stored.isMember()
                                ? stored.withControllers(withConfiguredVoters(stored.controllers()))
                                : store.identity());
            }
            case Formation.Join _ -> join(admittedBy(otherVoters().values()), config.voters());
        }
    }

    /** The settings need not list the voters that have joined later, but their addresses take precedence. */
    private Map<Integer, Endpoint> withConfiguredVoters(Map<Integer, Endpoint> known) {
        Map<Integer, Endpoint> all = new TreeMap<>(known);
        all.putAll(config.voters());
        return all;
    }

    private Map<Integer, Endpoint> otherVoters() {
        Map<Integer, Endpoint> others = new TreeMap<>(config.voters());
        others.remove(directory.identity().nodeId());
        return others;
    }

    private Map<Integer, NodeStatus> askVoters() throws JoinRefusedException {
        Map<Integer, NodeStatus> answers = new TreeMap<>();
        for (Map.Entry<Integer, Endpoint> voter : otherVoters().entrySet()) {
            NodeStatus status;
            try (var connection = new BlockingConnection(voter.getValue(), toControllers)) {
                status = NodeStatus.of(connection.versions());
            } catch (ProtocolException | EOFException e) {
                warn(voter.getKey(), FailureText.of(e));
                continue;
            } catch (IOException notRunning) {
                continue;
            }
            if (status != null) {
                answers.put(voter.getKey(), status);
            } else if (directory.identity().founders().isEmpty()) {
                throw new JoinRefusedException(
                        "controller.quorum.voters contains " + voter.getValue().address()
                                + ", which is not a controller of Splashdam: list the controllers' own ports,"
                                + " or use --join for a cluster of Apache Kafka");
            }
        }
        return answers;
    }

    /** The node keeps waiting, because the other voter may be the one with the wrong settings. */
    private void warn(int voter, String problem) {
        if (!problem.equals(loggedProblems.put(voter, problem))) {
            log.warn("Cannot talk to node {}, because {}. Give all nodes the same security settings.", voter, problem);
        }
    }

    private void joinAsBroker() throws IOException {
        QuorumView quorum = admittedBy(knownAddresses());
        int nodeId = directory.identity().nodeId();
        if (quorum.controllers().containsKey(nodeId)) {
            throw new JoinRefusedException("node.id=" + nodeId + " is in use by a controller of this cluster:"
                    + " choose another --node-id, or start that controller with --quorum");
        }
        join(quorum, quorum.controllers());
    }

    /** The node that was given to --join may have been replaced since the last start. */
    private Set<Endpoint> knownAddresses() {
        Set<Endpoint> addresses = new LinkedHashSet<>(config.bootstrapServers());
        addresses.addAll(directory.identity().controllers().values());
        return addresses;
    }

    private void join(QuorumView quorum, Map<Integer, Endpoint> controllers) throws IOException {
        if (directory.identity().isMember()) {
            rejoining.join(quorum);
        }
        directory.store(
                directory
                        .identity()
                        .withDirectoryId(Uuid::randomUuid)
                        .inCluster(quorum.clusterId(), Map.of())
                        .withControllers(controllers),
                quorum.rebuild());
    }

    /** Returns the quorum of a running cluster, after checking that this node can join it. */
    private QuorumView admittedBy(Collection<Endpoint> addresses) throws IOException {
        QuorumView quorum = awaitQuorum(addresses);
        String conflict = Formation.memberConflict(status(), quorum.leaderId(), quorum.clusterId(), quorum.clockMs());
        if (conflict != null) {
            throw new JoinRefusedException(conflict);
        }
        Compatibility.checkFeatures(quorum.features());
        requireUnusedId(quorum, addresses);
        return quorum;
    }

    /** Without this check, a second controller with the same id would remove the running one from the voters. */
    private void requireUnusedId(QuorumView first, Collection<Endpoint> addresses) throws IOException {
        NodeIdentity self = directory.identity();
        for (QuorumView quorum = first; ; quorum = awaitQuorum(addresses)) {
            long lastFetchMs = quorum.lastFetchMs(self.nodeId(), directory.voterId());
            if (lastFetchMs < quorum.clockMs() - SILENCE_MS) {
                return;
            }
            if (lastFetchMs > first.clockMs() + LAST_FETCH_MS) {
                throw new JoinRefusedException("node.id=" + self.nodeId()
                        + " is in use by a running node of this cluster: choose another --node-id, or stop that node");
            }
            waiting.pause("another node with node.id=" + self.nodeId() + " may still be running");
        }
    }

    private QuorumView awaitQuorum(Collection<Endpoint> addresses) throws IOException {
        while (true) {
            List<String> failures = new ArrayList<>();
            QuorumView quorum = findQuorum(addresses, failures);
            if (quorum != null) {
                return quorum;
            }
            waiting.pause((rejoining.isRequired() ? rejoining.reason() + ": " : "the cluster does not answer at ")
                    + String.join("; ", failures));
        }
    }

    private @Nullable QuorumView findQuorum(Collection<Endpoint> addresses, List<String> failures)
            throws JoinRefusedException {
        for (Endpoint address : addresses) {
            try {
                return QuorumView.fetch(address, toControllers, toBrokers);
            } catch (IOException e) {
                refuseIfPermanent(address, e);
                failures.add(address.address() + ": " + FailureText.of(e));
            }
        }
        return null;
    }

    private void refuseIfPermanent(Endpoint address, IOException failure) throws JoinRefusedException {
        if (failure instanceof QuorumView.ClosedAfterHandshake) {
            closedHandshakes++;
        }
        if (failure instanceof ProtocolException || closedHandshakes > MAX_CLOSED_HANDSHAKES) {
            throw new JoinRefusedException("cannot join " + address.address() + ", because " + failure.getMessage()
                    + ": use a node of a Splashdam cluster, or of Apache Kafka 3.9 or newer with KRaft,"
                    + " and give this node the security settings of the others");
        }
    }
}
