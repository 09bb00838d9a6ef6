package io.splashdam.console.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.schemas.client.RegistryClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class SchemasOfAnotherNodeIT {
    @Test
    void aNodeWithoutARegistryShowsTheSchemasOfItsCluster(@TempDir Path directory) throws Exception {
        try (SecuredCluster cluster = SecuredCluster.start(directory);
                var producer = cluster.producer(Map.of())) {
            Splashdam first = cluster.node(1);
            String token = Broker.of(first).schemaRegistry().token();
            new RegistryClient(
                            Map.of(RegistryClient.URL, first.schemaRegistryUrl(), "bearer.auth.token", token),
                            away -> true)
                    .send("POST", "/subjects/names-value/versions", Map.of("schema", "\"string\""));
            producer.send(new ProducerRecord<>("names", 0, null, "\0\0\0\0\1\6ada"))
                    .get();
            Api root = cluster.api(2, "root");

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(root.get("topics/names/message?offset=0")
                                    .json()
                                    .at("/message/value/text")
                                    .asString())
                            .isEqualTo("\"ada\""));
            assertThat(root.get("schemas").json().findValuesAsString("name")).containsExactly("names-value");
            assertThat(cluster.api(2, "ann").get("schemas").json().get("rows")).isEmpty();
        }
    }
}
