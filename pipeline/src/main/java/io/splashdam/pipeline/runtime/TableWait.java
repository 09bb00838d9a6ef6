package io.splashdam.pipeline.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resumes the applications of a starting pipeline, and waits until loaded rows have reached their tables. Owned by one thread. */
final class TableWait {
    private static final Logger log = LoggerFactory.getLogger(TableWait.class);
    private static final long END_OFFSETS_TIMEOUT_MS = 1_000;

    /** The time without progress after which the start logs what it waits for. It ends no wait. */
    private static final long STALL_WARNING_MS = 300_000;

    private final List<PipelineApplication> applications;
    private final LoadPlan plan;
    private final PipelineInstance instance;

    private interface Remainder {
        long records() throws InterruptedException;
    }

    TableWait(List<PipelineApplication> applications, LoadPlan plan, PipelineInstance instance) {
        this.applications = applications;
        this.plan = plan;
        this.instance = instance;
    }

    /**
     * Resumes each application when its global tables are filled, because these are outside the order of records.
     *
     * @param awaited the topics whose records must have reached the derived tables when this method returns
     */
    void resume(Collection<String> loaded, List<String> awaited) throws InterruptedException {
        Set<String> globals = new HashSet<>();
        Set<PipelineApplication> writers = new HashSet<>();
        for (String topic : loaded) {
            for (var step : plan.paths.affected(topic)) {
                globals.addAll(step.globalTopics());
            }
            if (awaited.contains(topic) && !plan.tables.contains(topic)) {
                plan.paths.passed(topic).forEach(step -> writers.add(step.app));
            }
        }
        List<PipelineApplication> ordered = WritersFirst.order(applications, TableWait::feeds, TableWait::feeds);
        writers.addAll(Reachable.from(
                ordered.stream()
                        .filter(app -> !Collections.disjoint(app.writtenTopics(), globals))
                        .toList(),
                reader -> ordered.stream().filter(app -> feeds(app, reader))));
        ordered.stream()
                .filter(app -> app.topology().globals().isEmpty())
                .forEach(app -> streams(app).resume());
        for (PipelineApplication app : ordered) {
            List<String> own = app.topology().globals().stream()
                    .flatMap(part -> part.sources().get(0).topics().stream())
                    .filter(globals::contains)
                    .toList();
            awaitRead(app, own);
            streams(app).resume();
            if (writers.contains(app)) {
                awaitCaughtUp(app);
                awaitRead(app, own);
            }
        }
    }

    private static boolean feeds(PipelineApplication writer, PipelineApplication reader) {
        return !Collections.disjoint(writer.writtenTopics(), reader.topology().sourceTopics());
    }

    private void awaitCaughtUp(PipelineApplication app) throws InterruptedException {
        boolean[] isDone = {false};
        var catchUp = running(app).catchUp(ManagedApplication.Goal.PRESENT);
        await(app, () -> (isDone[0] = isDone[0] || catchUp.await(Duration.ZERO)) ? 0 : 1);
    }

    /** Waits until an application has processed the records that some topics have now. It need not read all of these topics. */
    void awaitRead(PipelineApplication app, Collection<String> topics) throws InterruptedException {
        LogClient logClient = logClient(app);
        Set<TopicPartition> partitions = topics.stream()
                .filter(app.topology().sourceTopics()::contains)
                .flatMap(topic -> IntStream.range(0, logClient.partitionCount(topic))
                        .mapToObj(number -> new TopicPartition(topic, number)))
                .collect(Collectors.toSet());
        if (!partitions.isEmpty()) {
            Map<TopicPartition, Long> ends = logClient.logEndOffsets(partitions);
            await(app, () -> unread(app, ends));
        }
    }

    /** The tasks of other processes show their progress only in commits. */
    private long unread(PipelineApplication app, Map<TopicPartition, Long> ends) {
        LogClient logClient = logClient(app);
        Map<TopicPartition, Long> committed =
                logClient.latestCommittedOffsets(app.config().applicationId());
        long records = 0;
        for (var end : ends.entrySet()) {
            TopicPartition partition = end.getKey();
            long next = lags(app).nextOffset(partition).orElse(committed.getOrDefault(partition, 0L));
            if (next < end.getValue()) {
                records += Math.max(0, end.getValue() - Math.max(next, logClient.beginningOffset(partition)));
            }
        }
        return records;
    }

    /** Waits without a limit until nothing remains, because joins would otherwise miss rows. */
    private void await(PipelineApplication app, Remainder remainder) throws InterruptedException {
        long lowest = Long.MAX_VALUE;
        long lastScanned = 0;
        long progressNs = 0;
        for (long left = remainder.records(); left > 0; left = remainder.records()) {
            long work = left + lag(app);
            long scanned = applications.stream()
                    .mapToLong(each -> lags(each).scannedRecords())
                    .sum();
            boolean isPaused = !instance.paused().pauses().isEmpty();
            if (work < lowest || scanned > lastScanned || isPaused) {
                lowest = Math.min(lowest, work);
                lastScanned = scanned;
                progressNs = System.nanoTime();
            } else if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - progressNs) >= STALL_WARNING_MS) {
                log.warn(
                        "The start still waits for the tables of {}, which has made no progress for {} s. Check that all"
                                + " its instances run, and that none of its functions blocks",
                        app,
                        STALL_WARNING_MS / 1_000);
                progressNs = System.nanoTime();
            }
            instance.awaitInLoad(() -> remainder.records() == 0, Duration.ofSeconds(1));
        }
    }

    private long lag(PipelineApplication app) {
        return logClient(app).measure(lags(app), END_OFFSETS_TIMEOUT_MS).values().stream()
                .mapToLong(InputLags.Lag::records)
                .sum();
    }

    private InputLags lags(PipelineApplication app) {
        return running(app).lags();
    }

    private LogClient logClient(PipelineApplication app) {
        return running(app).logClient();
    }

    private KafkaStreams streams(PipelineApplication app) {
        return running(app).streams();
    }

    private ManagedApplication running(PipelineApplication app) {
        return instance.app(app.id());
    }
}
