package io.splashdam.spring;

import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import org.apache.kafka.common.serialization.Serdes;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaTemplate;

/** Counts the orders of each customer, and keeps the last one in the application's database. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class ShopApplication {
    /** @param context what the MDC had while the order was processed */
    record Order(String customer, String context) {}

    /** The template is a parameter, because a pipeline's functions may use one. */
    @Bean
    PipelineBuilder shop(
            Database database,
            KafkaTemplate<?, ?> template,
            @Value("${shop.next-version:false}") boolean isNextVersion,
            @Value("${shop.api-token:none}") String token) {
        PipelineBuilder shop = Pipeline.builder("shop");
        if (isNextVersion) {
            shop.sink("audit", "orders", _ -> (records, offsets) -> {}).whileServing(_ -> {
                throw new IllegalStateException("the next version has taken over");
            });
        }
        return shop.topic("orders", 1)
                .application("sums", builder -> {
                    builder.withTypes(ShopApplication.class);
                    var orders = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                            .mapValues(item -> check(item, token));
                    orders.groupByKey().count(Materialized.as("counts"));
                    orders.mapValues((customer, item) -> new Order(
                                    customer, MDC.get("splashdam.application") + " " + MDC.get("splashdam.task")))
                            .to("last");
                })
                .sink(
                        "last",
                        JdbcSink.into(database, "last_orders")
                                .upserting("customer")
                                .creatingTable(),
                        Order.class);
    }

    private static String check(String item, String token) {
        if (item.equals("poison")) {
            throw new IllegalArgumentException("the catalog at /items?key=" + token + " has no such item");
        }
        return item;
    }
}
