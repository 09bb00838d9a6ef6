package io.splashdam.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the example of docs/start/library.md. */
class OrdersTest {
    @RegisterExtension // alternatives: onDisk(), .topic("wide", 8), .schemas(), .set("message.max.bytes", "4096")
    static final SplashdamExtension splashdam = SplashdamExtension.inMemory().topics("orders", "payments");

    @Test
    @Timeout(60)
    void ordersSurviveARestart() throws Exception {
        Map<String, Object> config =
                Map.of("bootstrap.servers", splashdam.bootstrap(), "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).get();
            splashdam.restart(); // also kill(), stop() and start()
            producer.send(new ProducerRecord<>("orders", "two")).get();
        }
        List<String> orders = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            while (!orders.contains("two")) {
                consumer.poll(Duration.ofMillis(100)).forEach(order -> orders.add(order.value()));
            }
        }
        assertEquals(List.of("one", "two"), orders);
    }
}
