package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a process with an embedded broker while it counts words. Afterwards, every word must be counted once. */
class KilledAppTest {
    @TempDir
    Path temp;

    @Test
    void everyWordIsCountedOnceAfterTwoKills() throws Exception {
        killAndCount(2, 1, 1);
    }

    /** The second and third thread are workers. Repeat with {@code -Dkill.seed=N}. */
    @ParameterizedTest(name = "{0} threads")
    @ValueSource(ints = {1, 3})
    @Tag("soak")
    void everyWordIsCountedOnceAfterManyKills(int threads) throws Exception {
        killAndCount(Soak.size(60, 3), threads, Long.getLong("kill.seed", System.nanoTime()));
    }

    private void killAndCount(int rounds, int threads, long seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < rounds; round++) {
            Process child = start(threads, random.nextLong());
            try {
                boolean isRunning = child.inputReader(StandardCharsets.UTF_8).readLine() != null;
                assertThat(isRunning)
                        .as("round %d, seed %d: the child started", round, seed)
                        .isTrue();
                boolean hasEnded = child.waitFor(200 + random.nextInt(1500), TimeUnit.MILLISECONDS);
                assertThat(hasEnded)
                        .as("round %d, seed %d: the child ended by itself", round, seed)
                        .isFalse();
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        check("seed " + seed);
    }

    private Process start(int threads, long seed) throws IOException {
        return new ProcessBuilder(JavaCommand.of(Child.class, temp, seed, threads))
                .redirectError(new File(temp.toFile(), "child.err"))
                .start();
    }

    private void check(String run) {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                KafkaStreams app = new KafkaStreams(WordCountAppIT.wordCount(), config(temp), Embedded.on(splashdam))) {
            Map<String, Long> expected = new Lines(Broker.of(splashdam).client()).words("lines");
            assertThat(expected).as(run).isNotEmpty();
            app.start();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> app.state() == State.RUNNING || app.state().hasCompletedShutdown());
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> assertThat(WordCountAppIT.table(app)).as(run).isEqualTo(expected));
            assertThat(new Lines(Broker.of(splashdam).client()).readCounts("counted"))
                    .as(run)
                    .isEqualTo(expected);
        }
    }

    private static StreamsConfig config(Path temp) {
        return StreamsConfig.of("word-count")
                .with("state.dir", temp.resolve("state"))
                .with("commit.interval.ms", 20)
                .with("state.flush.interval.ms", 300);
    }

    /** The process that is killed: writes lines and counts their words until then. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            Path temp = Path.of(args[0]);
            Random random = new Random(Long.parseLong(args[1]));
            Splashdam splashdam = Splashdam.open(temp.resolve("data"));
            splashdam.client().createTopicIfAbsent("lines", 3, Map.of());
            splashdam.client().createTopicIfAbsent("counted", 2, Map.of());
            StreamsConfig config = config(temp).with("num.stream.threads", Integer.parseInt(args[2]));
            KafkaStreams app = new KafkaStreams(WordCountAppIT.wordCount(), config, Embedded.on(splashdam));
            app.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(3);
                }
            });
            app.start();
            Lines lines = new Lines(Broker.of(splashdam).client());
            // Even on a slow machine, there is input before the kill.
            lines.write(0, "first");
            System.out.println("started");
            while (true) {
                String[] batch = new String[20];
                for (int i = 0; i < batch.length; i++) {
                    batch[i] = "w" + random.nextInt(500) + " w" + random.nextInt(5000) + " w" + random.nextInt(10);
                }
                lines.write(random.nextInt(3), batch);
            }
        }
    }
}
