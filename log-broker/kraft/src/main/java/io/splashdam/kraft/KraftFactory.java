package io.splashdam.kraft;

import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.kraft.formation.PreviousEpoch;
import io.splashdam.kraft.formation.QuorumRebuild;
import io.splashdam.kraft.raft.QuorumMetrics;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Provides the control plane that is built on Apache Kafka's Raft client and controller. */
public final class KraftFactory implements ControlPlaneFactory {
    @Override
    public ControlPlane open(BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled)
            throws IOException {
        if (!Objects.requireNonNull(config.cluster()).isBroker()) {
            throw new IOException(
                    "process.roles=controller: a controller without a broker cannot be embedded; start it with splashdam broker");
        }
        return new KraftControlPlane(config, QuorumNode.start(config, disk, clock, cancelled), new PreviousEpoch(disk));
    }

    @Override
    public ControllerNode startController(
            BrokerConfig config, Disk disk, InstantSource clock, CompletableFuture<?> cancelled) throws IOException {
        var node = QuorumNode.start(config, disk, clock, cancelled);
        node.console()
                .markReady(
                        new QuorumMetrics(node.raft()),
                        () -> node.raft().client().leaderAndEpoch().isLeader(config.nodeId()));
        return node;
    }

    @Override
    public RebuildReport rebuildQuorum(Disk disk, boolean execute) throws IOException {
        return QuorumRebuild.run(disk, execute);
    }
}
