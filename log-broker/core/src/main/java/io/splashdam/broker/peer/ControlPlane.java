package io.splashdam.broker.peer;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.MetadataListener;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.replication.AsideChannel;
import io.splashdam.broker.replication.IsrChannel;
import io.splashdam.broker.supervision.Supervisor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a broker to the controllers of its cluster. The broker calls the methods in this order, as in KIP-631:
 *
 * <pre>
 *  register ─► (recovery) ─► subscribe ─► (listeners open) ─► unfence ─► … ─► controlledShutdown
 *           ─► unsubscribe ─► (logs close) ─► markCleanShutdown ─► close
 * </pre>
 */
public interface ControlPlane extends IsrChannel, AsideChannel, AutoCloseable {
    /** Returns the id of the cluster. */
    String clusterId();

    /** Returns the supervisor of this node, which ends with the control plane. */
    Supervisor supervisor();

    /** Closes the console that has answered since the node began to wait, so that the broker can open its own. */
    void closeConsole();

    /** Returns why the start waits for other nodes, or null if it does not. */
    @Nullable
    String waitingFor();

    /** Returns the name of the listener that brokers use to connect to each other. */
    String interBrokerListener();

    /**
     * Registers this process as a fenced broker and starts its heartbeats. Blocks until the metadata contains the
     * registration, so the image is newer than any that an earlier process has seen.
     *
     * @param mayHaveLostRecords whether the logs give a reason why the broker must not remain an eligible leader
     * @throws IOException if the broker cannot join. The message is a single line with the reason and a remedy
     */
    ClusterImage register(boolean mayHaveLostRecords) throws IOException;

    /** Returns whether the registration says that the broker has lost no records, so that it remains eligible (KIP-966). */
    boolean claimsAllRecords();

    /** Returns the deletions and moves that this node's metadata log still contains. Called after the registration. */
    default LogRemoval.Reasons recordedRemovals() {
        return (topicId, partition) -> null;
    }

    /**
     * Returns the operations that change the metadata.
     *
     * @param published returns the last image that the broker has applied
     */
    Controller controller(Supplier<ClusterImage> published);

    /**
     * Passes the current image and later ones to the listener, on one thread that may block. Images may be skipped. If the
     * listener throws, it is called again after a delay. Unchanged topics keep their {@code TopicImage} object.
     */
    void subscribe(MetadataListener listener);

    /**
     * Asks the controller to unfence the broker. Completes when the listener has applied an image that says so.
     *
     * @param precondition must complete before the request is sent
     */
    CompletableFuture<Void> unfence(CompletableFuture<Void> precondition);

    /**
     * Sends a client's request to the active controller in an envelope (KIP-590). Retries while the controller changes,
     * and fails with a {@code TimeoutException} if there is none.
     *
     * @param request the header and body of the request, without the length prefix
     * @param caller the client that the controller authorizes; null for a request of this broker, which needs no envelope
     * @return the header and body of the response
     */
    CompletableFuture<ByteBuffer> forward(ByteBuffer request, @Nullable Caller caller);

    /**
     * Asks the controller to move all leaderships to other brokers. Completes when that is done, or after a limited time.
     * Further calls return the same future.
     */
    CompletableFuture<Void> controlledShutdown();

    /** Stops passing images to the listener, and waits for a call that is in progress. */
    void unsubscribe();

    /** Records that all logs are on the disk, so that the broker remains an eligible leader at its next start (KIP-966). */
    void markCleanShutdown() throws IOException;

    /** Sets whether a running broker asks the controller to fence it. Does not block. */
    void setFenced(boolean isFenced);

    /** Returns whether a heartbeat within the session timeout has confirmed that the broker is not fenced. */
    boolean hasSession();

    /** Returns whether this node is the active controller. */
    boolean isActiveController();

    /** Returns the metrics of this node's copy of the metadata log. */
    MetricSource quorumMetrics();

    /** Completes with the reason if the node can no longer take part in the cluster. The broker must be closed then. */
    CompletableFuture<String> failure();

    @Override
    void close();
}
