package io.splashdam.console.schemas;

import io.splashdam.broker.Broker;
import io.splashdam.broker.SchemaRegistryFactory;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.console.http.Refusal;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.SchemaReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.ServiceLoader;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Connects to the registry with all permissions. The lock guards the first use, and is not held during requests. */
public final class Schemas implements AutoCloseable {
    private final @Nullable Broker broker;
    private final Map<String, String> given;
    private @Nullable SchemaReader reader;
    private SchemaRegistryFactory.@Nullable Server replica;

    public Schemas(Broker broker) {
        this.broker = broker;
        given = broker.config().consoleRegistry();
    }

    /** Uses the registry that the settings of a pipeline name, if any. */
    public Schemas(Map<String, Object> clientSettings) {
        broker = null;
        given = new HashMap<>();
        if (clientSettings.containsKey("schema.registry.url")) {
            clientSettings.forEach((key, value) -> given.put(key, value.toString()));
        }
    }

    /** Returns true if there is a registry, which may be away. */
    public boolean exists() {
        return !given.isEmpty() || (broker != null && hasRegistry(broker));
    }

    private static boolean hasRegistry(Broker broker) {
        return broker.schemaRegistry() != null
                || (broker.image().isCluster() && broker.image().topic(ClusterImage.SCHEMAS_TOPIC) != null);
    }

    /** Sends a GET request. Returns a missing node for what the registry does not know. */
    public JsonNode find(String path) {
        try {
            return reader().client().find("GET", path, null);
        } catch (KafkaException e) {
            throw Refusal.unavailable(e.getMessage() + ".");
        }
    }

    synchronized SchemaReader reader() {
        if (!exists()) {
            throw Refusal.notFound(
                    "There is no schema registry; start the broker with --schemas HOST:PORT, or set console.schema.registry.url.");
        }
        try {
            if (reader == null) {
                reader = SchemaReader.withoutRetries(given.isEmpty() && broker != null ? ofCluster(broker) : given);
            }
            return reader;
        } catch (NoClassDefFoundError | NoSuchElementException | IOException e) {
            throw Refusal.notFound("Schemas require io.splashdam:splashdam-registry on this node (" + e + ").");
        }
    }

    /**
     * Any node can replay the schemas (docs/internals/design/schemas.md), so one without a registry opens one on a
     * loopback port.
     */
    private Map<String, String> ofCluster(Broker broker) throws IOException {
        SchemaRegistryFactory.Server server = broker.schemaRegistry();
        if (server == null) {
            var factory = ServiceLoader.load(SchemaRegistryFactory.class).findFirst();
            server = replica = factory.orElseThrow().open(broker, new Endpoint("HTTP", "127.0.0.1", 0));
        }
        String url = replica != null ? replica.url() : String.valueOf(broker.schemaRegistryUrl());
        return Map.of(RegistryClient.URL, url, "bearer.auth.token", server.token());
    }

    @Override
    public synchronized void close() {
        if (replica != null) {
            replica.close();
        }
    }
}
