package io.splashdam.tests.cluster;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A process with one instance of each application of a wave. It ends their input when a file appears. */
final class WatermarkInstance {
    private final ProcessBuilder builder;
    private final Path log;
    private Process process;

    WatermarkInstance(String bootstrap, Path state, Path endSignal, long firstSeed, int count) {
        log = Path.of(state + ".log");
        List<String> command =
                SumPrograms.command(WatermarkInstance.class, bootstrap, state, endSignal, firstSeed, count);
        builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    void start() throws IOException {
        process = builder.start();
    }

    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
            process = null;
        }
    }

    /** Returns true if the process has finished or has been killed, and throws an exception if it has failed. */
    boolean hasEnded() {
        if (process != null && !process.isAlive() && process.exitValue() != 0) {
            throw new IllegalStateException("An instance has failed; see " + log);
        }
        return process == null || !process.isAlive();
    }

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> fail(failure));
        ProcessHandle.current()
                .parent()
                .ifPresent(
                        test -> test.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
        for (int i = 0; i < Integer.parseInt(args[4]); i++) {
            long seed = Long.parseLong(args[3]) + i;
            StreamsConfig config = WatermarkTopology.config(seed, Path.of(args[1]))
                    .with("bootstrap.servers", args[0])
                    .with("replication.factor", 3)
                    .with("batch.size", 16 << 10);
            new Thread(() -> run(new KafkaStreams(WatermarkTopology.of(seed), config), Path.of(args[2]))).start();
        }
    }

    private static void run(KafkaStreams app, Path endSignal) {
        try (app) {
            app.start();
            while (!Files.exists(endSignal)
                    || !app.awaitCaughtUp(Duration.ofSeconds(5))
                    || !app.endInput(Duration.ofSeconds(5))) {
                if (app.await(KafkaStreams.State.ERROR, Duration.ofMillis(100))) {
                    fail(app.failure());
                }
            }
        } catch (InterruptedException e) {
            fail(e);
        }
    }

    private static void fail(Throwable failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
