package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flink's Kafka sink uses a new transactional id for each subtask and checkpoint. A single node with the default heap is
 * killed, and later the job fails and recovers from its checkpoint.
 *
 * <p>The option is {@code -Dflink.ids}.
 */
@Tag("soak")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class FlinkSinkIT {
    private static final int IDS = Integer.getInteger("flink.ids", Soak.size(50_000, 2_000));
    private static final int SUBTASKS = 20;

    private static final String JARS =
            "../frameworks/flink/target/application.jar" + File.pathSeparator + "../frameworks/flink/target/lib/*";
    private static final TopicPartition OUTPUT = new TopicPartition("numbers", 0);

    @TempDir
    Path directory;

    @Test
    void writesExactlyOnceThroughAKillAndARecovery() throws Exception {
        try (var cluster = new ProcessCluster(directory).add(1, Product.SPLASHDAM, Roles.BOTH)) {
            NodeProcess node = cluster.node(1);
            node.runAt(
                    "127.0.0.1",
                    command -> command.stream()
                            .filter(word -> !word.startsWith("--quorum"))
                            .toList());
            cluster.start();
            cluster.create(new NewTopic(OUTPUT.topic(), 1, (short) 1));
            Process job = startJob(cluster);
            try (var consumer = new KafkaConsumer<>(
                    cluster.clientConfig(Map.of(
                            "isolation.level",
                            "read_committed",
                            "auto.offset.reset",
                            "earliest",
                            "fetch.min.bytes",
                            100_000)),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                consumer.assign(List.of(OUTPUT));
                List<Integer> numbers = new ArrayList<>();
                Runnable poll = () -> consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> numbers.add(Integer.valueOf(record.value())));

                while (numbers.size() < IDS * 6 / 10 && job.isAlive()) {
                    poll.run();
                }
                node.kill().join();
                cluster.start();
                assertThat(job.waitFor()).as(Files.readString(jobLog())).isZero();
                long endOffset = cluster.admin()
                        .listOffsets(Map.of(OUTPUT, OffsetSpec.latest()))
                        .partitionResult(OUTPUT)
                        .get()
                        .offset();
                while (consumer.position(OUTPUT) < endOffset) {
                    poll.run();
                }

                assertThat(numbers.stream().sorted().toList())
                        .isEqualTo(IntStream.range(0, IDS).boxed().toList());
                assertThat(Files.readString(jobLog())).contains("failing on purpose");
                assertThat(node.log()).doesNotContain("limit.reached");
                int kept = cluster.admin().listTransactions().all().get().size();
                long expired = node.log()
                        .lines()
                        .filter(line -> line.contains("transactional.id.expired"))
                        .count();
                System.out.printf("%d transactional ids, of which %d have expired%n", kept + expired, expired);
                assertThat(kept + expired).isGreaterThanOrEqualTo(IDS);
            } finally {
                job.destroyForcibly().onExit().join();
            }
        }
    }

    private Process startJob(ProcessCluster cluster) throws Exception {
        List<String> command = Product.java("1g", JARS);
        command.addAll(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-Djava.io.tmpdir=" + directory));
        command.addAll(List.of("org.example.Numbers", cluster.bootstrap(), OUTPUT.topic(), "" + IDS, "" + SUBTASKS));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(jobLog().toFile())
                .start();
    }

    private Path jobLog() {
        return directory.resolve("job.log");
    }
}
