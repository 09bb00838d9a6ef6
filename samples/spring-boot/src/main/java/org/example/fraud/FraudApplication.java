package org.example.fraud;

import static io.splashdam.schemas.serde.SchemaSerdes.avro;
import static org.apache.kafka.common.serialization.Serdes.String;

import io.splashdam.connect.jdbc.*;
import io.splashdam.pipeline.*;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.*;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Keeps a table of the customers who have spent too much abroad. */
@SpringBootApplication
public class FraudApplication {
    record Payment(long cents, String country) {}

    record Card(String owner, String country) {}

    record Spent(String customer, long cents) {}

    public static void main(String[] args) {
        SpringApplication.run(FraudApplication.class, args);
    }

    @Bean
    PipelineBuilder fraud(Database database, @Value("${fraud.limit-cents}") long limitCents) {
        var suspects = JdbcSink.into(database, "suspects").upserting("customer");
        return Pipeline.builder("fraud")
                .application("abroad", FraudApplication::abroad)
                .application("totals", FraudApplication::totals)
                .application("suspects", builder -> suspects(builder, limitCents))
                .sink("fraud-suspects", suspects.creatingTable(), Spent.class);
    }

    static void abroad(StreamsBuilder builder) {
        var cards = builder.table("cards", Consumed.with(String(), avro(Card.class)), Materialized.as("cards"));
        builder.stream("payments", Consumed.with(String(), avro(Payment.class)))
                .join(cards, (pay, card) -> pay.country.equals(card.country) ? null : new Spent(card.owner, pay.cents))
                .filter((card, spent) -> spent != null)
                .to("fraud-abroad", Produced.with(String(), avro(Spent.class)));
    }

    static void totals(StreamsBuilder builder) {
        builder.stream("fraud-abroad", Consumed.with(String(), avro(Spent.class)))
                .groupBy((card, spent) -> spent.customer(), Grouped.with(String(), avro(Spent.class)))
                .reduce((sum, next) -> new Spent(sum.customer(), sum.cents() + next.cents()), Materialized.as("totals"))
                .toStream()
                .to("fraud-totals", Produced.with(String(), avro(Spent.class)));
    }

    static void suspects(StreamsBuilder builder, long limitCents) {
        builder.stream("fraud-totals", Consumed.with(String(), avro(Spent.class)))
                .filter((customer, total) -> total.cents() > limitCents)
                .to("fraud-suspects", Produced.with(String(), avro(Spent.class)));
    }
}
