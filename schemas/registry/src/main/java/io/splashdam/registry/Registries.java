package io.splashdam.registry;

import io.splashdam.broker.Broker;
import io.splashdam.broker.SchemaRegistryFactory;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.ConsolePort;
import io.splashdam.broker.console.HttpQuotas;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** Provides the schema registry to brokers. */
public final class Registries implements SchemaRegistryFactory {
    /** With its last attempt, a request stays below the ten seconds after which some clients give up. */
    private static final long LOG_TIMEOUT_MS = 6_000;

    private static final long LOG_BACKOFF_MS = 20;

    @Override
    public Server open(Broker broker, Endpoint address) throws IOException {
        var catalog = new Catalog(broker.budgets().schemas());
        var replica =
                new Replica(new TopicLog(broker.client()), catalog, broker.clock(), LOG_TIMEOUT_MS, LOG_BACKOFF_MS);
        HttpGuard guard = HttpGuard.of(broker.config()).withHosts(List.of(address.host()));
        String token = UUID.randomUUID().toString();
        var port = new Port(
                broker, guard, new HttpQuotas(broker.quotas(), "splashdam-schemas"), new Routes(replica), token);
        var server = ConsolePort.serve(ConsolePort.address(address), ConsoleConfig.OF_APPLICATIONS, port);
        if (broker.image().topic(ClusterImage.SCHEMAS_TOPIC) != null) {
            var loader = new Thread(() -> load(replica), "splashdam-schemas-load");
            loader.setDaemon(true);
            loader.start();
        }
        return new Running(server, replica, token);
    }

    /** Reads the log while the broker completes its start, so that the first request need not wait for that. */
    private static void load(Replica replica) {
        try {
            var _ = replica.read(Catalog::revision);
        } catch (Refusal e) {
            // Each request tries again, and reports the reason.
        }
    }

    private record Running(ConsoleFactory.Server server, Replica replica, String token) implements Server {
        @Override
        public String host() {
            return server.host();
        }

        @Override
        public int port() {
            return server.port();
        }

        @Override
        public void close() {
            replica.close();
            server.close();
        }
    }
}
