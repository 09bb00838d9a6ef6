package org.example.audit;

import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import org.apache.kafka.common.serialization.Serdes;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Turns the service into another version, which has an application with two more stages. */
public final class AuditStage implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof PipelineBuilder pipeline) {
            pipeline.application(
                    "audit",
                    builder -> builder.stream("payments", Consumed.with(Serdes.String(), Serdes.ByteArray()))
                            .groupBy((card, payment) -> "all", Grouped.with(Serdes.String(), Serdes.ByteArray()))
                            .count(Materialized.as("payments")));
        }
        return bean;
    }
}
