package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.task.RequiredSerdes;
import io.splashdam.streams.engine.time.OrderPlan;
import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the exchange of an application, and checks a change of it (ADR 90). An application keeps the exchange of its
 * last run unless the setting names another one. Used by one thread.
 */
final class ExchangeCheck {
    private static final String WITHOUT_VALUES = "without.values";

    private final ProcessorTopology topology;
    private final String applicationId;
    private final AppSettings settings;
    private final LogClient logClient;
    private final StoreDefinition recorded;
    private final Function<ExchangeMode, OrderPlan> orderWith;
    private final List<String> existing;
    private final @Nullable ExchangeMode before;
    private final ExchangeMode exchange;
    private final Map<TopicPartition, Long> drainedUpTo = new HashMap<>();
    private final String problem;

    /**
     * @param topics all topics of the log
     * @param recorded what the last run has written, or {@link StoreDefinition#UNKNOWN}
     */
    ExchangeCheck(
            ProcessorTopology topology,
            AppSettings settings,
            LogClient logClient,
            Set<String> topics,
            StoreDefinition recorded,
            Function<ExchangeMode, OrderPlan> orderWith) {
        this.topology = topology;
        this.applicationId = settings.applicationId();
        this.settings = settings;
        this.logClient = logClient;
        this.recorded = recorded;
        this.orderWith = orderWith;
        this.existing = repartitions()
                .filter(topic -> topics.contains(ExchangeMode.physical(applicationId, topic)))
                .toList();
        String name = recorded.get(StoreDefinition.EXCHANGE);
        // Kafka Streams records nothing.
        this.before = !name.isEmpty() ? ExchangeMode.of(name) : existing.isEmpty() ? null : ExchangeMode.TOPIC;
        this.exchange = settings.exchange().orElseGet(() -> before != null ? before : ofNewApplication());
        expectSupported(settings);
        this.problem = findProblem();
    }

    private Stream<String> repartitions() {
        return topology.repartitions().stream().map(Repartition::topic);
    }

    /** Returns the default of the log, unless only another exchange keeps the order. */
    private ExchangeMode ofNewApplication() {
        ExchangeMode byDefault = logClient.defaultExchange();
        if (topology.repartitions().isEmpty()) {
            return byDefault;
        }
        if (byDefault == ExchangeMode.TOPIC
                && settings.text("processing.order").equals("time")
                && orderWith.apply(ExchangeMode.PACKED).isOrdered()) {
            throw new StartFailure("Application " + applicationId
                    + " has processing.order=time, but would get exchange=topic, with which a backlog can make"
                    + " records late. That is the default with interceptors, a client supplier or partitioner.class, and in the jar that replaces Kafka Streams."
                    + (logClient.hasOwnPartitioner()
                            ? " Replace partitioner.class and partitioner.ignore.keys by a StreamPartitioner"
                            : " Set exchange=packed, whose clients see blocks of records")
                    + ", or set processing.order=arrival");
        }
        // If neither keeps it, the refusal of the local exchange names a topic that the user can replace.
        return Stream.of(byDefault, ExchangeMode.PACKED)
                .filter(each -> orderWith.apply(each).gaps().isEmpty())
                .findFirst()
                .orElse(ExchangeMode.LOCAL);
    }

    private Stream<DeclaredState.Store> stores(AppSettings settings) {
        return DeclaredState.of(topology, settings, ExchangeMode.PACKED, part -> 0).stores().stream();
    }

    private List<String> unorderedJoins(ExchangeMode assumed) {
        return DeclaredState.unorderedTableJoins(topology, DeclaredState.unordered(topology, settings, assumed));
    }

    private void expectSupported(AppSettings settings) {
        if (topology.repartitions().isEmpty()) {
            return;
        }

        if (exchange == ExchangeMode.TOPIC && topology.hasWatermarks()) {
            throw new StartFailure("With exchange=topic, watermarks do not pass the repartition topics "
                    + repartitions().toList() + "; set exchange=packed");
        }
        if (exchange == ExchangeMode.PACKED && logClient.hasOwnPartitioner()) {
            throw new StartFailure(
                    "With exchange=packed, the producer's partitioner does not see repartitioned records; set"
                            + " exchange=topic, or replace partitioner.class and partitioner.ignore.keys by a StreamPartitioner");
        }
        if (!topology.hasWatermarks()) {
            return;
        }
        for (DeclaredState.Store store : stores(settings).toList()) {
            for (String topic : store.unordered()) {
                boolean isHeld = overtakesHeldRecords(topic);
                if (carriesWatermarks(topic) && (isHeld || exchange.hasTopics())) {
                    throw new StartFailure("Store " + store.label() + " gets records through " + topic
                            + ", which leads back to the tasks that it comes from, so that their watermark would overtake these records; "
                            + (isHeld
                                    ? "remove the operator or withTtl that holds them, or "
                                    : "set exchange=local, or ")
                            + "repartition() the other input of the join or merge too");
                }
            }
        }
    }

    private boolean carriesWatermarks(String topic) {
        OrderPlan plan = OrderPlan.alone(applicationId, false, topology);
        return plan.before(topic).stream().anyMatch(part -> plan.watermarkBoundMs(part) >= 0);
    }

    /** The reader of a topic that leads back learns too late what is held before that topic. */
    private boolean overtakesHeldRecords(String topic) {
        return !new Upstream(topology).holdersBefore(List.of(topic)).isEmpty();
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

    /** Says why the application has {@code exchange=local} although that is neither set nor the default. */
    String reasonForLocal() {
        List<String> returning = topology.subTopologies().stream()
                .map(SubTopology::id)
                .map(orderWith.apply(ExchangeMode.LOCAL)::returningTopics)
                .flatMap(Set::stream)
                .distinct()
                .sorted()
                .toList();
        return returning.isEmpty()
                ? "it has run so before"
                : "operators need the order of records that come back through " + String.join(", ", returning);
    }

    /** Returns how joins can differ from those of a local exchange, or an empty text. */
    String effectOnJoins() {
        List<String> joins = exchange.hasTopics() ? unorderedJoins(exchange) : List.of();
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
        String withoutValues = repartitions()
                .filter(topic -> exchange == ExchangeMode.PACKED && RequiredSerdes.isValueless(topology, topic))
                .collect(Collectors.joining(","));
        Map<String, String> fields =
                Map.of(StoreDefinition.EXCHANGE, exchange.toString(), WITHOUT_VALUES, withoutValues);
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
