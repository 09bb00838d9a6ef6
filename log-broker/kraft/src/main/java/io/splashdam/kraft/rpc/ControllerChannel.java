package io.splashdam.kraft.rpc;

import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.server.login.ClientSecurity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the active controller, one at a time. Those of one user stay in order. The users and the broker
 * itself take turns, so that none can delay the others. A thread of its own owns the connection and completes the
 * futures. They fail with a {@link TimeoutException} if no active controller has answered; the request may have taken
 * effect nevertheless.
 */
public final class ControllerChannel implements Supervised, AutoCloseable {
    private static final int MAX_REQUESTS_PER_USER = 10_000;

    /** The interval at which a waiting request looks for a new controller, and the delay after a failure. */
    private static final long RETRY_MS = 20;

    private static final long IDLE_POLL_MS = 60_000;

    private final FairQueue<Call> queue = new FairQueue<>(MAX_REQUESTS_PER_USER);
    private final Supplier<Optional<Node>> activeController;
    private final int timeoutMs;
    private final NetworkClient client;
    private final Progress progress = new Progress();
    private final Thread thread;
    private volatile boolean isClosed;

    private record Call(
            AbstractRequest.Builder<?> request,
            boolean isRetried,
            long deadlineMs,
            CompletableFuture<ApiMessage> response) {}

    /**
     * Starts the thread.
     *
     * @param timeoutMs the time after which a request fails, including its time in the queue
     */
    public ControllerChannel(
            String name, Supplier<Optional<Node>> activeController, int timeoutMs, ClientSecurity security) {
        this.activeController = activeController;
        this.timeoutMs = timeoutMs;
        client = NetworkClients.create(name, timeoutMs, security);
        thread = progress.newThread(name, true, this::run);
        thread.start();
    }

    /** Sends a request, and repeats it if the controller changes or the connection is lost. */
    public CompletableFuture<ApiMessage> send(AbstractRequest.Builder<?> request) {
        return sendFor(Owner.NONE, request);
    }

    CompletableFuture<ApiMessage> sendFor(Owner user, AbstractRequest.Builder<?> request) {
        return enqueue(user, request, true);
    }

    /** Sends a request at most once. An error in the response therefore means that the request had no effect. */
    public CompletableFuture<ApiMessage> sendOnce(AbstractRequest.Builder<?> request) {
        return enqueue(Owner.NONE, request, false);
    }

    private CompletableFuture<ApiMessage> enqueue(Owner user, AbstractRequest.Builder<?> request, boolean isRetried) {
        var call = new Call(request, isRetried, Time.SYSTEM.hiResClockMs() + timeoutMs, new CompletableFuture<>());
        if (!queue.offer(user, call) || isClosed) {
            fail(call);
        } else {
            client.wakeup();
        }
        return call.response();
    }

    private void run() {
        while (!isClosed) {
            Call call = queue.poll();
            if (call == null) {
                Progress.idle();
                client.poll(IDLE_POLL_MS, Time.SYSTEM.milliseconds());
                continue;
            }
            Progress.advance();
            try {
                complete(call);
            } catch (RuntimeException e) {
                call.response().completeExceptionally(e);
            }
        }
        for (Call call = queue.poll(); call != null; call = queue.poll()) {
            fail(call);
        }
        client.close();
    }

    private void complete(Call call) {
        boolean maySend = true;
        while (maySend && isPending(call)) {
            Node controller = activeController.get().orElse(null);
            if (controller != null && client.ready(controller, Time.SYSTEM.milliseconds())) {
                AbstractResponse response = exchange(call, controller);
                if (response != null && !response.errorCounts().containsKey(Errors.NOT_CONTROLLER)) {
                    call.response().complete(response.data());
                    return;
                }
                maySend = call.isRetried();
            }
            poll();
        }
        fail(call);
    }

    /** Returns the response, or null if there is none. Stops waiting as soon as another controller has been elected. */
    private @Nullable AbstractResponse exchange(Call call, Node controller) {
        long nowMs = Time.SYSTEM.milliseconds();
        ClientRequest request = client.newClientRequest(controller.idString(), call.request(), nowMs, true);
        client.send(request, nowMs);
        while (isPending(call) && activeController.get().orElse(controller).equals(controller)) {
            for (ClientResponse response : poll()) {
                if (response.requestHeader().correlationId() == request.correlationId()) {
                    if (response.versionMismatch() != null) {
                        throw response.versionMismatch();
                    }
                    return response.responseBody();
                }
            }
        }
        client.disconnect(controller.idString());
        return null;
    }

    private boolean isPending(Call call) {
        return !isClosed && Time.SYSTEM.hiResClockMs() < call.deadlineMs();
    }

    private List<ClientResponse> poll() {
        Progress.advance();
        return client.poll(RETRY_MS, Time.SYSTEM.milliseconds());
    }

    private static void fail(Call call) {
        call.response()
                .completeExceptionally(new TimeoutException(
                        "No active controller has answered. Check that a majority of the controllers is running."));
    }

    @Override
    public List<Progress> threads() {
        return List.of(progress);
    }

    /** Fails all pending requests and ends the thread. */
    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        client.wakeup();
        thread.join();
    }
}
