package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.pipeline.MovingShop;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An embedded pipeline with files, a producer, tables and an HTTP sink moves to three nodes, and the command is killed at random times.
 * Its targets must equal those of a pipeline that has stayed, also after a recalculation.
 */
class MoveToClusterIT extends ClusterFixture {
    /** About the lines with which the command reports its changes. */
    private static final int STEPS = 27;

    private final Random random = new Random(SEED);

    @ParameterizedTest
    @EnumSource(Product.class)
    void aPipelineContinuesExactly(Product product) throws Exception {
        cluster.add(
                        3,
                        product,
                        NodeProcess.Roles.BOTH,
                        "offsets.topic.num.partitions=4",
                        "transaction.state.log.num.partitions=4",
                        "auto.create.topics.enable=false",
                        // These defaults would change or delete the old records at once.
                        "log.message.timestamp.before.max.ms=86400000",
                        "log.retention.ms=3600000",
                        "log.retention.check.interval.ms=1000")
                .start();
        try (var moving = new MovingShop(directory.resolve("moving"), SEED);
                var staying = new MovingShop(directory.resolve("staying"), SEED)) {
            runNights(2, moving, staying);
            moving.runNightWithLostResponse();
            staying.runNight();
            String move = "move --execute --replication-factor 3 --to " + cluster.bootstrap();

            // A later kill may come after the end of the command.
            assertThat(kill(moving.arguments(move), 1 + random.nextInt(STEPS / 2), 0))
                    .as("the move was killed before its end")
                    .isTrue();
            for (int round = 1; round < ROUNDS; round++) {
                kill(moving.arguments(move), 1 + random.nextInt(STEPS), random.nextInt(300));
            }
            System.out.println(moving.execute(move, 0));

            assertThat(cluster.partitions("orders")).allMatch(each -> each.replicaIds.size() == 3);
            assertThat(moving.execute("run", 5)).contains("has moved from this log");
            moving.use(cluster.bootstrap());
            runNights(2, moving, staying);
            assertThat(moving.results()).isEqualTo(staying.results());
            int repeated = moving.repeatedRequests();
            moving.execute("recalculate --all --set topic.message.timestamp.before.max.ms=" + Long.MAX_VALUE, 0);
            staying.execute("recalculate --all", 0);
            assertThat(moving.results()).isEqualTo(staying.results());
            assertThat(moving.repeatedRequests()).isEqualTo(repeated);
        }
    }

    private static void runNights(int count, MovingShop moving, MovingShop staying) throws Exception {
        for (int night = 0; night < count; night++) {
            moving.runNight();
            staying.runNight();
        }
    }

    /** Kills the command after some lines of its progress. It must not fail by itself. Returns false if it had ended. */
    private static boolean kill(List<String> arguments, int steps, int delayMs) throws Exception {
        Process process = new ProcessBuilder(SumPrograms.command(MovingShop.class, arguments.toArray()))
                .redirectErrorStream(true)
                .start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            int stepsLeft = steps;
            for (String line = output.readLine(); line != null && stepsLeft > 0; ) {
                lines.add(line);
                stepsLeft -= line.matches("(creating|writing|setting) .*") ? 1 : 0;
                line = stepsLeft > 0 ? output.readLine() : null;
            }
            boolean hasEnded = process.waitFor(stepsLeft > 0 ? 60_000 : delayMs, TimeUnit.MILLISECONDS);
            if (hasEnded) {
                assertThat(process.exitValue()).as("%s", lines).isZero();
            }
            System.out.println("killed after: " + lines.getLast());
            return !hasEnded;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
