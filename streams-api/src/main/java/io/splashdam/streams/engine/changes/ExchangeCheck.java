package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks and carries out a change of the exchange (docs/internals/order.md#exchanges). Used by one thread. */
final class ExchangeCheck {
    private static final String WITHOUT_VALUES = "without.values";

    private final ProcessorTopology topology;
    private final String applicationId;
    private final ExecutionPlan plan;
    private final LogClient logClient;
    private final StoreDefinition recorded;
    private final List<String> existing;
    private final @Nullable ExchangeMode before;
    private final ExchangeMode exchange;
    private final Map<TopicPartition, Long> drainedUpTo = new HashMap<>();
    private final String problem;

    /** @param isEarly see {@link ChangeCheck} */
    ExchangeCheck(ExecutionPlan plan, EarlierRuns earlier, LogClient logClient, boolean isEarly) {
        this.plan = plan;
        this.topology = plan.topology();
        this.applicationId = earlier.applicationId();
        this.logClient = logClient;
        this.recorded = earlier.entry(StoreDefinitions.EXCHANGE);
        this.existing = earlier.repartitions(topology);
        this.before = earlier.exchange(topology);
        this.exchange = plan.exchange();
        this.problem = isEarly ? "" : findProblem();
    }

    static StoreDefinition entry(ExecutionPlan plan) {
        String withoutValues = plan.topology().repartitions().stream()
                .map(Repartition::topic)
                .filter(topic ->
                        plan.exchange() == ExchangeMode.PACKED && RequiredSerdes.isValueless(plan.topology(), topic))
                .collect(Collectors.joining(","));
        return new StoreDefinition(
                Map.of(StoreDefinition.EXCHANGE, plan.exchange().toString(), WITHOUT_VALUES, withoutValues));
    }

    private String findProblem() {
        List<String> lackingValues = List.of(recorded.get(WITHOUT_VALUES).split(","));
        List<String> changed = existing.stream()
                .filter(topic ->
                        isChanged() || (lackingValues.contains(topic) && !RequiredSerdes.isValueless(topology, topic)))
                .toList();
        if (!isChanged() && changed.isEmpty()) {
            return "";
        }
        String change =
                isChanged() ? "cannot replace exchange=" + before : "has left out values that the topology now reads";
        if (logClient.hasInstances(applicationId)) {
            return change
                    + ", and instances are running. Stop them all; one that was killed counts until its session expires";
        }
        StateReader reader = new StateReader(logClient, applicationId);
        changed.forEach(topic -> drainedUpTo.putAll(reader.ends(ExchangeMode.physical(applicationId, topic))));
        List<String> unread = changed.stream().filter(reader::hasUnread).toList();
        return unread.isEmpty()
                ? ""
                : change + ", and there are unread rows in " + String.join(", ", unread)
                        + ". Stop the input, and run the application as it was until it has caught up";
    }

    /** Returns how joins can differ from those of a local exchange, or an empty text. */
    String effectOnJoins() {
        List<String> joins =
                exchange.hasTopics() ? DeclaredState.unorderedTableJoins(topology, plan::isUnordered) : List.of();
        return joins.isEmpty()
                ? ""
                : "does not keep the order of time, so behind a backlog " + String.join(" and ", joins)
                        + " can see earlier or later rows of its other input. exchange=local keeps the order, with one active instance";
    }

    /** Returns what a change that is not refused can do to results, or an empty text. */
    private String risk() {
        if (before == ExchangeMode.PACKED && exchange == ExchangeMode.TOPIC) {
            return "makes the offsets of repartitioned records go back, so recordMetadata() can repeat earlier values";
        }
        return before == ExchangeMode.LOCAL ? effectOnJoins() : "";
    }

    ExchangeMode exchange() {
        return exchange;
    }

    boolean isChanged() {
        return before != null && before != exchange;
    }

    /** Returns true if the application must not start, whatever {@code state.changes} is. */
    boolean isRefused() {
        return !problem.isEmpty();
    }

    /** Returns the entry of the plan, which a topology that has never repartitioned does not have. */
    Optional<StateChange> change() {
        StateChange.Outcome outcome = isChanged() || isRefused()
                ? StateChange.Outcome.CHANGED
                : before == null ? StateChange.Outcome.NEW : StateChange.Outcome.KEPT;
        if (before == null && topology.repartitions().isEmpty()) {
            return Optional.empty();
        }
        String risk = isRefused() ? "" : risk();
        String confirmation = risk.isEmpty() ? "" : "exchange@" + exchange;
        return Optional.of(new StateChange("exchange", "exchange " + exchange, outcome, problem + risk, confirmation));
    }

    /** Returns what has to be recorded for the next run, if anything. */
    Map<String, StoreDefinition> unrecorded() {
        Map<String, String> fields = entry(plan).fields();
        boolean isImplied = recorded.fields().isEmpty()
                && (exchange == ExchangeMode.TOPIC || topology.repartitions().isEmpty());
        return isImplied || fields.equals(recorded.fields())
                ? Map.of()
                : Map.of(StoreDefinitions.EXCHANGE, new StoreDefinition(fields));
    }

    /** Carries out a change. The repartition topics must exist. If it is interrupted, the next start repeats it. */
    void apply(long nowMs) {
        try {
            if (exchange.hasTopics()) {
                RepartitionOffsets.commit(topology, applicationId, logClient, drainedUpTo);
            }
            StoreDefinitions.write(logClient, applicationId, unrecorded(), nowMs);
        } catch (LogAccessFailure e) {
            // Another instance may have done it, and have joined the group.
            if (!StoreDefinitions.read(logClient, applicationId)
                    .entrySet()
                    .containsAll(unrecorded().entrySet())) {
                throw e;
            }
        }
    }
}
