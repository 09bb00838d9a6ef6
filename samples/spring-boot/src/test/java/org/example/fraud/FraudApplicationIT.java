package org.example.fraud;

import static io.splashdam.schemas.serde.SchemaSerdes.avro;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.spring.test.PipelineTest;
import io.splashdam.streams.embedded.TopicWriter;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.example.fraud.FraudApplication.Card;
import org.example.fraud.FraudApplication.Payment;
import org.example.fraud.FraudApplication.Spent;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@PipelineTest(topics = {"cards", "payments"})
class FraudApplicationIT {
    @Test
    void findsWhoHasSpentTooMuchAbroad(
            @Autowired Splashdam broker, @Autowired Pipeline pipeline, @Autowired JdbcClient database)
            throws InterruptedException {
        try (var cards = TopicWriter.of(broker, "cards", Serdes.String(), avro(Card.class));
                var payments = TopicWriter.of(broker, "payments", Serdes.String(), avro(Payment.class))) {
            cards.write("4711", new Card("ada", "NO")).join();
            payments.write("4711", new Payment(60_000, "BR")).join();
            payments.write("4711", new Payment(90_000, "NO")).join();
            payments.write("4711", new Payment(50_000, "JP")).join();
        }
        assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();

        assertThat(database.sql("SELECT * FROM suspects").query(Spent.class).list())
                .containsExactly(new Spent("ada", 110_000));
    }
}
