package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.pipeline.internal.reset.Report;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.ResetState;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Gives the stores of stopped applications more tasks (docs/internals/design/backups.md). It can be repeated.
 *
 * <pre>
 *   copy to a {@link TopicArchive}, by key ─► verify ─► mark as pending ─► install ─► mark as done ─► delete the archive
 *   └──── the application can run as before ─────┘
 * </pre>
 */
final class Rescale {

    private final Cluster cluster;
    private final Request request;
    private final RescaleOperation operation;
    private final Function<String, Rescaling> planner;
    private final Report report = new Report();

    /** @param planner returns the plan for the id of an application */
    Rescale(Request request, RescaleOperation operation, Function<String, Rescaling> planner) {
        this.cluster = request.cluster();
        this.request = request;
        this.operation = operation;
        this.planner = planner;
    }

    /** Executes the rescale, or only plans it. */
    ResetReport run() {
        List<Part> applications = request.graph().parts(Part::isApplication);
        List<String> all = applications.stream().map(Part::id).toList();
        List<String> named =
                operation.applications().stream().map(request::idOf).distinct().toList();
        List<String> ids = named.isEmpty() ? all : named;
        List<String> interrupted = all.stream()
                .filter(id -> cluster.application(id).state() instanceof ResetState.PendingRescale)
                .toList();
        interrupted.forEach(id -> report.step("complete", id, "an earlier rescale was interrupted"));
        // The other applications of the pipeline wait for the tasks that they know.
        try (Stopped stopped = new Stopped(request, applications)) {
            if (operation.isDryRun()) {
                stopped.running().forEach(name -> report.note(name + " is running; stop it before the rescale"));
                return report.build(!interrupted.isEmpty() || !plan(ids).isEmpty());
            }
            stopped.await();
            interrupted.forEach(id -> install(id, stopped));
            Set<String> copied = stopped.read(() -> copy(all, plan(ids)));
            copied.forEach(id -> install(id, stopped));
            return report.build(!interrupted.isEmpty() || !copied.isEmpty());
        }
    }

    /** Returns the plans of the applications that change. */
    private Map<String, Rescaling> plan(List<String> ids) {
        Map<String, Rescaling> plans = new LinkedHashMap<>();
        Set<String> unknown = new TreeSet<>(operation.keyedStores());
        for (String id : ids) {
            cluster.application(id).expectNothingPending();
            Rescaling rescaling = planner.apply(id);
            unknown.removeAll(rescaling.storeNames());
            rescaling.keptStores().forEach((store, reason) -> report.step("keep store", id + " " + store, reason));
            if (rescaling.moves().isEmpty()) {
                report.step("keep", id, "tasks: " + rescaling.taskCount());
                continue;
            }
            plans.put(id, rescaling);
            report.noteUnsavedStores(id, cluster.application(id).definitions(), "the rescale");
            for (Rescaling.Move move : rescaling.moves()) {
                report.step(
                        move.store().isEmpty() ? "repartition" : "move store",
                        move.store().isEmpty() ? move.topic() : id + " " + move.store(),
                        "from " + move.before() + " to " + move.partitions() + " tasks");
            }
            report.step(
                    "run",
                    id,
                    rescaling.taskCount() + " tasks, "
                            + rescaling
                                    .reasonForOneInstance()
                                    .map(reason -> "on one instance (exchange=local), because " + reason)
                                    .orElse("which threads and instances can share"));
        }
        if (!unknown.isEmpty()) {
            throw new PipelineException(
                    Reason.NOT_FOUND,
                    Remedy.keyedStore(unknown.iterator().next()) + ": there is no such store; check the name");
        }
        return plans;
    }

    private Set<String> copy(List<String> all, Map<String, Rescaling> plans) {
        all.forEach(id -> new TopicArchive(cluster, id).delete());
        try {
            plans.forEach(this::copy);
        } catch (StartFailure refusal) {
            all.forEach(id -> new TopicArchive(cluster, id).delete());
            throw refusal;
        }
        return plans.keySet();
    }

    private void copy(String id, Rescaling rescaling) {
        TopicArchive archive = new TopicArchive(cluster, id);
        Copier copier = new Copier(cluster, archive, request.progress());
        int replicas = cluster.describe(id + StoredApplication.DEFINITIONS).replicationFactor();
        archive.prepare(replicas);
        var saved = new Manifest.Application(
                cluster.application(id).definitions(), new ArrayList<>(), new TreeMap<>(), rescaling.grown());
        saved.definitions().putAll(rescaling.definitions());
        rescaling
                .offsets()
                .forEach((input, commit) ->
                        saved.offsets().add(new Manifest.Offset(input.topic(), input.partition(), commit, null)));
        Map<TopicPartition, Long> committed = cluster.logClient().committedOffsets(id);
        for (Rescaling.Move move : rescaling.moves()) {
            String name = move.topic();
            List<Long> ends = cluster.ends(name);
            Journal.Topic old =
                    ends.isEmpty() ? new Journal.Topic(0, replicas, move.settings()) : cluster.describe(name);
            Manifest.RecordFile records = archive.write(file -> copier.read(
                    name,
                    number -> committed.getOrDefault(new TopicPartition(name, number), 0L),
                    ends,
                    move.router().apply(file)));
            cluster.application(id).noteLostWindows(name, move.partitions(), saved.definitions());
            saved.topics()
                    .put(
                            name,
                            new Manifest.Internal(
                                    old.with(new TopicDefinition(name, move.partitions(), Map.of())), records));
        }
        archive.complete(new Manifest(
                System.currentTimeMillis(), Map.of(id, saved), Map.of(), Map.of(), Map.of(), Map.of(), Map.of()));
    }

    private void install(String id, Stopped stopped) {
        TopicArchive archive = new TopicArchive(cluster, id);
        Manifest.Application saved =
                Objects.requireNonNull(archive.verify().applications().get(id));
        Map<TopicPartition, Commit> offsets =
                saved.offsets().stream().collect(Collectors.toMap(Manifest.Offset::input, Manifest.Offset::commit));
        var journal = new Journal(Map.of(id, saved.topics().keySet()), Map.of());
        stopped.change(
                Set.of(id),
                new ResetState.PendingRescale(journal.toJson(), operation.tasks()),
                () -> new Copier(cluster, archive, request.progress()).install(id, saved, offsets));
        archive.delete();
    }
}
