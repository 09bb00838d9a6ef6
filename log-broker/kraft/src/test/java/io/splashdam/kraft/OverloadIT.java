package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.partition.Partition;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends a leader more than it or its follower can take. */
@Timeout(120)
class OverloadIT {
    private static final int MAX_REQUEST_BYTES = 10 << 20;
    private static LocalCluster cluster;

    @BeforeAll
    static void start(@TempDir Path root) {
        String bytes = String.valueOf(MAX_REQUEST_BYTES);
        cluster =
                new LocalCluster(root, 1, Map.of("socket.request.max.bytes", bytes, "queued.max.request.bytes", bytes));
        cluster.start(1, 2);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Partition create(String name) throws Exception {
        return create(name, 1, Map.of());
    }

    private static Partition create(String name, int leaderId, Map<String, String> settings) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(leaderId, 3 - leaderId)))
                            .configs(settings)))
                    .all()
                    .get();
        }
        return await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> {
                            TopicImage topic = cluster.broker(leaderId).image().topic(name);
                            return topic == null
                                    ? null
                                    : cluster.broker(leaderId).partitions().leader(topic.id(), 0);
                        },
                        leader -> leader != null);
    }

    @Test
    void aRequestAboveTheShareOfItsClientIsAnsweredWhileFetchesWait() throws Exception {
        create("large");
        try (Socket socket = Requests.connect(cluster.address(1))) {
            assertThat(Requests.produce(socket, "large", MAX_REQUEST_BYTES / 100 * 95))
                    .isEqualTo(Errors.MESSAGE_TOO_LARGE);
        }
    }

    @Test
    void aTransactionThatWaitsForItsCoordinatorDoesNotStopOtherProducers() throws Exception {
        // The large record widens the window of its leader, which the other tests must not have.
        Partition leader = create("mixed", 2, Map.of("max.message.bytes", "" + MAX_REQUEST_BYTES));
        var released = new CompletableFuture<Void>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrap(), "transactional.id", "slow", "max.request.size", 4 << 20);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
                Socket other = Requests.connect(cluster.address(2))) {
            producer.initTransactions();
            producer.beginTransaction();
            var coordinators =
                    List.of(cluster.broker(1).transactions(), cluster.broker(2).transactions());
            Future<RecordMetadata> large;
            try {
                coordinators.forEach(each -> each.afterQueuedRequests(released::join));
                large = producer.send(new ProducerRecord<>("mixed", new byte[3 << 20]));
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> coordinators.stream().anyMatch(each -> each.pendingBytes() > 0));

                assertThat(Requests.produce(other, "mixed", 1)).isEqualTo(Errors.NONE);
                assertThat(leader.endOffset()).isOne();
            } finally {
                released.complete(null);
            }
            producer.commitTransaction();
            assertThat(large.get().offset()).isOne();
        }
    }

    @Test
    void aProducerThatIsRefusedWhileTheFollowerStandsStillStoresEachRecordOnceAndInOrder() throws Exception {
        Partition leader = create("burst");
        var released = new CompletableFuture<Void>();
        cluster.broker(2).ring().run(nowMs -> released.join());
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrap(),
                "request.timeout.ms", 4_500,
                "retry.backoff.max.ms", 100);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<RecordMetadata>> results = new ArrayList<>();
            try {
                for (int i = 0; i < 20; i++) {
                    results.add(producer.send(new ProducerRecord<>("burst", new byte[600_000])));
                }
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> producer.metrics().entrySet().stream()
                                .anyMatch(each -> each.getKey().name().equals("record-retry-total")
                                        && (double) each.getValue().metricValue() > 0));
                assertThat(leader.endOffset()).isLessThanOrEqualTo(2);
            } finally {
                released.complete(null);
            }
            for (int i = 0; i < results.size(); i++) {
                assertThat(results.get(i).get().offset()).isEqualTo(i);
            }
        }
    }
}
