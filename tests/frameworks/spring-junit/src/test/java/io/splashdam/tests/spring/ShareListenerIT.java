package io.splashdam.tests.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.junit.BootstrapServers;
import io.splashdam.junit.SplashdamTest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ShareKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultShareConsumerFactory;

/** Runs the share container of spring-kafka with three consumers on one partition. */
@SplashdamTest(topics = "jobs", partitions = 1)
@Timeout(60)
class ShareListenerIT {
    private static final int JOBS = 200;

    @BootstrapServers
    static String bootstrap;

    @Test
    void eachJobReachesTheListenerOnce() throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap);
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            var earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(earliest)))
                    .all()
                    .get();
            for (int job = 0; job < JOBS; job++) {
                producer.send(new ProducerRecord<>("jobs", "job " + job)).get();
            }
        }

        try (var context = new AnnotationConfigApplicationContext(Config.class)) {
            Worker worker = context.getBean(Worker.class);

            assertThat(worker.remaining.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(worker.received).hasSize(JOBS).allMatch(job -> job.endsWith(" x1"));
        }
    }

    @Configuration
    @EnableKafka
    static class Config {
        @Bean
        ShareKafkaListenerContainerFactory<String, String> shareFactory() {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers",
                    bootstrap,
                    "key.deserializer",
                    StringDeserializer.class,
                    "value.deserializer",
                    StringDeserializer.class,
                    "max.poll.records",
                    10);
            return new ShareKafkaListenerContainerFactory<>(new DefaultShareConsumerFactory<>(settings));
        }

        @Bean
        Worker worker() {
            return new Worker();
        }
    }

    static class Worker {
        final Set<String> received = ConcurrentHashMap.newKeySet();
        final CountDownLatch remaining = new CountDownLatch(JOBS);

        @KafkaListener(topics = "jobs", groupId = "workers", containerFactory = "shareFactory", concurrency = "3")
        void process(ConsumerRecord<String, String> record) {
            received.add(record.value() + " x" + record.deliveryCount().orElseThrow());
            remaining.countDown();
        }
    }
}
