package io.splashdam.junit;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the example of docs/start/library.md. */
class OrdersIT {
    @RegisterExtension // alternatives: onDisk(), .topic("wide", 8), .schemas(), .set("message.max.bytes", "4096")
    static final SplashdamExtension splashdam = SplashdamExtension.inMemory().topics("orders", "payments");

    @Test
    void ordersSurviveARestart() throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", splashdam.bootstrap()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "one")).get();
            splashdam.restart(); // also kill(), stop() and start()
            producer.send(new ProducerRecord<>("orders", "two")).get();
        }
    }
}
