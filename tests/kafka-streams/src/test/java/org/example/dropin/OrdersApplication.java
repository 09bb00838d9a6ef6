package org.example.dropin;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.kafka.KafkaStreamsMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.config.StreamsBuilderFactoryBeanConfigurer;
import org.springframework.kafka.streams.KafkaStreamsMicrometerListener;
import org.springframework.kafka.support.serializer.JsonSerde;

/** A Spring Boot application that sums orders by customer. It ends when it has seen two sums. */
// Most applications use the serde for Jackson 2, which Spring has deprecated.
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableKafkaStreams
@SuppressWarnings("removal")
public class OrdersApplication {
    private final CountDownLatch sums = new CountDownLatch(2);
    private final AtomicInteger suppliedProducers = new AtomicInteger();
    private final MeterRegistry meters = new SimpleMeterRegistry();

    /** The values of the input. Only a header tells the default serde their type. */
    public record Order(String customer, int amount) {}

    /** The values of the output. */
    public record Total(int amount) {}

    @Bean
    KStream<String, Total> totals(StreamsBuilder builder) {
        KStream<String, Total> totals = builder.<String, Order>stream("orders")
                .groupBy((id, order) -> order.customer())
                .aggregate(
                        () -> new Total(0),
                        (customer, order, total) -> new Total(total.amount() + order.amount()),
                        Materialized.<String, Total, KeyValueStore<Bytes, byte[]>>as("totals")
                                .withValueSerde(new JsonSerde<>(Total.class)))
                .toStream();
        totals.to("totals", Produced.valueSerde(new JsonSerde<>(Total.class)));
        totals.foreach((customer, total) -> sums.countDown());
        return totals;
    }

    @Bean
    StreamsBuilderFactoryBeanConfigurer configurer() {
        return factory -> {
            factory.addListener(new KafkaStreamsMicrometerListener(meters));
            factory.setClientSupplier(new DefaultKafkaClientSupplier() {
                @Override
                public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
                    suppliedProducers.incrementAndGet();
                    return super.getProducer(config);
                }
            });
        };
    }

    /** Runs the application, and prints what it has found. */
    public static void main(String[] arguments) throws InterruptedException {
        try (ConfigurableApplicationContext context = SpringApplication.run(OrdersApplication.class, arguments)) {
            OrdersApplication application = context.getBean(OrdersApplication.class);
            application.sums.await();
            KafkaStreams streams =
                    context.getBean(StreamsBuilderFactoryBean.class).getKafkaStreams();
            await().atMost(Duration.ofMinutes(1)).until(() -> streams.state() == KafkaStreams.State.RUNNING);
            ReadOnlyKeyValueStore<String, Total> totals =
                    streams.store(StoreQueryParameters.fromNameAndType("totals", QueryableStoreTypes.keyValueStore()));
            System.out.println("store: " + totals.get("ada"));
            System.out.println("supplied producers: " + (application.suppliedProducers.get() > 0));
            try (KafkaStreamsMetrics metrics = new KafkaStreamsMetrics(streams)) {
                MeterRegistry now = new SimpleMeterRegistry();
                metrics.bindTo(now);
                System.out.println("meters: "
                        + !now.find("kafka.consumer.fetch.manager.records.consumed.total")
                                .meters()
                                .isEmpty());
            }
        }
    }
}
