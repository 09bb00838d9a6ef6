package io.splashdam.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Folders;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.TopicWriter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two processes with empty directories copy a topic to a bucket, while records arrive. They are killed and frozen, and the bucket
 * is unavailable. The options are {@code -Dkill.rounds=N -Dkill.seed=N}.
 */
@Tag("soak")
class KilledBucketSinkIT {
    private static final int ROUNDS = Integer.getInteger("kill.rounds", Soak.size(30, 3));
    private static final long SEED = Long.getLong("kill.seed", System.nanoTime());
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String RESULTS = "[^.].*\\.jsonl";

    private final S3Server server = S3Server.shared();
    private final BucketLocation bucket = server.newBucket();
    private final Random random = new Random(SEED);
    private final List<Process> processes = new ArrayList<>();
    private final AtomicLong produced = new AtomicLong();
    private String bootstrap;

    @TempDir
    Path temp;

    /** Is the program that is killed. Its first argument is the bucket. */
    public static void main(String[] args) {
        Pipeline.builder("copy")
                .sink(
                        "out",
                        "events",
                        FileSink.into(args[0])
                                .as(Format.JSON)
                                .withFolders(Folders.DATE)
                                .withRollMs(300))
                .main(Arrays.copyOfRange(args, 1, args.length));
    }

    private Process start(String command) throws IOException {
        Path empty = Files.createTempDirectory(temp, "machine");
        var builder = new ProcessBuilder(JavaCommand.of(
                "-Djava.io.tmpdir=" + empty,
                KilledBucketSinkIT.class,
                bucket,
                command,
                "--bootstrap",
                bootstrap,
                "--set",
                "console=off"));
        builder.environment().putAll(server.environment());
        return builder.directory(empty.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/killed-bucket-sink.log")))
                .start();
    }

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
        server.useRelay(true);
    }

    @Test
    void eachRecordIsPublishedOnce() throws Exception {
        System.out.println("seed " + SEED);
        server.useRelay(false);
        try (Splashdam log = Splashdam.open(temp.resolve("log"));
                var events = writer(log)) {
            bootstrap = log.listen(0);
            processes.addAll(List.of(start("serve"), start("serve")));
            for (int round = 0; round < ROUNDS; round++) {
                awaitProgress(events);
                disturb(round, events);
            }
            produceWhileWaiting(events, Duration.ofMillis(200));
            for (Process process : processes) {
                process.destroyForcibly().waitFor();
            }
            processes.add(start("run"));
            assertThat(processes.get(2).waitFor()).isZero();
        }

        assertThat(S3Server.lines(bucket, RESULTS).stream().sorted().toList())
                .as("seed %d", SEED)
                .isEqualTo(LongStream.range(0, produced.get())
                        .mapToObj(KilledBucketSinkIT::event)
                        .sorted()
                        .toList());
        assertThat(S3Server.objects(bucket, ".*\\.(new|old)"))
                .as("seed %d", SEED)
                .isEmpty();
        System.out.println(ROUNDS + " rounds, " + produced + " records, "
                + S3Server.objects(bucket, RESULTS).size() + " objects");
    }

    private static TopicWriter<Long, String> writer(Splashdam log) {
        log.client().createTopic("events", 3, Map.of("retention.ms", "-1"));
        return TopicWriter.of(log, "events", Serdes.Long(), Serdes.String());
    }

    private static String event(long id) {
        return "{\"id\":" + id + "}";
    }

    private void disturb(int round, TopicWriter<Long, String> events) throws Exception {
        produceWhileWaiting(events, Duration.ofMillis(random.nextInt(500)));
        if (round % 3 == 2) {
            server.relay().setAvailable(false);
            produceWhileWaiting(events, Duration.ofMillis(random.nextInt(4000)));
            server.relay().setAvailable(true);
            return;
        }
        // One of the two processes is the owner.
        for (int i = 0; i < processes.size(); i++) {
            if (round % 3 == 0) {
                processes.get(i).destroyForcibly().waitFor();
                awaitProgress(events);
                processes.set(i, start("serve"));
            } else {
                signal("STOP", processes.get(i));
                awaitProgress(events);
                signal("CONT", processes.get(i));
            }
            awaitProgress(events);
        }
    }

    private static void signal(String name, Process process) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    private void produce(TopicWriter<Long, String> events) {
        for (int i = 0; i < 20; i++) {
            long id = produced.getAndIncrement();
            events.write(id, event(id), id % 2 * 86_400_000).join();
        }
    }

    private void produceWhileWaiting(TopicWriter<Long, String> events, Duration time) {
        long endNs = System.nanoTime() + time.toNanos();
        await().atMost(PATIENCE).until(() -> {
            produce(events);
            return System.nanoTime() > endNs;
        });
    }

    /** Waits for more new objects than a writer can have on their way. */
    private void awaitProgress(TopicWriter<Long, String> events) throws IOException {
        int before = S3Server.objects(bucket, RESULTS).size();
        await().atMost(PATIENCE).alias("seed " + SEED).until(() -> {
            produce(events);
            return S3Server.objects(bucket, RESULTS).size() > before + 3;
        });
    }
}
