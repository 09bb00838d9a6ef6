package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.example.dropin.OrdersApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.kafka.support.serializer.JsonSerde;

/**
 * Runs a Spring Boot application with {@code @EnableKafkaStreams}, Spring's JSON serde as the default, and
 * Micrometer.
 */
@SuppressWarnings("removal")
class SpringBootIT {
    @TempDir
    Path temp;

    @Tag("soak")
    @Test
    void runsWithOnlyTheJarExchanged() throws Exception {
        run(Library.SPLASHDAM);
    }

    @Tag("soak")
    @Test
    void hasTheSameOutputWithKafkaStreams() throws Exception {
        run(Library.APACHE);
    }

    private void run(Library library) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            Topics topics = new Topics(splashdam.listen(0));
            // The broker creates the output topic automatically.
            topics.create(List.of("orders"));
            topics.write(List.of(order(1, 5), order(2, 7)));
            String settings = "--spring.kafka.streams.properties.";

            try (Program program = new Program(
                    library.classPath(),
                    temp.resolve("program"),
                    OrdersApplication.class.getName(),
                    "--spring.application.name=orders",
                    "--spring.kafka.bootstrap-servers=" + topics.bootstrap(),
                    settings + "statestore.cache.max.bytes=0",
                    settings + "default.key.serde=" + Serdes.StringSerde.class.getName(),
                    settings + "default.value.serde=" + JsonSerde.class.getName(),
                    settings + "spring.json.trusted.packages=org.example.dropin")) {
                assertThat(program.awaitEnd()).as(program.output()).isZero();
                assertThat(program.output())
                        .contains("store: Total[amount=12]", "supplied producers: true", "meters: true");
                String type = " __TypeId__=" + OrdersApplication.Total.class.getName();
                assertThat(topics.read("totals", 2, program))
                        .containsExactly("ada {\"amount\":5} 1" + type, "ada {\"amount\":12} 2" + type);
            }
        }
    }

    private static ProducerRecord<String, String> order(long timestampMs, int amount) {
        var record = new ProducerRecord<>(
                "orders", 0, timestampMs, "id", "{\"customer\":\"ada\",\"amount\":" + amount + "}");
        record.headers()
                .add("__TypeId__", OrdersApplication.Order.class.getName().getBytes(StandardCharsets.UTF_8));
        return record;
    }
}
