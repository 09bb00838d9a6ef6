package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Resumes the applications of a starting pipeline, and waits until copied rows have reached their tables. Owned by one thread. */
final class TableWait {
    private final PartGraph parts;
    private final InputKinds kinds;
    private final PipelineInstance instance;

    TableWait(PartGraph parts, InputKinds kinds, PipelineInstance instance) {
        this.parts = parts;
        this.kinds = kinds;
        this.instance = instance;
    }

    /**
     * Resumes the applications, and waits until the rows are in their tables. Otherwise an event that is older than the processed
     * ones would precede them.
     *
     * @param awaitsDerivedTables true to wait for the tables that operators derive from the rows too. That includes any backlog
     */
    void processRows(boolean awaitsDerivedTables) throws InterruptedException {
        Set<String> deriving = kinds.rows().stream()
                .filter(topic -> awaitsDerivedTables && !kinds.paths.isTableBesideStream(topic))
                .flatMap(topic -> kinds.paths.passedApplications(topic).stream())
                .collect(Collectors.toSet());
        resume(kinds.rows(), deriving);
        List<String> tables =
                kinds.rows().stream().filter(kinds.paths::isTableBesideStream).toList();
        for (PipelineApplication app : parts.applications()) {
            awaitRead(app, tables);
        }
    }

    /** Resumes each application when its global tables have the records of some topics, because these tables are outside the order. */
    void resumeAfter(Set<String> copied) throws InterruptedException {
        resume(copied, Set.of());
    }

    /** @param deriving the ids of the applications that have to catch up before later ones are resumed */
    private void resume(Set<String> copied, Set<String> deriving) throws InterruptedException {
        Set<String> globals = copied.stream()
                .flatMap(topic -> kinds.paths.affectedGlobalTopics(topic).stream())
                .collect(Collectors.toSet());
        Set<Part> fillingGlobals = globals.stream()
                .flatMap(topic -> parts.allWritersOf(topic).stream())
                .flatMap(writer -> parts.upstream(writer).stream())
                .collect(Collectors.toSet());
        List<PipelineApplication> ordered = parts.writersFirst().stream()
                .filter(PipelineApplication.class::isInstance)
                .map(PipelineApplication.class::cast)
                .toList();
        ordered.stream()
                .filter(app -> app.outline().globalInputs().isEmpty())
                .forEach(app -> instance.app(app.id()).streams().resume());
        for (PipelineApplication app : ordered) {
            List<String> own = app.outline().globalInputs().stream()
                    .filter(globals::contains)
                    .toList();
            awaitRead(app, own);
            instance.app(app.id()).streams().resume();
            if (fillingGlobals.contains(app) || deriving.contains(app.id())) {
                var catchUp = instance.app(app.id()).catchUp(ManagedApplication.Goal.PRESENT);
                await(instance.app(app.id()), () -> catchUp.await(Duration.ZERO));
                awaitRead(app, own);
            }
        }
    }

    /** Waits until an application has processed the records that some topics have now. It need not read all of these topics. */
    private void awaitRead(PipelineApplication app, List<String> topics) throws InterruptedException {
        ManagedApplication running = instance.app(app.id());
        List<String> own =
                topics.stream().filter(app.outline().inputs()::contains).toList();
        if (!own.isEmpty()) {
            LogClient logClient = running.logClient();
            Map<TopicPartition, Long> ends =
                    logClient.logEndOffsets(Set.copyOf(ProcessedInput.partitions(own, logClient)));
            await(running, () -> hasRead(running, ends));
        }
    }

    /** The tasks of other processes show their progress only in commits. */
    private static boolean hasRead(ManagedApplication app, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> committed = app.logClient().latestCommittedOffsets(app.id());
        return ends.entrySet().stream().allMatch(end -> {
            TopicPartition partition = end.getKey();
            long next = app.lags().nextOffset(partition).orElse(committed.getOrDefault(partition, 0L));
            return next >= end.getValue() || app.logClient().beginningOffset(partition) >= end.getValue();
        });
    }

    private void await(ManagedApplication app, PipelineInstance.Condition isDone) throws InterruptedException {
        instance.awaitInStart(isDone, () -> "the tables of application " + app.id());
    }
}
