package io.splashdam.kraft.controller;

import io.splashdam.broker.observe.EventLine;
import io.splashdam.kraft.concurrent.TaskThread;
import io.splashdam.kraft.raft.LatestImage;
import io.splashdam.kraft.rpc.Ports;
import io.splashdam.server.net.Connection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.metadata.BrokerRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences a broker as soon as its process has ended, instead of after its session. A broker counts as ended if it has no
 * connection for heartbeats to the active controller, and all its listeners refuse connections. A newly elected controller
 * has no such connections yet, so it tries all brokers.
 *
 * <p>A mistake costs a change of leaders, but no data: the next heartbeat unfences the broker. A controller fences each
 * process only once in this way, because a firewall may refuse its connections to a healthy broker.
 *
 * <p>Thread-safe. The checks run on a thread of their own, because they block.
 */
public final class FailureDetector implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FailureDetector.class);
    private static final long INTERVAL_MS = 100;

    private final TaskThread thread = new TaskThread("splashdam-failure-detector");
    private final Map<Integer, Connection> connections = new ConcurrentHashMap<>();
    private final Map<Integer, Long> fencedEpochs = new HashMap<>();
    private final AtomicBoolean isCheckPending = new AtomicBoolean();
    private final int nodeId;
    private final Controller controller;
    private final LatestImage image;

    /** Starts the checks. They do nothing while the controller is a standby. */
    public FailureDetector(int nodeId, Controller controller, LatestImage image) {
        this.nodeId = nodeId;
        this.controller = controller;
        this.image = image;
        image.addListener(this::wakeUp);
        thread.every(INTERVAL_MS, this::check);
    }

    void onHeartbeat(int brokerId, long brokerEpoch, Connection connection) {
        BrokerRegistration broker = image.get().cluster().broker(brokerId);
        if (broker != null && brokerEpoch >= broker.epoch()) {
            connections.put(brokerId, connection);
        }
    }

    /** Returns whether the connection of a broker's last heartbeat is still open. */
    boolean isConnected(int brokerId) {
        Connection connection = connections.get(brokerId);
        return connection != null && connection.isOpen();
    }

    void wakeUp() {
        if (isCheckPending.compareAndSet(false, true)) {
            thread.execute(this::check);
        }
    }

    private void check() {
        isCheckPending.set(false);
        if (!controller.isActive()) {
            return;
        }
        Map<Integer, BrokerRegistration> brokers = image.get().cluster().brokers();
        Map<Integer, Ports.State> states = new HashMap<>();
        for (BrokerRegistration broker : brokers.values()) {
            if (!broker.fenced()) {
                states.put(broker.id(), isSuspect(broker) ? probe(broker) : Ports.State.OPEN);
            }
        }
        for (int id : FencingOrder.of(states, nodeId)) {
            BrokerRegistration broker = Objects.requireNonNull(brokers.get(id));
            // A heartbeat may have arrived while the ports were tried.
            if (isSuspect(broker)) {
                fence(broker);
            }
        }
    }

    private static Ports.State probe(BrokerRegistration broker) {
        return broker.nodes().stream()
                .map(Ports::probe)
                .min(Comparator.naturalOrder())
                .orElse(Ports.State.SILENT);
    }

    private boolean isSuspect(BrokerRegistration broker) {
        return !isConnected(broker.id()) && fencedEpochs.getOrDefault(broker.id(), -1L) != broker.epoch();
    }

    private void fence(BrokerRegistration broker) {
        var heartbeat = new BrokerHeartbeatRequestData()
                .setBrokerId(broker.id())
                .setBrokerEpoch(broker.epoch())
                .setWantFence(true);
        fencedEpochs.put(broker.id(), broker.epoch());
        // A controller that has just resigned throws instead of returning a failed future.
        var reply = CompletableFuture.completedFuture(Controllers.context(new RequestHeaderData()))
                .thenCompose(context -> controller.processBrokerHeartbeat(context, heartbeat));
        thread.whenComplete(reply, (result, failure) -> {
            if (failure != null) {
                fencedEpochs.remove(broker.id(), broker.epoch());
            } else if (result.isFenced()) {
                log.warn(EventLine.of("broker.unreachable")
                        .with("node", broker.id())
                        .with("epoch", broker.epoch())
                        .toString());
            }
        });
    }

    @Override
    public void close() {
        thread.close();
    }
}
