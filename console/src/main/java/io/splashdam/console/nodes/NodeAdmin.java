package io.splashdam.console.nodes;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.replicas.LayoutReader;
import io.splashdam.console.report.AdminReports;
import java.time.Duration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;

/** Connects Kafka's admin client as this node, so callers must check the permissions of their user. Thread-safe. */
final class NodeAdmin extends LayoutReader implements AutoCloseable {

    NodeAdmin(LocalClient client) {
        super(connect(client));
    }

    private static Admin connect(LocalClient client) {
        if (!client.cluster().isCluster()) {
            throw Refusal.conflict("A single node cannot move replicas.");
        }
        return AdminReports.connect(client);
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
