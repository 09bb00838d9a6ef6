package org.example.fraud;

import static io.splashdam.schemas.serde.SchemaSerdes.avro;

import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import org.apache.kafka.common.serialization.Serdes;
import org.example.fraud.FraudApplication.Card;
import org.example.fraud.FraudApplication.Payment;
import org.example.fraud.FraudApplication.Spent;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;

/** Turns the service into a version with a further stage, which each counted payment passes. That stage has a bug unless it is corrected. */
record OtherVersion(BeanFactory beans, Environment environment) implements BeanPostProcessor {
    static final String CORRECTED = "fraud.corrected";

    /** The bug is that this amount fails. */
    static final long LARGE_CENTS = 5_000_000_000L;

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof PipelineBuilder)) {
            return bean;
        }
        // A captured value changes the hash of the code. A choice between two lambdas of one class does not.
        boolean isCorrected = environment.containsProperty(CORRECTED);
        var suspects = JdbcSink.into(beans.getBean(Database.class), "suspects").upserting("customer");
        return Pipeline.builder("fraud")
                .application("abroad", builder -> abroad(builder, isCorrected))
                .application("totals", FraudApplication::totals)
                .application("suspects", builder -> FraudApplication.suspects(builder, 0))
                .sink("fraud-suspects", suspects.creatingTable(), Spent.class);
    }

    private static void abroad(StreamsBuilder builder, boolean isCorrected) {
        var cards = builder.table("cards", Consumed.with(Serdes.String(), avro(Card.class)), Materialized.as("cards"));
        builder.stream("payments", Consumed.with(Serdes.String(), avro(Payment.class)))
                .join(
                        cards,
                        (pay, card) ->
                                pay.country().equals(card.country()) ? null : new Spent(card.owner(), pay.cents()))
                .filter((_, spent) -> spent != null)
                .selectKey((_, spent) -> spent.customer())
                .repartition(
                        Repartitioned.with(Serdes.String(), avro(Spent.class)).withName("customers"))
                .mapValues(spent -> isCorrected ? spent : new Spent(spent.customer(), Math.toIntExact(spent.cents())))
                .to("fraud-abroad", Produced.with(Serdes.String(), avro(Spent.class)));
    }
}
