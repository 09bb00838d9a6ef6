package io.splashdam.console.nodes;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.replicas.LayoutReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;

/** Connects Kafka's admin client as this node, so callers must check the permissions of their user. Thread-safe. */
final class NodeAdmin extends LayoutReader implements AutoCloseable {
    private static final int TIMEOUT_MS = 5_000;

    NodeAdmin(LocalClient client) {
        super(Admin.create(settings(client)));
    }

    private static Map<String, Object> settings(LocalClient client) {
        if (!client.cluster().isCluster()) {
            throw Refusal.conflict("A single node cannot move replicas.");
        }
        Map<String, Object> settings = new HashMap<>(client.clientSettings());
        settings.put("bootstrap.servers", client.bootstrapServers());
        settings.put("request.timeout.ms", TIMEOUT_MS / 2);
        settings.put("default.api.timeout.ms", TIMEOUT_MS);
        return settings;
    }

    /** Throws a {@link Refusal} if the request fails. */
    @Override
    public <T> T await(KafkaFuture<T> future, String operation) {
        return Waiting.resultOf(future.toCompletionStage(), "The request for " + operation);
    }

    @Override
    public void close() {
        admin().close(Duration.ZERO);
    }
}
