package org.example.dropin.dsl;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;

/**
 * Joins a stream with a table whose records arrive later, and stops at a record for which the joiner fails. Then it
 * prints the settings of its changelog.
 */
public final class SettingsOnACluster {
    private SettingsOnACluster() {}

    /** Writes all records to the first partition. */
    public static final class FirstPartition implements Partitioner {
        @Override
        public int partition(
                String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
            return 0;
        }

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    public static void main(String[] arguments) throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders");
        orders.leftJoin(builder.<String, String>table("prices"), (order, price) -> {
                    if (order.equals("bad")) {
                        throw new IllegalArgumentException("bad order");
                    }
                    return order + " for " + price;
                })
                .to("out");
        orders.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count(Materialized.as("windows"));
        builder.stream("signals").to("started");
        Properties settings = Runs.settings(
                "bootstrap.servers",
                arguments[0],
                "auto.offset.reset",
                "latest",
                "consumer.auto.offset.reset",
                "earliest",
                "producer.partitioner.class",
                FirstPartition.class,
                "max.task.idle.ms",
                600_000,
                "errors.dead.letter.queue.topic.name",
                "dead",
                "windowstore.changelog.additional.retention.ms",
                7_000,
                "topic.retention.ms",
                5);
        CountDownLatch failed = new CountDownLatch(1);
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings);
                Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            streams.setStateListener((state, before) -> {
                if (state == KafkaStreams.State.ERROR) {
                    failed.countDown();
                }
            });
            streams.start();
            failed.await();
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "app-windows-changelog");
            Config config = admin.describeConfigs(List.of(topic)).all().get().get(topic);
            System.out.println("changelog: " + config.get("retention.ms").value() + " "
                    + config.get("cleanup.policy").value());
        }
    }
}
