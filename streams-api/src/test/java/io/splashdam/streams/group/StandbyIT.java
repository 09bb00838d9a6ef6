package io.splashdam.streams.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the owner of active tasks. The instance with their standbys must take over and replay only the latest records.
 */
class StandbyIT {
    private static final int TASKS = 2 * Shared.PARTITIONS;

    @TempDir
    Path temp;

    @Test
    @Tag("soak")
    void aStandbyTakesOverWithOnlyTheTailToReplay() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            String bootstrap = splashdam.listen(0);
            KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());
            Shared.createTopics(cluster);
            cluster.close();
            Instance first = new Instance(temp.resolve("first"), bootstrap, 1);
            Instance second = new Instance(temp.resolve("second"), bootstrap, 1);
            first.start();
            second.start();
            try (Outcome outcome = new Outcome(bootstrap)) {
                int saidBefore;
                try (Feeder feeder = new Feeder(bootstrap, 500, 7)) {
                    await().atMost(Duration.ofSeconds(90))
                            .until(() -> first.onDisk().size() == TASKS
                                    && second.onDisk().size() == TASKS);
                    saidBefore = second.said().size();
                    first.kill();
                    await().atMost(Duration.ofSeconds(90))
                            .until(() -> after(second, saidBefore, "state").contains("state RUNNING"));
                }
                new Progress("standby", outcome, List.of(first, second)).awaitAll();
                outcome.check("standby");
                List<String> replayed = after(second, saidBefore, "restore");
                assertThat(replayed).as("at most tails").allMatch(line -> line.split(" ", 6)[5].isEmpty());
            } finally {
                first.kill();
                second.kill();
            }
        }
    }

    private static List<String> after(Instance instance, int saidBefore, String beginning) {
        List<String> said = instance.said();
        return said.subList(saidBefore, said.size()).stream()
                .filter(line -> line.startsWith(beginning))
                .toList();
    }
}
