package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;

/**
 * Lets three share consumers work through a topic, in both acquire modes. Each record is released or renewed now and
 * then, and must be accepted exactly once. Returns the version of the client, which {@link ClientLoader} may replace.
 */
public final class ClientScenarioWithShareGroups implements Function<String, String> {
    private static final String TOPIC = "jobs";
    private static final String GROUP = "workers";
    private static final int RECORDS = 6_000;

    private final Queue<Integer> accepted = new ConcurrentLinkedQueue<>();
    private final Set<Integer> renewed = ConcurrentHashMap.newKeySet();

    @Override
    public String apply(String bootstrap) {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            fill(bootstrap);
            List<Future<?>> workers = new ArrayList<>();
            for (String mode : List.of("batch_optimized", "record_limit", "record_limit")) {
                workers.add(threads.submit(() -> work(bootstrap, mode)));
            }
            for (Future<?> worker : workers) {
                worker.get(60, TimeUnit.SECONDS);
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            threads.shutdownNow();
        }
        assertThat(accepted).hasSize(RECORDS).doesNotHaveDuplicates();
        assertThat(renewed).hasSize(RECORDS / 1_000);
        return version();
    }

    private static void fill(String bootstrap) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap);
        try (Admin admin = Admin.create(config);
                var producer = new KafkaProducer<>(config, new IntegerSerializer(), new IntegerSerializer())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 2, (short) 1))).all().get();
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), List.of(earliest)))
                    .all()
                    .get();
            for (int job = 0; job < RECORDS; job++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, job, job));
            }
        }
    }

    private void work(String bootstrap, String acquireMode) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                GROUP,
                "share.acknowledgement.mode",
                "explicit",
                "share.acquire.mode",
                acquireMode,
                "max.poll.records",
                100,
                "fetch.max.wait.ms",
                50);
        try (var worker = new KafkaShareConsumer<>(config, new IntegerDeserializer(), new IntegerDeserializer())) {
            worker.subscribe(List.of(TOPIC));
            while (accepted.size() < RECORDS) {
                ConsumerRecords<Integer, Integer> records = worker.poll(Duration.ofMillis(50));
                assertThat(acquireMode.equals("batch_optimized") || records.count() <= 100)
                        .isTrue();
                for (ConsumerRecord<Integer, Integer> record : records) {
                    worker.acknowledge(
                            record,
                            process(record.value(), record.deliveryCount().orElseThrow()));
                }
                assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
            }
        }
    }

    private AcknowledgeType process(int job, int deliveryCount) {
        if (job % 10 == 0 && deliveryCount == 1) {
            return AcknowledgeType.RELEASE;
        }
        if (job % 1_000 == 1 && renewed.add(job)) {
            return AcknowledgeType.RENEW;
        }
        accepted.add(job);
        return AcknowledgeType.ACCEPT;
    }

    private static String version() {
        Properties properties = new Properties();
        try (InputStream in = Admin.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties.getProperty("version");
    }
}
