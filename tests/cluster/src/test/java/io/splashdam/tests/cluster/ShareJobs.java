package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.tests.cluster.ShareWorker.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.LongSerializer;

/** Writes numbered jobs, runs {@link ShareWorker} processes, and checks what they report. Used by the test's thread. */
final class ShareJobs implements AutoCloseable {
    static final String TOPIC = "jobs";
    static final String GROUP = "workers";

    /** Shorter times than the defaults, and so many deliveries that the faults alone exhaust no job. */
    static final String[] BROKER_SETTINGS = {
        "group.share.min.heartbeat.interval.ms=500",
        "group.share.heartbeat.interval.ms=500",
        "group.share.min.session.timeout.ms=4000",
        "group.share.session.timeout.ms=4000",
        "group.share.min.record.lock.duration.ms=5000",
        "group.share.record.lock.duration.ms=5000",
        "group.share.delivery.count.limit=10",
        "offsets.topic.num.partitions=4",
        "share.coordinator.state.topic.num.partitions=4"
    };

    /** Lets new coordinators load logs that have been pruned. Kafka does not allow such short intervals. */
    static final List<String> FREQUENT_PRUNING = List.of(
            "share.coordinator.state.topic.prune.interval.ms=500",
            "share.coordinator.cold.partition.snapshot.interval.ms=500");

    private final ProcessCluster cluster;
    private final KafkaProducer<Long, Long> producer;
    private final Deque<Process> workers = new ArrayDeque<>();
    private final List<Path> files = new ArrayList<>();
    private final AtomicReference<Exception> sendFailure = new AtomicReference<>();
    private final int partitions;
    private int jobCount;

    /** The topic must exist. */
    ShareJobs(ProcessCluster cluster) throws Exception {
        this.cluster = cluster;
        partitions = cluster.partitions(TOPIC).size();
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), List.of(earliest)))
                .all()
                .get();
        producer = new KafkaProducer<>(
                cluster.clientConfig(Map.of("batch.size", 1_024)), new LongSerializer(), new LongSerializer());
    }

    void startWorker() throws IOException {
        Path file = Files.createFile(cluster.directory().resolve("worker-" + files.size() + ".events"));
        files.add(file);
        List<String> command = JavaCommand.withClassPath(System.getProperty("java.class.path"), "-Xmx64m");
        command.addAll(List.of(ShareWorker.class.getName(), cluster.bootstrap(), file.toString()));
        workers.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of(file + ".log").toFile())
                .start());
    }

    /** Sends SIGKILL to the oldest worker. */
    void killWorker() {
        Process oldest = workers.remove();
        assertThat(oldest.isAlive()).as("the worker has run until now").isTrue();
        oldest.destroyForcibly().onExit().join();
    }

    /** Writes further jobs to all partitions. Returns when the workers are processing jobs, which they then continue. */
    void addAndAwaitWork(int count) {
        long reportedBefore = reportedBytes();
        for (int i = 0; i < count; i++, jobCount++) {
            producer.send(new ProducerRecord<>(TOPIC, jobCount % partitions, null, (long) jobCount), this::onSent);
        }
        Eventually.holds(
                "the workers make progress", () -> assertThat(reportedBytes()).isGreaterThan(reportedBefore));
    }

    private void onSent(RecordMetadata sent, Exception failure) {
        if (failure != null) {
            sendFailure.set(failure);
        }
    }

    private long reportedBytes() {
        return files.stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** Waits until the stored state of the group has no lag. */
    void awaitAllComplete() {
        producer.flush();
        assertThat(sendFailure.get()).isNull();
        Eventually.holds("all jobs are complete", () -> {
            assertThat(workers).allMatch(Process::isAlive);
            Map<TopicPartition, Long> lags = new HashMap<>();
            cluster.admin()
                    .listShareGroupOffsets(
                            Map.of(GROUP, new ListShareGroupOffsetsSpec()),
                            new ListShareGroupOffsetsOptions().timeoutMs(5_000))
                    .partitionsToOffsetInfo(GROUP)
                    .get()
                    .forEach((partition, info) ->
                            lags.put(partition, info == null ? -1 : info.lag().orElse(-1L)));
            assertThat(lags)
                    .hasSize(partitions)
                    .allSatisfy((partition, lag) -> assertThat(lag).isZero());
        });
    }

    /**
     * Checks that a worker has accepted each job that is not poison, and that no job has two confirmed acceptances. A job
     * that returns after its confirmation would get the second one.
     */
    void verify() throws IOException {
        awaitAllComplete();
        Map<Event, int[]> counts = readEvents();
        int[] accepting = counts.get(Event.ACCEPTING);
        int[] confirmed = counts.get(Event.CONFIRMED);
        int[] releasing = counts.get(Event.RELEASING);
        System.out.printf(
                "%d jobs, %d workers: %d acceptances, %d of them confirmed, %d releases, %d poison jobs%n",
                jobCount,
                files.size(),
                IntStream.of(accepting).sum(),
                IntStream.of(confirmed).sum(),
                IntStream.of(releasing).sum(),
                jobs(ShareWorker::isPoison).size());
        assertThat(jobs(job -> confirmed[job] > 1))
                .as("jobs that were confirmed twice")
                .isEmpty();
        assertThat(jobs(job -> accepting[job] == 0 && !ShareWorker.isPoison(job)))
                .as("lost jobs")
                .isEmpty();
        assertThat(jobs(job -> ShareWorker.isPoison(job) && releasing[job] < 2))
                .as("poison jobs that were not repeated")
                .isEmpty();
        assertThat(IntStream.of(confirmed).sum()).as("confirmations").isGreaterThan(jobCount / 2);
    }

    private List<Integer> jobs(IntPredicate condition) {
        return IntStream.range(0, jobCount).filter(condition).boxed().toList();
    }

    /** Returns how often each event has happened to each job. */
    private Map<Event, int[]> readEvents() throws IOException {
        Map<Event, int[]> counts = new EnumMap<>(Event.class);
        Stream.of(Event.values()).forEach(event -> counts.put(event, new int[jobCount]));
        for (Path file : files) {
            String text = Files.readString(file, US_ASCII);
            // The last line may be incomplete.
            text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(line -> {
                String[] fields = line.split(" ", -1);
                counts.get(Event.valueOf(fields[0]))[Integer.parseInt(fields[1])]++;
            });
        }
        return counts;
    }

    @Override
    public void close() {
        workers.forEach(worker -> worker.destroyForcibly().onExit().join());
        producer.close(Duration.ZERO);
    }
}
