package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.state.QueryableStoreTypes;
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
            response.complete(true);
            assertThat(isEarly).isFalse();

            Rig.catchUp(app);
            assertThat(app.store(StoreQueryParameters.fromNameAndType("rows", QueryableStoreTypes.keyValueStore()))
                            .get("k"))
                    .isEqualTo("v");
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
