package io.splashdam.kraft;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.SecuredMarker;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.monitoring.NodeConsole;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.broker.supervision.Supervisor;
import io.splashdam.kraft.concurrent.Components;
import io.splashdam.kraft.concurrent.KafkaThread;
import io.splashdam.kraft.concurrent.TaskThread;
import io.splashdam.kraft.concurrent.Waiting;
import io.splashdam.kraft.controller.ControllerApis;
import io.splashdam.kraft.controller.ControllerListener;
import io.splashdam.kraft.controller.Controllers;
import io.splashdam.kraft.controller.FailureDetector;
import io.splashdam.kraft.controller.LeaderBalancer;
import io.splashdam.kraft.controller.SelfRegistration;
import io.splashdam.kraft.controller.VoterAdmission;
import io.splashdam.kraft.formation.Compatibility;
import io.splashdam.kraft.formation.Discovery;
import io.splashdam.kraft.formation.Formation;
import io.splashdam.kraft.formation.JoinRefusedException;
import io.splashdam.kraft.formation.QuorumDirectory;
import io.splashdam.kraft.formation.SingleNodeConversion;
import io.splashdam.kraft.metadata.SecurityConverter;
import io.splashdam.kraft.raft.RaftNode;
import io.splashdam.kraft.raft.Resignation;
import io.splashdam.kraft.rpc.ControllerChannel;
import io.splashdam.kraft.rpc.Ports;
import io.splashdam.server.login.ClientSecurity;
import io.splashdam.server.login.NodeAuthentication;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops what every node of a cluster has: a copy of the metadata log, and a controller if it has that role. */
final class QuorumNode implements ControlPlaneFactory.ControllerNode {
    private static final Logger log = LoggerFactory.getLogger(QuorumNode.class);

    /** Below the 30 s after which Kafka's clients give up a request, so that they receive the reason. */
    private static final int REQUEST_TIMEOUT_MS = 15_000;

    private static final long RECHECK_MS = 1_000;

    private final Components components = new Components();
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final CompletableFuture<String> aborted;
    private final BrokerConfig config;
    private final ClusterConfig cluster;
    private final Supervisor supervisor;
    private final NodeConsole console;
    private final Waiting waiting;
    private final QuorumDirectory directory;
    private final NodeAuthentication authentication;
    private final ClientSecurity toControllers;
    private final RaftNode raft;
    private final ControllerChannel requests;
    private volatile boolean isClosed;

    /** Thrown if the Raft client has met a rebuilt quorum. The node can join it at its next attempt. */
    private static final class QuorumRebuiltException extends IOException {
        private static final long serialVersionUID = 1L;

        QuorumRebuiltException(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** Blocks until the node has the current metadata. */
    static QuorumNode start(BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled)
            throws IOException {
        try {
            return new QuorumNode(config, disk, clock, cancelled);
        } catch (QuorumRebuiltException e) {
            return new QuorumNode(config, disk, clock, cancelled);
        } catch (IOException e) {
            throw DirectoryUnusableException.withRemedy(disk, e);
        }
    }

    private QuorumNode(BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled)
            throws IOException {
        this.config = config;
        cluster = Objects.requireNonNull(config.cluster());
        aborted = failure.applyToEither(cancelled.thenApply(done -> "the start was cancelled"), Function.identity());
        waiting = new Waiting(aborted);
        directory = components.add(new QuorumDirectory(disk, config.nodeId()));
        supervisor = Supervisor.start(config.stallTimeoutMs());
        supervisor.add(components);
        try {
            SecuredMarker.check(disk, config.authentication());
            authentication =
                    components.add(new NodeAuthentication(new DynamicBrokerConfig(config), new AuditLog(clock), clock));
            toControllers = authentication.client(cluster.controllerListenerName());
            ClientSecurity toBrokers =
                    cluster.isBroker() ? authentication.client(cluster.interBrokerListener()) : toControllers;
            convertSingleNode(disk, clock);
            console = components.add(new NodeConsole(config, authentication, supervisor, waiting::reason));
            directory.load();
            var discovery = new Discovery(cluster, directory, clock, waiting, toControllers, toBrokers);
            ControllerListener listener = openListener(discovery);
            discovery.run();
            SecuredMarker.update(disk, config.authentication());
            raft = new RaftNode(cluster, directory, toControllers, this::onFault, this::fail, components);
            requests = components.add(
                    new ControllerChannel("splashdam-forwarding", raft::leader, REQUEST_TIMEOUT_MS, toControllers));
            startController(listener);
            raft.start();
            supervisor.addListener(new Resignation(raft, components));
            awaitQuorum(discovery);
            warnIfListedAlone();
            if (cluster.controllerListener() == null && !directory.hasBrokerData()) {
                checkFirstJoin();
            }
        } catch (IOException | Error e) {
            close();
            if (failure.isDone() && directory.metadata().isSuperseded()) {
                throw new QuorumRebuiltException(e);
            }
            throw e;
        } catch (Exception e) {
            close();
            throw new IOException(
                    "the metadata in " + directory.metadata().path() + " cannot be opened (" + FailureText.of(e)
                            + "): check the disk, its free space and the permissions; if the other controllers are healthy, delete that directory, so that the node copies it from them",
                    e);
        }
        log.info(EventLine.of("cluster.joined")
                .with("cluster.id", raft.identity().requiredClusterId())
                .with("controllers", Formation.text(raft.identity().controllers()))
                .toString());
    }

    private void convertSingleNode(Disk disk, InstantSource clock) throws Exception {
        var conversion = new SingleNodeConversion(config, disk);
        if (conversion.isRequested()) {
            requireFreePorts();
            Endpoint consoleAt = config.console().listen();
            if (consoleAt != null && !config.console().isAuto()) {
                Ports.requireFree(consoleAt);
            }
            conversion.run(clock);
        }
    }

    /** All ports are tried first, so that a node that cannot run does not become part of a cluster. */
    private void requireFreePorts() throws IOException {
        for (ListenerConfig listener : config.network().listeners()) {
            Ports.requireFree(listener.bind());
        }
        ListenerConfig own = cluster.controllerListener();
        if (own != null) {
            Ports.requireFree(own.bind());
        }
    }

    private ControllerListener openListener(Discovery discovery) throws IOException {
        requireFreePorts();
        var listener = new ControllerListener(discovery::status);
        ListenerConfig own = cluster.controllerListener();
        if (own != null) {
            listener.open(own.bind(), authentication, components);
        }
        return listener;
    }

    private void startController(ControllerListener listener) throws Exception {
        ListenerConfig own = cluster.controllerListener();
        if (own == null) {
            return;
        }
        var users = new SecurityConverter();
        raft.image()
                .addListener(() ->
                        authentication.updateUsers(users.convert(raft.image().get())));
        var clock = new KafkaThread(
                "splashdam-controller-event",
                new Progress(Trait.IDLE_WHEN_PARKED, Trait.NOT_NEEDED_TO_FOLLOW),
                components);
        QuorumController controller = components.add(
                Controllers.builder(config, raft.identity().requiredClusterId(), raft.client(), clock, this::onFault)
                        .build());
        listener.serve(new ControllerApis(
                config,
                raft,
                controller,
                components.add(new FailureDetector(config.nodeId(), controller, raft.image()))));
        components.add(new LeaderBalancer(cluster, controller, raft.image()));
        new SelfRegistration(
                        config.nodeId(),
                        own.advertised(),
                        config.authentication().protocol(own.name()),
                        requests,
                        components.add(new TaskThread("splashdam-controller-registration")))
                .send();
    }

    private void awaitQuorum(Discovery discovery) throws IOException {
        var loaded =
                raft.image().when(image -> image.features().metadataVersion().isPresent());
        String reason = "it is waiting for the metadata, which requires a majority of "
                + Formation.text(raft.identity().controllers()) + " (if most are lost, run splashdam rebuild-quorum)";
        while (!waiting.until(
                loaded.thenApply(image -> true).completeOnTimeout(false, RECHECK_MS, TimeUnit.MILLISECONDS), reason)) {
            discovery.recheck();
        }
        boolean joinsAsVoter = cluster.controllerListener() != null
                && Boolean.parseBoolean(cluster.raftSettings().get(QuorumConfig.QUORUM_AUTO_JOIN_ENABLE_CONFIG));
        if (joinsAsVoter) {
            raft.setAutoJoin(true);
            VoterAdmission.await(raft.voterId(), requests, waiting);
            // Otherwise the node would add itself again as soon as an operator has removed it.
            raft.setAutoJoin(false);
        }
    }

    private void warnIfListedAlone() {
        if (cluster.foundsAlone() && raft.voters().size() > 1) {
            log.warn(
                    "controller.quorum.voters lists only this node, which would found a new cluster if it lost its disk: add --join with the other nodes");
        }
    }

    /** Later starts are not checked, because the cluster then depends on this broker's replicas. */
    private void checkFirstJoin() throws IOException {
        try {
            Compatibility.checkAcls(raft.image().get(), config.authorizer());
            Compatibility.check(raft.image().get(), config);
        } catch (JoinRefusedException e) {
            close();
            directory.discard();
            throw e;
        }
    }

    private RuntimeException onFault(String message, @Nullable Throwable cause) {
        if (!isClosed && !failure.isDone()) {
            log.error("The control plane has failed: {}", message, cause);
            fail(message + (cause == null ? "" : " (" + FailureText.of(cause) + ")")
                    + ": check the disk and the log above, and start the node again");
        }
        return new FaultHandlerException(message, cause);
    }

    void fail(String reason) {
        if (failure.complete(reason)) {
            log.error(EventLine.of("cluster.left").with("reason", reason).toString());
        }
    }

    Supervisor supervisor() {
        return supervisor;
    }

    @Override
    public NodeConsole console() {
        return console;
    }

    QuorumDirectory directory() {
        return directory;
    }

    RaftNode raft() {
        return raft;
    }

    /** Returns the channel for requests that are not urgent. */
    ControllerChannel requests() {
        return requests;
    }

    ClientSecurity toControllers() {
        return toControllers;
    }

    Waiting waiting() {
        return waiting;
    }

    /** Completes with a reason when the node has failed or its start was cancelled. */
    CompletableFuture<String> aborted() {
        return aborted;
    }

    @Override
    public CompletableFuture<String> failure() {
        return failure;
    }

    @Override
    public void close() {
        isClosed = true;
        aborted.complete("the node was stopped");
        supervisor.tryClose(components);
        supervisor.close();
        RepeatLog.flush();
    }
}
