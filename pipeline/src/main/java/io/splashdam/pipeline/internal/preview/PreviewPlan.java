package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.PreviewMark;
import io.splashdam.pipeline.internal.migration.PipelineMigration;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.recalculate.RenamedApplications;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which topics a preview copies, and which it compares. Immutable.
 *
 * @param definition the candidate, in which renamed applications have their former ids
 * @param graph its parts, whose inputs include the existing topics that their patterns select
 * @param existing the topics of the live log
 * @param provenance what the live results come from, by the keys of the parts
 * @param inputs the topics that applications read, and that none of them writes
 */
record PreviewPlan(
        PipelineDefinition definition,
        PartGraph graph,
        Set<String> existing,
        Map<String, Provenance> provenance,
        Set<String> inputs,
        List<ResultTopic> results) {

    /** Reads the live log, or throws a {@link PipelineException} if the candidate cannot run on a copy of it. */
    static PreviewPlan read(PipelineDefinition given, LogClient log, Map<String, List<String>> keyFields) {
        if (given.graph().applications().isEmpty()) {
            throw PipelineSettings.usage(
                    "pipeline " + given.id() + " has no application, so there are no results to compare");
        }
        if (PipelineMigration.isDue(log, given)) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "pipeline " + given.id()
                            + " has the format of an earlier release; first run it unchanged with this release");
        }
        PipelineDefinition definition = new RenamedApplications(given).withKeptIds(log);
        PartGraph graph = Request.of(log, definition, Duration.ZERO, any -> {}).graph();
        Metadata stored = new PipelineRecords(log, graph.id()).read();
        PreviewMark.refusal(stored, graph.id()).ifPresent(refusal -> {
            throw refusal;
        });
        Map<String, Provenance> provenance = stored.all(Provenance.TYPE);
        Set<String> inputs = new TreeSet<>();
        graph.applications().forEach(each -> inputs.addAll(each.inputs()));
        graph.applications().forEach(each -> inputs.removeAll(each.writtenTopics()));

        var plan = new PreviewPlan(definition, graph, log.topics(), provenance, inputs, List.of());
        plan.expectLiveVersion(log);
        return new PreviewPlan(definition, graph, plan.existing, provenance, inputs, plan.findResults(log, keyFields));
    }

    private void expectLiveVersion(LogClient log) {
        if (Stream.concat(applicationIds().stream(), formerIds().stream())
                .allMatch(id -> log.latestCommits(id).isEmpty())) {
            throw new PipelineException(
                    PipelineException.Reason.NOT_FOUND,
                    "pipeline " + graph.id()
                            + " has not run on this log, so there are no results to compare; name the log and the id of the live version");
        }
        applicationIds().forEach(id -> new StoredApplication(log, id).expectNothingPending());
        for (String topic : inputs) {
            if (!existing.contains(topic)) {
                throw new PipelineException(
                        PipelineException.Reason.NOT_FOUND,
                        "the live log has no topic " + topic
                                + ", and a preview runs no source; first add its source or its producer to the live version");
            }
        }
    }

    private List<ResultTopic> findResults(LogClient log, Map<String, List<String>> keyFields) {
        Set<String> names = new TreeSet<>();
        for (PipelineApplication each : graph.applications()) {
            names.addAll(each.outputs());
            // The candidate may no longer write a topic.
            stored(each).ifPresent(entry -> names.addAll(entry.writes()));
            if (each.hasUnknownOutputs()) {
                graph.topics().stream()
                        .map(TopicDefinition::name)
                        .filter(topic -> graph.allWritersOf(topic).isEmpty())
                        .forEach(names::add);
            }
        }
        names.removeAll(inputs);
        for (String topic : keyFields.keySet()) {
            if (!names.contains(topic)) {
                throw PipelineSettings.usage(PipelineRemedies.previewKey(topic)
                        + ": expected one of the topics with results, which are " + names);
            }
        }
        return names.stream()
                .map(topic -> ResultTopic.of(topic, graph, isCompacted(topic, log), keyFields.get(topic)))
                .toList();
    }

    /** The declarations count too, because the user may lack the permission to read the settings of a topic. */
    boolean isCompacted(String topic, LogClient log) {
        return (existing.contains(topic) && new Cluster(log).isCompacted(topic))
                || graph.applications().stream()
                        .anyMatch(each -> each.outline().restoredInputs().contains(topic))
                || graph.topics().stream()
                        .anyMatch(each -> each.name().equals(topic)
                                && each.settings()
                                        .getOrDefault("cleanup.policy", "")
                                        .contains("compact"));
    }

    Optional<Provenance> stored(Part part) {
        return Optional.ofNullable(provenance.get(part.key()));
    }

    List<String> applicationIds() {
        return graph.applications().stream().map(Part::id).toList();
    }

    /** Returns the ids of the applications that have run, and that the candidate has removed or renamed. */
    List<String> formerIds() {
        String prefix = Part.Kind.APPLICATION.keyPrefix();
        return provenance.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .filter(id -> !applicationIds().contains(id))
                .toList();
    }

    /** Returns the topics that an application of {@link #formerIds} has written. */
    Set<String> formerOutputs(String id) {
        return Objects.requireNonNull(provenance.get(Part.Kind.APPLICATION.keyPrefix() + id))
                .writes();
    }

    /** Returns the ids of the live applications whose results may be compared. */
    List<String> liveIds() {
        Set<String> compared = resultNames();
        return Stream.concat(
                        applicationIds().stream(),
                        formerIds().stream().filter(id -> !Collections.disjoint(formerOutputs(id), compared)))
                .toList();
    }

    /** Returns the names of the results that exist in the live log. */
    Set<String> resultNames() {
        return results.stream()
                .map(ResultTopic::name)
                .filter(existing::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns sentences about the differences that need not come from the edit, and about those that may stay hidden. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (PipelineApplication each : graph.applications()) {
            stored(each).stream()
                    .flatMap(entry -> entry.reasons().stream())
                    .forEach(reason -> notes.add(describe(each, reason)));
        }
        for (String id : formerIds()) {
            Set<String> left = new TreeSet<>(formerOutputs(id));
            left.removeAll(resultNames());
            left.forEach(topic ->
                    notes.add("topic " + topic + " is not compared, because this version has no application " + id));
        }
        results.stream()
                .filter(ResultTopic::mayHideRows)
                .forEach(topic -> notes.add("topic " + topic.name()
                        + " has the updates of a table under new keys. If several rows share a key,"
                        + " only the last one is compared; name the fields of a row's key with "
                        + PipelineRemedies.previewKey(topic.name())));
        return notes;
    }

    private static String describe(Part application, Reason reason) {
        if (reason.cause() == Cause.CHANGED || reason.cause() == Cause.ACCEPTED) {
            return "the live results of " + application
                    + (reason.since().isEmpty() ? " are partly" : " before " + reason.since() + " are")
                    + " from an earlier version";
        }
        return "the live results of " + application + " differ from a replay: " + reason.text();
    }
}
