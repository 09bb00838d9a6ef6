package io.splashdam.pipeline.internal.reset;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.ResetState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * Plans and executes a reset. Each step can be repeated.
 *
 * <pre>
 *   stopped? ─► mark as pending ─► fence ─► delete topics ─► create ─► offsets ─► local state ─► mark as done
 *                     └───────────────── the applications refuse to start ─────────────────────────┘
 * </pre>
 */
final class Reset {

    private final Cluster cluster;
    private final Request request;
    private final ResetOperation operation;

    private final Journal interrupted = Journal.empty();
    private final Scope scope;

    Reset(Request request, ResetOperation operation) {
        this.cluster = request.cluster();
        this.request = request;
        this.operation = operation;

        Set<String> topics = cluster.topics();
        Stream.concat(
                        Stream.of(request.pipelineId()),
                        request.graph().parts(Part::isApplication).stream().map(Part::id))
                .distinct()
                .map(id -> cluster.application(id).state())
                .forEach(interrupted::addPending);
        for (String topic : operation.emptied()) {
            if (!operation.isRecalculation()
                    && !topics.contains(topic)
                    && !interrupted.emptied().containsKey(topic)
                    && interrupted.deleted().values().stream().noneMatch(own -> own.contains(topic))) {
                throw new PipelineException(
                        Reason.NOT_FOUND, "--empty-topic " + topic + ": there is no such topic; check the name");
            }
        }
        for (String topic : operation.kept()) {
            if (!topics.contains(topic)) {
                throw new PipelineException(
                        Reason.NOT_FOUND, "--keep-topic " + topic + ": there is no such topic; check the name");
            }
        }
        this.scope = scope();
    }

    /** Executes a reset, or only plans it. */
    ResetReport run() {
        try (Stopped stopped = new Stopped(request, scope.parts())) {
            Plan plan = operation.isDryRun() ? plan(stopped) : execute(stopped);
            return new ResetReport(List.copyOf(plan.steps()), List.copyOf(plan.notes()), plan.changesAnything());
        }
    }

    /** A reset that has not finished is completed, even if the user now asks for less. */
    private Scope scope() {
        Set<String> emptied = new TreeSet<>(operation.emptied());
        emptied.addAll(interrupted.emptied().keySet());
        for (String topic : operation.kept()) {
            if (emptied.contains(topic)) {
                throw new PipelineException(
                        Reason.INVALID,
                        "--keep-topic " + topic
                                + ": another option or an unfinished reset empties it; remove the option");
            }
        }
        List<String> ids = operation.applications().stream().map(request::idOf).toList();
        List<Part> selected = request.graph().parts(Part::isApplication).stream()
                .filter(part -> (ids.isEmpty() && !operation.isRecalculation())
                        || ids.contains(part.id())
                        || (interrupted.deleted().containsKey(part.id())
                                && !canKeepState(cluster.application(part.id()).state())))
                .toList();
        return Scope.of(request.graph(), selected, emptied);
    }

    /** An unfinished rescale or rollback can still be completed, with the state. */
    private static boolean canKeepState(ResetState state) {
        return state instanceof ResetState.Pending && !(state instanceof ResetState.PendingReset);
    }

    /** Returns what {@link #execute} would do. */
    private Plan plan(Stopped stopped) {
        Plan plan = new ResetPlanner(request, operation, scope, interrupted).plan();
        stopped.running().forEach(name -> plan.notes().add(name + " is running; stop it before the reset"));
        return plan;
    }

    /** Executes the reset, and returns what it has done. */
    private Plan execute(Stopped stopped) {
        stopped.await();
        Plan plan = new ResetPlanner(request, operation, scope, interrupted).plan();
        // Without applications, the progress is recorded under the id of the pipeline.
        Set<String> marked = plan.offsets().isEmpty()
                ? Set.of(request.pipelineId())
                : plan.offsets().keySet();
        if (plan.changesAnything()) {
            keepShareGroupsComplete(plan);
            stopped.change(marked, new ResetState.PendingReset(plan.journal().toJson()), () -> change(plan));
        }
        return plan;
    }

    /** An emptied topic is a new one for a share group. At {@code latest}, the group would skip the first results. */
    private void keepShareGroupsComplete(Plan plan) {
        for (String group :
                cluster.shareGroupsReading(plan.journal().emptied().keySet()).keySet()) {
            if (!cluster.admin().startShareGroupAtEarliest(group)) {
                plan.notes()
                        .add("the settings of share group " + group + " could not be changed, so it may skip the new"
                                + " results; set its share.auto.offset.reset=earliest before its workers start");
            }
        }
    }

    private void change(Plan plan) {
        plan.offsets().keySet().forEach(id -> cluster.application(id).keepProgress());
        if (!operation.isRecalculation()) {
            forgetDifferences();
        }
        request.graph().plugins().stream()
                .filter(plugin -> plugin.isSource() && scope.parts().contains(plugin))
                .forEach(this::deleteOffsets);
        Set<String> deleted = new TreeSet<>(plan.journal().emptied().keySet());
        plan.journal().deleted().values().forEach(deleted::addAll);
        cluster.delete(deleted);
        plan.rescaled().forEach(id -> cluster.application(id).keepOnlyRescale());
        plan.journal().emptied().forEach(cluster::createEmptied);
        plan.offsets().forEach((group, offsets) -> {
            Map<TopicPartition, Commit> commits = new HashMap<>();
            offsets.forEach((partition, offset) -> commits.put(partition, Commit.at(offset)));
            cluster.application(group).setCommits(commits);
        });
    }

    /** {@code splashdam run} treats a single application as a pipeline with the same id, and records its differences. */
    private void forgetDifferences() {
        new PipelineRecords(cluster.logClient(), request.pipelineId())
                .read()
                .update(
                        Provenance.TYPE,
                        scope.parts().stream().map(Part::key).toList(),
                        (key, entry) -> Provenance.of(Provenance.UNKNOWN, entry.writes()))
                .write();
    }

    /** The keys of Kafka Connect's offsets are JSON arrays that begin with the name of the connector. */
    private void deleteOffsets(PluginDefinition source) {
        String prefix = "[" + new StringNode(source.connector()) + ",";
        Stream.of(
                        PluginDefinition.groupOfWorkers(source.pipeline()) + "-offsets",
                        source.config().getOrDefault("offsets.storage.topic", ""))
                .filter(cluster.topics()::contains)
                .forEach(topic -> CompactedTopic.deleteKeys(
                        cluster.logClient(), topic, key -> key.startsWith(prefix), System.currentTimeMillis()));
    }
}
