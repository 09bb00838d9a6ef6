package io.splashdam.kraft.simulation;

import static io.splashdam.kraft.simulation.SimulatedQuorum.CONTEXT;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.simulation.cluster.Controllers;
import io.splashdam.broker.simulation.cluster.SimulatedProcess;
import io.splashdam.kraft.formation.NodeIdentity;
import io.splashdam.kraft.lifecycle.BrokerLifecycle;
import io.splashdam.kraft.lifecycle.DirectoryAssignment;
import io.splashdam.kraft.lifecycle.IsrMessages;
import io.splashdam.kraft.lifecycle.Registration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.controller.BrokerSessions;
import org.jspecify.annotations.Nullable;

/** Connects a broker process to the simulated quorum. The real lifecycle decides its heartbeats, and real code builds its requests. */
final class QuorumSession implements Controllers.Session {
    private static final int RETRY_MS = 50;

    private final SimulatedQuorum quorum;
    private final SimulatedProcess process;
    private @Nullable BrokerLifecycle lifecycle;
    private long epoch = Controllers.NO_EPOCH;
    private long appliedOffset = -1;
    private Runnable whenShutDown = () -> {};

    QuorumSession(SimulatedQuorum quorum, SimulatedProcess process, long cleanEpoch) {
        this.quorum = quorum;
        this.process = process;
        int id = process.host();
        var config = BrokerConfig.of(Map.of("node.id", String.valueOf(id), "listeners", "PLAINTEXT://broker:9092"));
        var identity = new NodeIdentity(id, new Uuid(1, id), Controllers.CLUSTER_ID, Map.of(), Map.of());
        process.after(0, () -> register(Registration.request(config, identity, Uuid.randomUuid(), cleanEpoch)));
    }

    private void register(BrokerRegistrationRequestData request) {
        quorum.call(
                process,
                controller -> {
                    BrokerSessions.expireIfFenced(controller, request.brokerId());
                    return controller.registerBroker(CONTEXT, request);
                },
                reply -> {
                    epoch = reply.epoch();
                    lifecycle = new BrokerLifecycle(process.host(), epoch, Controllers.HEARTBEAT_INTERVAL_MS);
                    sendHeartbeat();
                },
                error -> process.after(RETRY_MS, () -> register(request)));
    }

    private void sendHeartbeat() {
        BrokerHeartbeatRequestData request = lifecycle.heartbeat(appliedOffset);
        quorum.call(
                process,
                controller -> controller.processBrokerHeartbeat(CONTEXT, request),
                reply -> onHeartbeat(new BrokerHeartbeatResponseData()
                        .setIsFenced(reply.isFenced())
                        .setShouldShutDown(reply.shouldShutDown())),
                error -> onHeartbeat(new BrokerHeartbeatResponseData().setErrorCode(error.code())));
    }

    private void onHeartbeat(BrokerHeartbeatResponseData response) {
        long delayMs = lifecycle.onResponse(response);
        if (lifecycle.hasEnded()) {
            whenShutDown.run();
        } else {
            process.after(delayMs, this::sendHeartbeat);
        }
    }

    @Override
    public long brokerEpoch() {
        return epoch;
    }

    @Override
    public boolean isReplaced() {
        return lifecycle != null && lifecycle.state() == BrokerLifecycle.State.REPLACED;
    }

    @Override
    public void onApplied(ClusterImage image) {
        appliedOffset = image.membership().metadataOffset();
        lifecycle.unfence();
    }

    @Override
    public void shutDown(Runnable whenDone) {
        whenShutDown = whenDone;
        lifecycle.shutDown();
    }

    @Override
    public void setAside(List<TopicIdPartition> replicas, boolean isAside, Runnable whenDone) {
        Uuid directory = isAside ? DirectoryId.LOST : new Uuid(1, process.host());
        var request = DirectoryAssignment.request(process.host(), epoch, directory, replicas);
        quorum.call(
                process,
                controller -> controller.assignReplicasToDirs(CONTEXT, request),
                response -> whenDone.run(),
                error -> whenDone.run());
    }

    @Override
    public void alterPartition(IsrChange change, Consumer<IsrChange.Result> callback) {
        Consumer<AlterPartitionResponseData> onResponse =
                response -> callback.accept(IsrMessages.results(response).apply(change));
        quorum.call(
                process,
                controller ->
                        controller.alterPartition(CONTEXT, IsrMessages.request(process.host(), epoch, List.of(change))),
                onResponse,
                error -> onResponse.accept(new AlterPartitionResponseData().setErrorCode(error.code())));
    }
}
