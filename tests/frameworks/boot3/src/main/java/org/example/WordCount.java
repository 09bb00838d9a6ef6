package org.example;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.kafka.KafkaStreamsMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.streams.KafkaStreamsInteractiveQueryService;
import org.springframework.kafka.support.KafkaStreamBrancher;

/** Counts three words, prints what Spring knows about the application, and ends. */
@SpringBootApplication
@EnableKafkaStreams
public class WordCount {
    private static final CountDownLatch COUNTED = new CountDownLatch(3);

    @Bean
    public KStream<String, String> lines(StreamsBuilder builder) {
        return new KafkaStreamBrancher<String, String>()
                .branch((key, line) -> line.isEmpty(), empty -> {})
                .defaultBranch(WordCount::count)
                .onTopOf(builder.stream("lines"));
    }

    private static void count(KStream<String, String> lines) {
        lines.flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count(Materialized.as("counts"))
                .toStream()
                .peek((word, count) -> COUNTED.countDown())
                .mapValues(count -> count.toString())
                .to("counts");
    }

    public static void main(String[] arguments) throws InterruptedException {
        try (ConfigurableApplicationContext context = SpringApplication.run(WordCount.class, arguments)) {
            COUNTED.await();
            StreamsBuilderFactoryBean factory = context.getBean(StreamsBuilderFactoryBean.class);
            var queries = new KafkaStreamsInteractiveQueryService(factory);
            var counts = queries.retrieveQueryableStore("counts", QueryableStoreTypes.keyValueStore());
            System.out.println("store: " + counts.get("a"));
            try (KafkaStreamsMetrics metrics = new KafkaStreamsMetrics(factory.getKafkaStreams())) {
                MeterRegistry meters = new SimpleMeterRegistry();
                metrics.bindTo(meters);
                System.out.println("meters of stores: " + (meters.find("kafka.stream.state.put.rate").meter() != null));
            }
        }
    }
}
