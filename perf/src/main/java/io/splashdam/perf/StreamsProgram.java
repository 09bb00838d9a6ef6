package io.splashdam.perf;

import io.splashdam.engine.kafka.KafkaCluster;
import io.splashdam.perf.workload.Workload;
import io.splashdam.streams.AppConfig;
import io.splashdam.streams.State;
import io.splashdam.streams.StreamsApp;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Runs a workload on a cluster that speaks Kafka's protocol, in its own process, so that another process can measure
 * it.
 *
 * <pre>
 *   BOOTSTRAP WORKLOAD alo|eos THREADS COMMIT_MS(-1: default) APP_ID STATE_DIR OUT_TOPIC EXPECTED IN_TOPIC [IN_TOPIC_2]
 *   prints "RUNNING epochMillis" when the application is running, and "PROCESSED epochMillis" when EXPECTED records have reached the
 *   measured operator; runs until SIGTERM
 * </pre>
 *
 * Further settings of the application are passed as {@code -Dset=key=value,key=value}.
 */
public final class StreamsProgram {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(15);
    private static final long CHECK_MS = 10;

    private StreamsProgram() {}

    /** Runs the workload until the process is terminated. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length < 10) {
            System.err.println(
                    "usage: BOOTSTRAP WORKLOAD alo|eos THREADS COMMIT_MS APP_ID STATE_DIR OUT_TOPIC EXPECTED IN_TOPIC…");
            System.exit(2);
        }
        long expected = Long.parseLong(args[8]);
        LongAdder passed = new LongAdder();
        var topology = Workload.valueOf(args[1].toUpperCase(Locale.ROOT))
                .topology(List.of(args).subList(9, args.length), args[7], passed);
        CountDownLatch ended = new CountDownLatch(1);
        try (StreamsApp app = new StreamsApp(topology, config(args), KafkaCluster.at(args[0], Map.of()))) {
            app.setStateListener((to, from) -> {
                if (to == State.RUNNING) {
                    System.out.println("RUNNING " + System.currentTimeMillis());
                } else if (to.hasEnded()) {
                    ended.countDown();
                }
            });
            app.setFailureHandler(failure -> System.out.println("FAILED " + failure));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> app.close(CLOSE_TIMEOUT)));
            app.start();
            while (passed.sum() < expected && !ended.await(CHECK_MS, TimeUnit.MILLISECONDS)) {
                // The latch wait is the delay between two checks.
            }
            if (passed.sum() >= expected) {
                System.out.println("PROCESSED " + System.currentTimeMillis());
            }
            ended.await();
        }
    }

    private static AppConfig config(String[] args) {
        Map<String, String> settings = new HashMap<>();
        settings.put("application.id", args[5]);
        settings.put("processing.guarantee", args[2].equals("eos") ? "exactly_once" : "at_least_once");
        settings.put("num.stream.threads", args[3]);
        if (!args[4].equals("-1")) {
            settings.put("commit.interval.ms", args[4]);
        }
        settings.put("state.dir", args[6]);
        for (String pair : System.getProperty("set", "").split(",", -1)) {
            if (pair.contains("=")) {
                settings.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        return AppConfig.parse(settings);
    }
}
