package io.splashdam.kraft;

import static io.splashdam.kraft.RackCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.ErrorCode;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Consumers read from the replica in their rack (KIP-392), and tools read from any replica. */
@Timeout(180)
class FollowerReadsIT {
    private static RackCluster cluster;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start(@TempDir Path root) {
        cluster = new RackCluster(root);
        producer = cluster.producer(Map.of("linger.ms", 0));
    }

    @AfterAll
    static void stop() {
        producer.close();
        cluster.close();
    }

    @Test
    void followerWithAConsumerLearnsTheHighWatermarkAtOnce() throws Exception {
        cluster.create("prompt", 1, 1, 3);
        try (var consumer = cluster.consumer("prompt", "r3")) {
            SOON.until(() -> consumer.poll(Duration.ZERO).isEmpty()
                    && cluster.metric(3, "kafka_network_requestmetrics_totaltimems_count{request=\"FetchConsumer") > 0);
            for (String value : List.of("a", "b", "c")) {
                write("prompt", value);
                expect(consumer, value);
            }
        }
        assertThat(bytesOut(1, "prompt")).isZero();
        assertThat(bytesOut(3, "prompt")).isPositive();
    }

    @Test
    void followerHidesOpenAndAbortedTransactions() throws Exception {
        cluster.create("txn", 1, 1, 2);
        try (var writer = cluster.producer(Map.of("transactional.id", "t"));
                var consumer = cluster.consumer("txn", "r2")) {
            writer.initTransactions();
            write("txn", "before");
            writer.beginTransaction();
            writer.send(new ProducerRecord<>("txn", "aborted")).get();
            SOON.until(() -> cluster.replicas(2, "txn").get(0).highWatermark() == 2);
            expect(consumer, "before");
            writer.abortTransaction();
            writer.beginTransaction();
            writer.send(new ProducerRecord<>("txn", "committed")).get();
            writer.commitTransaction();
            expect(consumer, "committed");
        }
        assertThat(bytesOut(1, "txn")).isZero();
    }

    @Test
    void replicasServeOrRedirectByRackAndReplicaId() throws Exception {
        cluster.create("raw", 1, 1, 2);
        write("raw", "a");

        SOON.until(() -> fetch(2, "raw", -2, "", 0).records().sizeInBytes() > 0);
        assertThat(latestOffset(2, "raw", -2)).isEqualTo(1);
        assertThat(latestOffset(2, "raw", -1)).isEqualTo(-1);
        assertThat(fetch(2, "raw", -1, "", 0).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(fetch(1, "raw", -1, "r2", 0).preferredReadReplica()).isEqualTo(2);
        assertThat(fetch(1, "raw", -1, "r3", 0).records().sizeInBytes()).isPositive();
        assertThat(fetch(2, "raw", -1, "r2", 9).preferredReadReplica()).isEqualTo(1);
        assertThat(fetch(1, "raw", -1, "r2", 9).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }

    @Tag("soak")
    @Test
    void javaConsumerSurvivesChangesOfItsReplica() throws Exception {
        cluster.create("java", 1, 1, 2);
        try (var consumer = cluster.consumer("java", "r2")) {
            disturb("java", value -> expect(consumer, value));
            consumer.seek(new TopicPartition("java", 0), 99);
            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(20)))
                    .isInstanceOf(OffsetOutOfRangeException.class);
        }
    }

    @Tag("soak")
    @Test
    void kcatSurvivesChangesOfItsReplica(@TempDir Path directory) throws Exception {
        cluster.create("kcat", 1, 1, 2);
        Path output = directory.resolve("out");
        Process kcat =
                start("kcat -C -u -E -t kcat -o beginning -X client.rack=r2 -b " + cluster.nodes.address(1), output);
        List<String> expected = new ArrayList<>();
        try {
            disturb("kcat", value -> {
                expected.add(value);
                SOON.untilAsserted(() -> assertThat(Files.readAllLines(output)).isEqualTo(expected));
            });
        } finally {
            kcat.destroyForcibly();
        }
    }

    private static Process start(String command, Path output) {
        try {
            return new ProcessBuilder(command.split(" "))
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException notInstalled) {
            return Assumptions.abort(notInstalled.getMessage());
        }
    }

    /** Takes the replica of broker 2 through all its states. The reader must get each record once. */
    private static void disturb(String topic, Consumer<String> reader) throws Exception {
        readUntilServedByFollower(topic, reader);
        cluster.reassign(topic, 1);
        SOON.until(() -> cluster.replicas(2, topic).isEmpty());
        reader.accept(write(topic, "moved away"));
        cluster.reassign(topic, 1, 2);
        readUntilServedByFollower(topic, reader);

        cluster.throttle("follower", "0");
        cluster.nodes.stop(2);
        write(topic, "out of sync");
        cluster.start(2);
        reader.accept("out of sync");
        assertThat(fetch(2, topic, -1, "r2", 0).preferredReadReplica()).isEqualTo(1);
        cluster.throttle("follower", null);
        readUntilServedByFollower(topic, reader);

        for (int leader : List.of(2, 1)) {
            cluster.reassign(topic, leader, 3 - leader);
            cluster.admin
                    .electLeaders(ElectionType.PREFERRED, Set.of(new TopicPartition(topic, 0)))
                    .all()
                    .get();
            reader.accept(write(topic, "led by " + leader));
        }
        readUntilServedByFollower(topic, reader);
    }

    private static void readUntilServedByFollower(String topic, Consumer<String> reader) {
        double before = bytesOut(2, topic);
        SOON.until(() -> {
            reader.accept(write(topic, "next"));
            return bytesOut(2, topic) > before;
        });
    }

    private static String write(String topic, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, value)).get();
        return value;
    }

    private static void expect(KafkaConsumer<String, String> consumer, String value) {
        assertThat(SOON.until(() -> consumer.poll(Duration.ofMillis(100)), records -> !records.isEmpty()))
                .extracting(ConsumerRecord::value)
                .containsExactly(value);
    }

    private static double bytesOut(int id, String topic) {
        return cluster.metric(id, "kafka_server_brokertopicmetrics_bytesout_total{topic=\"" + topic);
    }

    private static FetchResponseData.PartitionData fetch(int id, String topic, int replicaId, String rack, long offset)
            throws IOException {
        var partition =
                new FetchRequestData.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1_000);
        var request = new FetchRequestData().setReplicaId(replicaId).setRackId(rack);
        request.topics().add(new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(partition)));
        return ((FetchResponseData) ask(id, request, 12))
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    private static long latestOffset(int id, String topic, int replicaId) throws IOException {
        var partition = new ListOffsetsRequestData.ListOffsetsPartition().setTimestamp(-1);
        var request = new ListOffsetsRequestData().setReplicaId(replicaId);
        request.topics()
                .add(new ListOffsetsRequestData.ListOffsetsTopic()
                        .setName(topic)
                        .setPartitions(List.of(partition)));
        return ((ListOffsetsResponseData) ask(id, request, 7))
                .topics()
                .get(0)
                .partitions()
                .get(0)
                .offset();
    }

    private static ApiMessage ask(int id, ApiMessage request, int version) throws IOException {
        var address =
                cluster.nodes.broker(id).config().network().listeners().get(0).bind();
        try (var socket = new Socket(address.host(), address.port())) {
            return Requests.exchange(socket, request, version);
        }
    }
}
