package io.splashdam.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.TopicWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores a share group from both kinds of backup. Its state topic is pruned all the time. */
@Timeout(120)
class ShareGroupBackupIT {
    private static final Map<String, String> SETTINGS = Map.of(
            "share.coordinator.state.topic.prune.interval.ms", "1",
            "share.coordinator.cold.partition.snapshot.interval.ms", "1");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"--data", "--bootstrap"})
    void onlyTheWorkAfterTheBackupIsDeliveredAgain(String option) {
        Path backup = directory.resolve("backup");
        Path data = directory.resolve("data");
        try (Splashdam source = Splashdam.open(data, SETTINGS)) {
            String bootstrap = source.listen(0);
            source.client().createTopic("jobs", 1, Map.of());
            write(source, "accepted", "released", "rejected", "accepted too");
            succeed("configs -b " + bootstrap
                    + " --alter --group workers --add-config share.auto.offset.reset=earliest");
            try (KafkaShareConsumer<String, String> worker = worker(bootstrap)) {
                assertThat(work(worker, 4, ShareGroupBackupIT::outcomeOf)).hasSize(4);

                succeed("backup " + option + " " + (option.equals("--data") ? data : bootstrap) + " " + backup);

                assertThat(work(worker, 1, job -> AcknowledgeType.ACCEPT)).containsExactly("released 2");
            }
        }
        succeed("restore --data " + directory.resolve("restored") + " " + backup);

        try (Splashdam restored = Splashdam.open(directory.resolve("restored"));
                KafkaShareConsumer<String, String> worker = worker(restored.listen(0))) {
            write(restored, "new");
            assertThat(work(worker, 2, job -> AcknowledgeType.ACCEPT)).containsExactly("released 2", "new 1");
        }
    }

    private static AcknowledgeType outcomeOf(String job) {
        return switch (job) {
            case "released" -> AcknowledgeType.RELEASE;
            case "rejected" -> AcknowledgeType.REJECT;
            default -> AcknowledgeType.ACCEPT;
        };
    }

    /** Acknowledges at least this number of jobs, and returns them with their delivery counts. */
    private static List<String> work(
            KafkaShareConsumer<String, String> worker, int count, Function<String, AcknowledgeType> outcome) {
        List<String> jobs = new ArrayList<>();
        await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> {
            for (ConsumerRecord<String, String> record : worker.poll(Duration.ofMillis(100))) {
                jobs.add(record.value() + " " + record.deliveryCount().orElseThrow());
                worker.acknowledge(record, outcome.apply(record.value()));
            }
            assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
            return jobs.size() >= count;
        });
        return jobs;
    }

    private static KafkaShareConsumer<String, String> worker(String bootstrap) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                50);
        var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("jobs"));
        return worker;
    }

    private static void write(Splashdam node, String... jobs) {
        try (var writer = TopicWriter.of(node, "jobs", Serdes.String(), Serdes.String())) {
            for (String job : jobs) {
                writer.write("key", job).join();
            }
        }
    }

    private static void succeed(String line) {
        CommandRun run = CommandRun.of(line.split(" "));
        assertThat(run.exitCode()).as("%s: %s", line, run).isZero();
    }
}
