package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.state.QueryableStoreTypes;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommittedQueryIT {
    private final CompletableFuture<Boolean> response = new CompletableFuture<>();

    @Test
    void anApplicationHasCaughtUpWhenItsStoresHaveTheCommit(@TempDir Path temp) throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as("rows"));
        try (Rig rig = new Rig(temp);
                KafkaStreams app = new KafkaStreams(
                        builder.build(),
                        rig.settings(
                                "bootstrap.servers",
                                rig.bootstrap(),
                                "default.interactive.query.isolation.level",
                                "READ_COMMITTED"),
                        new SlowResponses())) {
            rig.lines.writeByKey("in", "k", "v");
            app.start();
            Rig.eventually(() -> assertThat(response.getNumberOfDependents()).isPositive());
            boolean isEarly = app.awaitCaughtUp(Duration.ofMillis(200));
            Object earlyValue = app.store("rows").get("k");
            String earlyRows = rowsOverHttp(app);
            response.complete(true);

            assertThat(isEarly).isFalse();
            assertThat(earlyValue).isNull();
            assertThat(earlyRows).doesNotContain("\"v\"");

            Rig.catchUp(app);
            assertThat(app.store(StoreQueryParameters.fromNameAndType("rows", QueryableStoreTypes.keyValueStore()))
                            .get("k"))
                    .isEqualTo("v");
            assertThat(app.store("rows").get("k")).isEqualTo("v");
            assertThat(rowsOverHttp(app)).contains("\"v\"");
        }
    }

    @Test
    void aClosedRangeDoesNotContinueWithTheNextPartition(@TempDir Path temp) throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as("rows"));
        try (Rig rig = new Rig(temp);
                KafkaStreams app =
                        new KafkaStreams(builder.build(), rig.settings("bootstrap.servers", rig.bootstrap()))) {
            rig.lines.writeByKey("in", "k", "v");
            app.start();
            Rig.catchUp(app);
            var all = app.store("rows").all();

            all.close();

            assertThat(all.hasNext()).isFalse();
        }
    }

    private static String rowsOverHttp(KafkaStreams app) throws IOException {
        try (StateServer server = StateServer.start(app, "127.0.0.1:0");
                var body = URI.create("http://127.0.0.1:" + server.address().getPort() + "/stores/rows")
                        .toURL()
                        .openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The application learns of a commit only after {@link #response}. */
    private final class SlowResponses extends DefaultKafkaClientSupplier {
        @Override
        public KafkaProducer<byte[], byte[]> getProducer(Map<String, Object> config) {
            return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public void commitTransaction() {
                    super.commitTransaction();
                    response.join();
                }
            };
        }
    }
}
