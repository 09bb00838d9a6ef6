package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code groups}, {@code configs} and {@code dump-log} with a share group. */
@Timeout(60)
class ShareGroupsCommandIT {
    @TempDir
    Path data;

    private TestBroker broker;

    @BeforeEach
    void createGroupWithFiveJobs() {
        Splashdam splashdam = Splashdam.open(data);
        broker = new TestBroker(splashdam, splashdam.listen(0));
        ok("topics --create --topic jobs --partitions 1");
        broker.withInput("0\n1\n2\n3\n4\n", "produce --topic jobs");
        ok("groups --reset-offsets --type share --group workers --topic jobs --to-earliest --execute");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void groupIsDescribedWithMembersLagAndExhaustedRecords() throws Exception {
        ok("configs --alter --group workers --add-config share.delivery.count.limit=2");
        ok("groups --reset-offsets --group readers --topic jobs --to-earliest --execute");
        try (var worker = worker()) {
            // Five first deliveries, and the second one of the job that always fails.
            for (int deliveries = 0; deliveries < 6; worker.commitSync()) {
                for (var job : worker.poll(Duration.ofMillis(100))) {
                    worker.acknowledge(job, job.offset() == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                    deliveries++;
                }
            }

            assertThat(ok("groups --describe --all-groups"))
                    .containsPattern("readers +jobs +0 +0 +5 +5")
                    .containsPattern(
                            "START-OFFSET +LOG-END-OFFSET +LAG +EXHAUSTED +#MEMBERS\\s+workers +jobs +0 +5 +5 +0 +1 +1");
            assertThat(ok("groups --describe --group workers --members")).contains("clerk", "jobs-0");
            assertThat(ok("groups --describe --group workers --state")).contains("Stable");
            assertThat(ok("groups --list --type share")).contains("workers").doesNotContain("readers");
            assertThat(broker.run("groups --reset-offsets --group workers --all-topics --to-latest --execute")
                            .exitCode())
                    .isEqualTo(5);
        }
    }

    @Test
    void offsetsAreResetAndDeleted() throws Exception {
        ok("groups --reset-offsets --group workers --all-topics --shift-by 2 --execute");
        JsonNode row = broker.json("groups --describe --group workers").at("/offsets/0");
        assertThat(row.get("current_offset").asLong()).isEqualTo(2);
        assertThat(row.get("lag").asLong()).isEqualTo(3);
        assertThat(row.at("/share/members").asInt(-1)).isZero();

        ok("groups --delete-offsets --group workers --topic jobs");
        assertThat(broker.json("groups --describe --group workers").get("offsets"))
                .isEmpty();

        ok("groups --delete --group workers");
        assertThat(ok("groups --list")).isEmpty();
    }

    @Test
    void recordsOfBothTopicsAreDecoded() {
        assertThat(CommandRun.of("dump-log", "--records", data.toString()).out())
                .contains("kind=share group partition state group=workers", "jobs:[0]")
                .contains("kind=snapshot group=workers", "start_offset=0")
                .doesNotContain("unknown_key");
    }

    private KafkaShareConsumer<String, String> worker() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrap(),
                "group.id",
                "workers",
                "client.id",
                "clerk",
                "share.acknowledgement.mode",
                "explicit",
                "fetch.max.wait.ms",
                50);
        var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of("jobs"));
        return worker;
    }

    private String ok(String commandLine) {
        CommandRun run = broker.run(commandLine);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }
}
