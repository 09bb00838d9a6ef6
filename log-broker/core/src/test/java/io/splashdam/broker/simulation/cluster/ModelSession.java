package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.replication.IsrChange;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one broker process to the {@link ModelController}. */
final class ModelSession implements Controllers.Session {
    private final ModelController controller;
    private final Network network;
    private final SimulatedProcess process;
    private final long cleanEpoch;
    private long epoch = Controllers.NO_EPOCH;
    private boolean isReady;
    private @Nullable Runnable whenShutDown;

    ModelSession(ModelController controller, Network network, SimulatedProcess process, long cleanEpoch) {
        this.controller = controller;
        this.network = network;
        this.process = process;
        this.cleanEpoch = cleanEpoch;
        process.after(0, this::contactController);
        process.every(Controllers.HEARTBEAT_INTERVAL_MS, this::contactController);
    }

    private void contactController() {
        Runnable whenDone = whenShutDown;
        Network.Handler<Boolean> request = reply -> {
            if (epoch == Controllers.NO_EPOCH && process.isAlive()) {
                epoch = controller.onRegistration(process.host(), cleanEpoch);
            } else if (isReady) {
                controller.onHeartbeat(process.host(), epoch, whenDone != null);
            }
            if (whenDone != null) {
                reply.accept(true);
            }
        };
        network.call(process, Controllers.FIRST_HOST, request, done -> whenDone.run(), () -> {});
    }

    @Override
    public long brokerEpoch() {
        return epoch;
    }

    @Override
    public void onApplied(ClusterImage image) {
        if (!isReady) {
            isReady = true;
            contactController();
        }
    }

    @Override
    public void shutDown(Runnable whenDone) {
        whenShutDown = whenDone;
        contactController();
    }

    @Override
    public void setAside(List<TopicIdPartition> replicas, boolean isAside, Runnable whenDone) {
        Network.Handler<Boolean> request = reply -> {
            controller.onSetAside(process.host(), epoch, replicas, isAside);
            reply.accept(true);
        };
        network.call(process, Controllers.FIRST_HOST, request, done -> whenDone.run(), whenDone::run);
    }

    @Override
    public void alterPartition(IsrChange change, Consumer<IsrChange.Result> callback) {
        network.call(
                process,
                Controllers.FIRST_HOST,
                reply -> controller.onAlterPartition(process.host(), epoch, change, reply),
                callback,
                () -> callback.accept(IsrChange.Result.failed(ErrorCode.REQUEST_TIMED_OUT)));
    }
}
