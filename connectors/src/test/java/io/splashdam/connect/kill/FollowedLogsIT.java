package io.splashdam.connect.kill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes a log of each rotation scheme, and kills and pauses the process that follows them at random times. Each line must
 * arrive once and in order. The options are {@code -Dfollow.seconds=600 -Dfollow.seed=N}. The seed repeats the choices, but
 * not their timing.
 */
class FollowedLogsIT {
    private static final int SECONDS = Integer.getInteger("follow.seconds", Soak.size(600, 30));
    private static final long SEED = Long.getLong("follow.seed", System.nanoTime());
    private static final int MAX_LINES_AHEAD = 20_000;

    @TempDir
    Path temp;

    private final Random random = new Random(SEED);
    private final Map<RotatingLog.Scheme, RotatingLog> logs = new EnumMap<>(RotatingLog.Scheme.class);
    private final Map<RotatingLog.Scheme, Long> read = new EnumMap<>(RotatingLog.Scheme.class);
    private int kills;
    private int pauses;

    @Test
    @Tag("soak")
    void eachLineComesOnceAndInOrder() throws Exception {
        for (RotatingLog.Scheme scheme : RotatingLog.Scheme.values()) {
            Path directory = temp.resolve("logs").resolve(scheme.name());
            logs.put(scheme, new RotatingLog(directory, scheme, random, null));
            read.put(scheme, 0L);
        }
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        Process follower = start();
        try {
            awaitFirstLines();
            while (System.nanoTime() < endNs) {
                writeFor(500 + random.nextInt(4000), follower);
                if (random.nextBoolean()) {
                    follower.destroyForcibly().waitFor();
                    kills++;
                    writeFor(random.nextInt(1500), follower);
                    follower = start();
                } else {
                    signal(follower, "STOP");
                    writeFor(random.nextInt(3000), follower);
                    signal(follower, "CONT");
                    pauses++;
                }
            }
            for (RotatingLog log : logs.values()) {
                log.reopen();
                log.write();
                log.close();
            }
            takeAll();
        } finally {
            follower.destroyForcibly().waitFor();
        }
        System.out.printf(
                "followed logs: %,d lines over %,d rotations, %d kills, %d pauses, seed %d, %d s%n",
                taken(),
                logs.values().stream().mapToLong(RotatingLog::rotations).sum(),
                kills,
                pauses,
                SEED,
                SECONDS);
    }

    /** Files that are rotated before a source has committed for the first time are not read. */
    private void awaitFirstLines() throws IOException {
        for (RotatingLog log : logs.values()) {
            log.write();
            log.flush();
        }
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
            take();
            assertThat(read).doesNotContainValue(0L);
        });
    }

    /** Waits as long as more lines arrive. */
    private void takeAll() {
        long all = logs.values().stream().mapToLong(RotatingLog::written).sum();
        while (taken() < all) {
            long before = taken();
            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                take();
                assertThat(taken()).as("%s of %d, seed %d", read, all, SEED).isGreaterThan(before);
            });
        }
        logs.forEach((scheme, log) ->
                assertThat(read.get(scheme)).as("%s, seed %d", scheme, SEED).isEqualTo(log.written()));
    }

    private long taken() {
        return read.values().stream().mapToLong(Long::longValue).sum();
    }

    private Process start() throws IOException {
        Process follower = Outside.java(temp, Follower.class, temp.toString());
        String line = Outside.firstLine(follower, temp);
        if (!line.equals("running")) {
            follower.destroyForcibly();
        }
        assertThat(line).as("seed %d", SEED).isEqualTo("running");
        return follower;
    }

    private static void signal(Process process, String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    /** Writes and rotates for some time, and checks the lines that have arrived. */
    private void writeFor(long ms, Process follower) throws IOException, InterruptedException {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        while (System.nanoTime() < endNs) {
            for (Map.Entry<RotatingLog.Scheme, RotatingLog> entry : logs.entrySet()) {
                RotatingLog log = entry.getValue();
                long lines = read.get(entry.getKey());
                int action = random.nextInt(60);
                if (action == 0) {
                    log.rotate(lines);
                } else if (action == 1) {
                    log.reopen();
                } else if (action < 20 && log.written() - lines < MAX_LINES_AHEAD) {
                    log.write();
                }
                log.flush();
            }
            take();
            // This only pauses between two rounds, because the process does not end by itself.
            follower.waitFor(10, TimeUnit.MILLISECONDS);
        }
    }

    /** Checks and removes the output files. */
    private void take() throws IOException {
        for (RotatingLog.Scheme scheme : logs.keySet()) {
            Path out = temp.resolve("out").resolve(scheme.name());
            if (!Files.isDirectory(out)) {
                continue;
            }
            List<Path> files;
            try (Stream<Path> all = Files.list(out)) {
                files = all.filter(file -> file.toString().endsWith(".txt"))
                        .sorted()
                        .toList();
            }
            for (Path file : files) {
                for (String line : Files.readAllLines(file)) {
                    if (!line.startsWith("#")) {
                        long expected = read.merge(scheme, 1L, Long::sum) - 1;
                        assertThat(line)
                                .as("%s, %s, seed %d", scheme, file, SEED)
                                .startsWith(expected + " ");
                    }
                }
                Files.delete(file);
            }
        }
    }
}
