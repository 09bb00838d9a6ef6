package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes the records that are under way when the last process of a version stops, because the next version may lack their
 * repartition topics or calls. The applications run once more, as if their input ended where they have stopped. The next version
 * continues there. Used once, by the thread that closes the pipeline.
 */
final class Handover {
    private static final Logger log = LoggerFactory.getLogger(Handover.class);

    /** Kubernetes kills a process 30 seconds after its signal. */
    private static final long TIMEOUT_SECONDS = 20;

    private final PipelineInstance stopped;
    private final PartGraph applications;

    Handover(PipelineInstance stopped) {
        this.stopped = stopped;
        this.applications = stopped.definition().graph().only(Part::isApplication);
    }

    /** Does nothing while other processes run. If several stop at the same time, at least the last one finds no other. */
    void run() throws InterruptedException {
        List<ManagedApplication> apps = stopped.apps();
        if (apps.stream().anyMatch(ManagedApplication::hasOtherInstances)
                || apps.stream().noneMatch(ManagedApplication::hasRecordsUnderWay)) {
            return;
        }
        log.info(
                "Pipeline {} finishes the records that are under way, because another version waits",
                applications.id());
        var signals = new RunSignals();
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(signals::requestStop);
        Set<String> ids = apps.stream().map(ManagedApplication::id).collect(Collectors.toSet());
        // The records behind these ends may be older than those under way, so no window may close.
        BoundedReplay.deliver(stopped.with(applications, signals), ids, processedInput(), true);
    }

    /** Returns, for each topic that no application writes, the offsets that all its readers have reached. */
    private Map<String, List<Long>> processedInput() {
        LogClient logClient = stopped.logClient();
        Set<String> topics = logClient.topics();
        Map<String, List<Long>> ends = new TreeMap<>();
        for (PipelineApplication app : applications.applications()) {
            Map<TopicPartition, Long> committed = logClient.committedOffsets(app.id());
            topics.stream()
                    .filter(topic -> app.inputsWithOffsets().contains(topic) || app.matches(topic))
                    .filter(topic -> applications.writersOf(topic).isEmpty())
                    .forEach(topic -> ends.merge(topic, offsetsOf(topic, committed), Handover::least));
        }
        return ends;
    }

    private List<Long> offsetsOf(String topic, Map<TopicPartition, Long> committed) {
        return IntStream.range(0, stopped.logClient().partitionCount(topic))
                .mapToObj(partition -> committed.getOrDefault(new TopicPartition(topic, partition), 0L))
                .toList();
    }

    private static List<Long> least(List<Long> some, List<Long> others) {
        return IntStream.range(0, Math.min(some.size(), others.size()))
                .mapToObj(i -> Math.min(some.get(i), others.get(i)))
                .toList();
    }
}
