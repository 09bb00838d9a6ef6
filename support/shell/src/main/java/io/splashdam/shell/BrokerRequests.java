package io.splashdam.shell;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Sends requests that Kafka's public clients do not offer to chosen brokers, one at a time. It uses the network layer of these
 * clients, so the same settings for TLS and SASL apply. Owned by the command's thread.
 */
public final class BrokerRequests implements AutoCloseable {
    private static final String CLIENT_ID = "splashdam-tools";

    private final Metrics metrics = new Metrics();
    private final Selector selector;
    private final int timeoutMs;
    private int correlationId;

    /** Creates a client that connects on demand. The timeout applies to each connection attempt and each response. */
    public BrokerRequests(ConnectOptions connect, int timeoutMs) {
        this.timeoutMs = timeoutMs;
        var logContext = new LogContext();
        var channels = ClientUtils.createChannelBuilder(
                new AdminClientConfig(connect.clientConfig(Map.of())), Time.SYSTEM, logContext);
        selector = new Selector(Selector.NO_IDLE_TIMEOUT_MS, metrics, Time.SYSTEM, CLIENT_ID, channels, logContext);
    }

    /**
     * Blocks until the broker has responded.
     *
     * @throws IOException if the connection fails or times out. The next request opens a new one
     */
    public AbstractResponse send(Node broker, AbstractRequest request) throws IOException {
        String id = broker.host() + ":" + broker.port();
        var header = new RequestHeader(request.apiKey(), request.version(), CLIENT_ID, ++correlationId);
        try {
            if (selector.channel(id) == null) {
                selector.connect(
                        id,
                        new InetSocketAddress(broker.host(), broker.port()),
                        Selector.USE_DEFAULT_BUFFER_SIZE,
                        Selector.USE_DEFAULT_BUFFER_SIZE);
                pollUntil(id, () -> selector.isChannelReady(id));
            }
            selector.send(new NetworkSend(id, request.toSend(header)));
            pollUntil(id, () -> !selector.completedReceives().isEmpty());
            NetworkReceive response = selector.completedReceives().iterator().next();
            return AbstractResponse.parseResponse(response.payload(), header);
        } catch (IOException e) {
            selector.close(id);
            throw e;
        }
    }

    private void pollUntil(String id, BooleanSupplier isDone) throws IOException {
        var timer = Time.SYSTEM.timer(timeoutMs);
        do {
            if (timer.isExpired()) {
                throw new IOException(id + " did not respond within " + timeoutMs + " ms");
            }
            selector.poll(timer.remainingMs());
            timer.update();
            if (selector.disconnected().containsKey(id)) {
                throw new IOException(id + " has refused or closed the connection");
            }
        } while (!isDone.getAsBoolean());
    }

    @Override
    public void close() {
        selector.close();
        metrics.close();
    }
}
