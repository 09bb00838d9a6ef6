package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.changes.StatePlan;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RepartitionTopics;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.restore.StartOffsets;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.task.JoinPlacement;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Describes what a start would do, for the command {@code plan}. It changes nothing, so another instance may run. Used by one thread. */
public final class StartPreview {
    private final InstanceContext context;
    private final Planning.Start start;
    private final Set<String> plannedTopics;

    /** Describes the tasks. {@code text} explains all of it to people. */
    public record Tasks(
            int maxInstances,
            int threads,
            int workingThreads,
            List<Stage> stages,
            List<String> findings,
            String text) {}

    /** Describes a sub-topology like {@link ExecutionPlan.Stage}. */
    public record Stage(
            int id,
            int tasks,
            List<String> reads,
            Map<String, String> inserted,
            List<String> calls,
            List<String> writes,
            List<String> costs) {}

    /** Describes what happens to a store or a topic, which messages call {@code label}. The outcome is in lower case. */
    public record Change(String name, String label, String outcome, boolean isConflict, String problem) {}

    StartPreview(Planning planning, InstanceContext context, Map<String, Integer> planned) {
        this.context = context;
        this.start = planning.examine(planned);
        this.plannedTopics = planned.keySet();
        RequiredSerdes.check(
                plan().topology(),
                context.settings().serdes(),
                plan().exchange().omitsValues());
    }

    public String applicationId() {
        return context.applicationId();
    }

    public Tasks tasks() {
        return tasksOf(plan());
    }

    /** Describes the tasks that a start would have after a rescale. */
    public static Tasks tasksAfter(Rescaling rescaling) {
        return tasksOf(rescaling.plan());
    }

    private static Tasks tasksOf(ExecutionPlan plan) {
        List<Stage> stages = plan.stages().stream()
                .map(it ->
                        new Stage(it.id(), it.tasks(), it.reads(), it.inserted(), it.calls(), it.writes(), it.costs()))
                .toList();
        return new Tasks(
                plan.maxInstances(),
                plan.threads().setting().count(),
                plan.threads().working(),
                stages,
                plan.findings(),
                plan.explain());
    }

    public List<Change> changes() {
        StatePlan state = state();
        return state.changes().stream()
                .map(change -> new Change(
                        change.name(),
                        change.label(),
                        change.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        state.conflicts().contains(change),
                        change.problem()))
                .toList();
    }

    /** Returns true if the topology does not match the state, so that a start would be refused. */
    public boolean hasConflicts() {
        return !state().conflicts().isEmpty();
    }

    /** Explains the conflicts. {@code keyPrefix} precedes the settings that it names, and {@code recalculation} is its first remedy. */
    public String explainConflicts(String keyPrefix, String recalculation) {
        return state().explanation(keyPrefix, recalculation);
    }

    public ExecutionPlan plan() {
        return start.plan();
    }

    public StatePlan state() {
        return start.changes().plan();
    }

    /**
     * Checks the state, and what a start checks only when it opens its topics and offsets.
     *
     * @throws StartFailure if a start would be refused
     */
    public void verify() {
        LogClient logClient = context.logClient();
        String id = context.applicationId();
        ProcessorTopology topology = plan().topology();
        var _ = ResetMarker.generation(logClient, id);
        start.changes().verify();
        if (plan().exchange() != ExchangeMode.TOPIC || !logClient.hasOwnPartitioner()) {
            Map<String, Integer> counts = plan().tasks().repartitionPartitionCounts();
            JoinPlacement.check(topology, context.settings().serdes(), topic -> counts.getOrDefault(topic, 0));
        }
        topology.globals().stream()
                .filter(subTopology ->
                        !plannedTopics.containsAll(subTopology.sources().get(0).topics()))
                .forEach(subTopology -> GlobalStores.partitions(topology, subTopology, logClient));
        if (plan().exchange().hasTopics()) {
            new RepartitionTopics(id, logClient, Map.of()).check(plan().tasks());
        }
        StartOffsets offsets = new StartOffsets(topology, plan().tasks(), context.engineConfig("0", 1), logClient);
        Set<TopicPartition> committed = logClient.latestCommittedOffsets(id).keySet();
        topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .filter(topic -> plan().exchange().hasTopics() || !topology.isRepartition(topic))
                .map(topic -> topology.logTopic(id, topic))
                .flatMap(topic -> IntStream.range(0, logClient.partitionCount(topic))
                        .mapToObj(number -> new TopicPartition(topic, number)))
                .filter(partition -> !committed.contains(partition))
                .forEach(offsets::checkUncommitted);
    }
}
