package io.splashdam.perf.topology;

import io.splashdam.perf.nexmark.NexmarkJob;
import io.splashdam.perf.nexmark.Query;
import io.splashdam.perf.workload.Job;
import io.splashdam.perf.workload.Variation;
import io.splashdam.perf.workload.VariationJob;
import io.splashdam.perf.workload.Workload;
import io.splashdam.perf.workload.WorkloadJob;
import io.splashdam.streams.CloseOptions;
import io.splashdam.streams.CloseOptions.GroupMembershipOperation;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Runs in the child process of a {@link ProcessHost}, on either library. Its argument is a file with the settings.
 *
 * <pre>
 *   standard input                      standard output
 *   JOB APPLICATION_ID OUTPUT INPUT…    RUNNING, or FAILED REASON
 *   stop                                STOPPED
 * </pre>
 *
 * The process ends with its standard input, so it does not outlive a parent that was killed.
 */
public final class TopologyProgram {
    /** The line that starts the clock. Repetitions are ignored. */
    public static final String RUNNING = "RUNNING";

    /** Only a bounded job of Flink prints this line. */
    static final String ENDED = "ENDED";

    static final String STOPPED = "STOPPED";
    static final String FAILED = "FAILED ";

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_CAUSES = 5;

    private TopologyProgram() {}

    /** Runs applications until the standard input ends. */
    public static void main(String[] args) {
        try (InputStream file = Files.newInputStream(Path.of(args[0]))) {
            var settings = new Properties();
            settings.put("main.consumer.metric.reporters", "io.splashdam.perf.kafka.FirstRecordsReporter");
            settings.load(file);
            run(settings, new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        } catch (IOException | RuntimeException | LinkageError e) {
            report(e);
        }
        System.exit(0);
    }

    private static void run(Properties settings, BufferedReader commands) throws IOException {
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            KafkaStreams streams = start(List.of(line.split(" ", -1)), settings);
            if (commands.readLine() == null) {
                return;
            }
            streams.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP)
                    .withTimeout(CLOSE_TIMEOUT));
            streams.cleanUp();
            System.out.println(STOPPED);
        }
    }

    private static KafkaStreams start(List<String> words, Properties settings) {
        settings.put("application.id", words.get(1));
        var streams =
                new KafkaStreams(job(words.get(0)).topology(words.subList(3, words.size()), words.get(2)), settings);
        streams.setStateListener((state, previous) -> {
            if (state == KafkaStreams.State.RUNNING) {
                System.out.println(RUNNING);
            } else if (state == KafkaStreams.State.ERROR) {
                System.out.println(FAILED + "its state is ERROR");
            }
        });
        streams.setUncaughtExceptionHandler(failure -> {
            report(failure);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        return streams;
    }

    /** Returns the job with a name. It has no input, because only its topology is needed. */
    private static Job job(String name) {
        List<Job> jobs = new ArrayList<>();
        Stream.of(Workload.values()).forEach(workload -> jobs.add(new WorkloadJob(workload, 0, 0)));
        Stream.of(Variation.values()).forEach(variation -> jobs.add(new VariationJob(variation, 0, 0)));
        Stream.of(Query.values()).forEach(query -> jobs.add(new NexmarkJob(query, 0, 0)));
        return jobs.stream().filter(job -> job.name().equals(name)).findFirst().orElseThrow();
    }

    private static void report(Throwable failure) {
        var reason = new StringBuilder(failure.toString());
        Throwable cause = failure.getCause();
        for (int i = 0; i < MAX_CAUSES && cause != null; i++, cause = cause.getCause()) {
            reason.append(", caused by ").append(cause);
        }
        System.out.println(FAILED + reason.toString().replace('\n', ' '));
    }
}
