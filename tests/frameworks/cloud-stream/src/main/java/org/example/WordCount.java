package org.example;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.cloud.stream.binder.kafka.streams.InteractiveQueryService;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Counts three words, prints what Spring knows about the application, and ends. */
@SpringBootApplication
public class WordCount {
    private static final CountDownLatch COUNTED = new CountDownLatch(3);

    @Bean
    public Function<KStream<String, String>, KStream<String, String>> count() {
        return lines -> lines.flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .peek((word, count) -> COUNTED.countDown())
                .mapValues(count -> count.toString());
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (ConfigurableApplicationContext context = SpringApplication.run(WordCount.class, arguments)) {
            COUNTED.await();
            InteractiveQueryService queries = context.getBean(InteractiveQueryService.class);
            var counts = queries.getQueryableStore("counts", QueryableStoreTypes.keyValueStore());
            System.out.println("store: " + counts.get("a"));
            System.out.println("host: " + queries.getHostInfo("counts", "a", new StringSerializer()).host());
            print(context.getBean(HealthContributorRegistry.class).getContributor("binders"));
            MeterRegistry meters = context.getBean(MeterRegistry.class);
            System.out.println("meters: " + !meters.find("kafka.stream.alive.stream.threads").meters().isEmpty());
        }
    }

    private static void print(HealthContributor contributor) {
        if (contributor instanceof HealthIndicator indicator) {
            System.out.println("health: " + indicator.health());
        } else {
            ((CompositeHealthContributor) contributor).forEach(entry -> print(entry.contributor()));
        }
    }
}
