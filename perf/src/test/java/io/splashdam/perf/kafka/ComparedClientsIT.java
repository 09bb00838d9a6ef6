package io.splashdam.perf.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.measure.Meter;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks that clients and topics are what the results say about them. */
class ComparedClientsIT {
    @Test
    void aGivenFileCanConnectButCannotChangeProducersOrConsumers() {
        var given = Map.of(
                "acks",
                "0",
                "transactional.id",
                "payments",
                "group.id",
                "billing",
                "sasl.mechanism",
                "PLAIN",
                "plugin.region",
                "north");

        var settings = ConnectionSettings.of(ConnectOptions.to("b:1", given));

        assertThat(settings.ignored()).containsExactly("acks", "group.id", "transactional.id");
        assertThat(settings.kept()).containsOnlyKeys("bootstrap.servers", "sasl.mechanism", "plugin.region");
    }

    @Test
    void aTopicThatIsFlushedAfterEachMessageCountsAsForced() throws Exception {
        try (var broker = Splashdam.inMemory();
                var admin = new TopicAdmin(ConnectOptions.to(broker.listen(0), Map.of()))) {
            KafkaTopic flushed = admin.create("flushed", 1, 1, Map.of("durability", "os", "flush.messages", "1"));
            KafkaTopic cached = admin.create("cached", 1, 1, Map.of("durability", "os"));

            assertThat(flushed.durability()).isEqualTo("fsync");
            assertThat(cached.durability()).isEqualTo("os");
        }
    }

    @Test
    void aRunHasNoFetchOfThePreviousOneAheadOfIt() throws Exception {
        var plan = new LoadPlan(100, Long.MAX_VALUE, 0, 10);
        var settings = new ProducerSettings("all", "none", 16_384, 0);
        try (var broker = Splashdam.inMemory();
                var admin = new TopicAdmin(ConnectOptions.to(broker.listen(0), Map.of("fetch.max.wait.ms", "20")))) {
            KafkaTopic topic = admin.create("read", 1, 1, Map.of());
            try (var filling = new KafkaProduceLoad(topic, settings, 10, new SplittableRandom(1));
                    var load = new KafkaConsumeLoad(topic, 1_000, 0)) {
                filling.run(plan, new Meter());
                load.run(plan, new Meter());
                assertThat(load.requests()).isPositive();

                load.prepare();

                assertThat(load.requests()).isZero();
                var second = new Meter();
                load.run(plan, second);
                assertThat(second.records()).isEqualTo(100);
            }
        }
    }
}
