package io.splashdam.pipeline.internal.reset;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.runtime.TopicRetention;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Reads the cluster, and lists the steps of a reset. Changes nothing. */
final class ResetPlanner {
    private final Cluster cluster;
    private final Scope scope;
    private final Request request;
    private final Journal interrupted;
    private final Set<String> topics;

    private final ResetOperation operation;
    private final TopicOwners owners;
    private final Plan plan =
            new Plan(Journal.empty(), new TreeMap<>(), new TreeSet<>(), new ArrayList<>(), new ArrayList<>());

    /** @param interrupted the changes of earlier resets that have not finished */
    ResetPlanner(Request request, ResetOperation operation, Scope scope, Journal interrupted) {
        this.cluster = request.cluster();
        this.operation = operation;
        this.owners = new TopicOwners(cluster, request.graph(), interrupted);
        this.scope = scope;
        this.request = request;
        this.interrupted = interrupted;
        this.topics = cluster.topics();
    }

    Plan plan() {
        scope.applications().forEach(this::deleteInternalTopics);
        Set<String> deleted = new HashSet<>();
        plan.journal().deleted().values().forEach(deleted::addAll);
        scope.emptied().stream().filter(topic -> !deleted.contains(topic)).forEach(this::empty);
        for (Part part : scope.applications()) {

            setOffsets(part);
            step(
                    "delete state",
                    request.stateDirectory(part).resolve(part.id()),
                    "other machines delete theirs at the next start");
            plan.notes()
                    .add(part.key()
                            + ": its outputs keep their records unless you add --empty-topic, so their readers get"
                            + " the results twice; for an application of a pipeline, use `recalculate` instead");
        }
        noteOtherReaders();
        return plan;
    }

    private void deleteInternalTopics(Part part) {
        boolean hasTopology = owners.namesOfTopology(part.id()).isPresent();
        InternalTopics found = owners.internalTopics(part);
        boolean isRescaled = cluster.application(part.id()).isRescaled();
        if (isRescaled && operation.isRecalculation()) {
            found.own().remove(part.id() + StoredApplication.DEFINITIONS);
            plan.rescaled().add(part.id());
        } else if (isRescaled) {
            plan.notes()
                    .add(part.key() + " loses the tasks that a rescale has added; start it once, and rescale it again");
        }
        for (String topic : found.doubtful()) {
            String doubt = "topic " + topic + " may belong to " + part.key() + " or to something else";
            if (operation.emptied().contains(topic)) {
                found.own().add(topic);
            } else if (!operation.kept().contains(topic) && !hasTopology) {
                throw new PipelineException(Reason.INVALID, doubt + "; add --empty-topic or --keep-topic " + topic);
            }
        }
        // The user may know better if only the name says that a topic is internal.
        found.own()
                .removeIf(topic -> operation.kept().contains(topic)
                        && !owners.claims(part.id()).contains(topic));
        for (String topic : found.own()) {
            if (operation.kept().contains(topic)) {
                throw new PipelineException(
                        Reason.INVALID,
                        "--keep-topic " + topic + ": it has the state of " + part.key() + "; remove the option");
            }
            step("delete topic", topic, "internal topic of " + part.id());
        }
        plan.journal().deleted().put(part.id(), found.own());
    }

    private void empty(String topic) {
        Journal.Topic before = interrupted.emptied().get(topic);
        if (before == null && !topics.contains(topic)) {
            return;
        }
        Journal.Topic wanted = before != null ? before : cluster.describe(topic);
        PipelineDefinition definition = request.definition();
        if (definition != null) {
            BrokerRetention brokers = BrokerRetention.of(cluster.logClient(), definition.id());
            Map<String, String> settings =
                    new TopicRetention(definition.graph()).renewed(topic, wanted.config(), brokers);
            wanted = new Journal.Topic(wanted.partitions(), wanted.replicationFactor(), settings);
        }
        for (TopicDefinition declared : request.graph().topics()) {
            wanted = declared.name().equals(topic) ? wanted.with(declared) : wanted;
        }
        plan.journal().emptied().put(topic, wanted);
        step("empty topic", topic, "created again with its settings and partitions=" + wanted.partitions());
    }

    private void setOffsets(Part part) {
        Map<TopicPartition, Long> next = new HashMap<>();
        for (String topic : part.inputsWithOffsets()) {
            Journal.Topic emptied = plan.journal().emptied().get(topic);
            if (emptied != null) {
                IntStream.range(0, emptied.partitions())
                        .forEach(number -> next.put(new TopicPartition(topic, number), 0L));
                step("set offsets", part.id(), topic + " from its beginning");
            } else if (topics.contains(topic)) {
                next.putAll(start(part, topic));
            }
        }
        plan.offsets().put(part.id(), next);
    }

    private Map<TopicPartition, Long> start(Part part, String topic) {
        boolean isTable =
                part instanceof PipelineApplication known && known.outline().readsAsTable(topic);
        // The old records of an output that is kept would be counted together with the new ones.
        boolean isOutput = scope.isWrittenAgain(topic) && !request.graph().mayHaveInput(topic);
        Start start = isOutput ? Start.END : isTable ? Start.BEGINNING : operation.start();
        Map<TopicPartition, Long> offsets = cluster.offsets(topic, start);
        step(
                "set offsets",
                part.id(),
                topic + " from " + start.text() + (isTable && !isOutput ? ", as a table " : " ") + offsets.values());
        Map<TopicPartition, Long> first = cluster.offsets(topic, Start.BEGINNING);
        if (!start.equals(Start.END)
                && first.entrySet().stream()
                        .anyMatch(each -> each.getValue() > 0 && each.getValue().equals(offsets.get(each.getKey())))) {
            plan.notes()
                    .add("topic " + topic + " no longer has its records before the offsets " + first.values()
                            + ", so the new results of " + part.id() + " lack them");
        }
        if (start.time() != null) {
            boolean readsAll = offsets.equals(first);
            boolean readsNone = offsets.equals(cluster.offsets(topic, Start.END));
            // Both are true for an empty topic.
            if (readsAll != readsNone) {
                plan.notes()
                        .add(part.id() + " reads " + (readsAll ? "all" : "none") + " of the records in topic " + topic
                                + ", because " + (readsAll ? "none is" : "all are") + " before " + start.text()
                                + "; the timestamps in the log count, not those of a timestamp extractor");
            }
        }
        return offsets;
    }

    private void noteOtherReaders() {
        Set<String> others = plan.journal().emptied().isEmpty() ? Set.of() : request.groupsBesides(scope.parts());
        for (String group : others) {
            Set<String> read = new TreeSet<>(cluster.topicsReadByOther(group));
            read.retainAll(plan.journal().emptied().keySet());
            if (!read.isEmpty()) {
                plan.notes()
                        .add("group " + group + " also reads " + read
                                + ", and gets the results again; reset it if it has state");
            }
        }
        cluster.shareGroupsReading(plan.journal().emptied().keySet())
                .forEach(
                        (group, read) -> plan.notes()
                                .add(
                                        "share group " + group + " also reads " + read
                                                + ", and gets all new results as jobs; for that, it gets share.auto.offset.reset=earliest"));
    }

    private void step(String action, Object name, String detail) {
        plan.steps().add(new ResetReport.Step(action, name.toString(), detail));
    }
}
