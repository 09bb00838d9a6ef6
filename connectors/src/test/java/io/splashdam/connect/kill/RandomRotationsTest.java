package io.splashdam.connect.kill;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.InterceptedFileSystem;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes and rotates a log between any two system calls of the source, and restarts the source from its last commit.
 * Each line must arrive once and in order. {@code -Drotations.seed=N} repeats a run, except for the inodes that the file
 * system chooses; {@code -Drotations.runs=N} sets their number.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege.")
class RandomRotationsTest {
    private static final int RUNS = Integer.getInteger("rotations.runs", Soak.size(120, 4));
    private static final int MAX_ROTATIONS = 60;
    private static final Long SEED = Long.getLong("rotations.seed");

    @TempDir
    Path directory;

    @Test
    @Tag("scaled")
    void eachLineComesOnceAndInOrder() throws IOException {
        long first = SEED == null ? 1 : SEED;
        for (long seed = first; seed < first + (SEED == null ? RUNS : 1); seed++) {
            for (RotatingLog.Scheme scheme : RotatingLog.Scheme.values()) {
                Path own = directory.resolve(scheme + "-" + seed);
                new Run(own, scheme, seed).follow();
                try (Stream<Path> files = Files.walk(own)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
        }
    }

    private static final class Run {
        private final String name;
        private final Random random;
        private final RotatingLog log;
        private final LogFiles tail;
        private final int callsPerChange;
        private Map<String, String> committed = Map.of();
        private CollectingOutput out = new CollectingOutput();
        private boolean isWriting;
        private long lines;
        private long nowMs = 1_000_000;
        private long writtenMs = 1_700_000_000_000L;

        Run(Path directory, RotatingLog.Scheme scheme, long seed) throws IOException {
            this.name = scheme + ", -Drotations.seed=" + seed;
            // Consecutive seeds would begin with the same choices.
            this.random = new Random(new SplittableRandom(seed).nextLong());
            this.log = new RotatingLog(directory, scheme, random, () -> ++writtenMs);
            this.callsPerChange = 20 << random.nextInt(6);
            this.tail = LogFiles.of(InterceptedFileSystem.intercept(log.path(), (call, path) -> interfere()))
                    .withRotationWaitMs(100)
                    .withClock(() -> Instant.ofEpochMilli(nowMs));
        }

        void follow() throws IOException {
            Source source = TestSource.of(tail).open(committed);
            source.poll(out, 1);
            commit();
            isWriting = true;
            for (int step = 0; step < 200; step++) {
                int action = random.nextInt(20);
                if (action < 4) {
                    change();
                } else if (action < 8) {
                    commit();
                } else if (action == 8) {
                    source.close();
                    out = new CollectingOutput();
                    out.offsets.putAll(committed);
                    source = TestSource.of(tail).open(committed);
                } else {
                    source.poll(out, 1 + random.nextInt(random.nextBoolean() ? 3000 : 300_000));
                    nowMs += random.nextInt(random.nextInt(30) == 0 ? 100_000 : 150);
                }
            }
            drain(source);
        }

        private void interfere() throws IOException {
            // Without a limit, a writer that is faster than the source would make each scan longer than the last.
            if (isWriting && log.rotations() < MAX_ROTATIONS && random.nextInt(callsPerChange) == 0) {
                change();
            }
        }

        /** Lets the writer make a few system calls, or many, as if the source were paused. */
        private void change() throws IOException {
            for (int i = random.nextInt(random.nextInt(8) == 0 ? 40 : 4); i >= 0; i--) {
                if (!log.step()) {
                    switch (random.nextInt(5)) {
                        case 0 -> log.rotate(lines);
                        case 1 -> log.reopen();
                        default -> log.write();
                    }
                }
            }
        }

        private void commit() {
            assertThat(out.rejected).as(name).isEmpty();
            for (String line : out.values) {
                if (!line.startsWith("#")) {
                    assertThat(line).as(name).startsWith(lines++ + " ");
                }
            }
            out.values.clear();
            committed = Map.copyOf(out.offsets);
        }

        private void drain(Source source) throws IOException {
            isWriting = false;
            log.reopen();
            log.write();
            log.close();
            // The polls after the last line would find lines that are read again.
            for (int i = 0, extra = 0; i < 1000 && extra < 5; i++) {
                source.poll(out, 1 << 20);
                commit();
                nowMs += 600;
                extra += lines == log.written() ? 1 : 0;
            }
            source.close();
            assertThat(lines).as(name).isEqualTo(log.written());
        }
    }
}
