package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.commit.OpenCallsCheck;
import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.TaskCountChange;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the state of an application before it starts, and records the definitions of its stores. Used by one thread, except for the listener of generic serdes. */
public final class ChangeCheck {
    private static final Logger log = LoggerFactory.getLogger(ChangeCheck.class);

    private final String applicationId;
    private final AppSettings settings;
    private final LogClient logClient;

    private final ProcessorTopology topology;
    private final StateNames names;
    private final ExecutionPlan execution;
    private final boolean isEarly;

    private ExchangeCheck exchange;
    private DeclaredState declared;
    private StoredState stored;
    private StatePlan plan;
    private FillCheck.Plan fillPlan;
    private Fills fills = Fills.NONE;
    private Layout recordedLayout;
    private StateNames recordedNames;
    private boolean losesCalls;

    /**
     * Compares a plan with the log, and changes nothing.
     *
     * @param names those that have been applied to the topology of the plan
     * @param isEarly true while another version runs. The check then assumes that it will stop, and leave no unread records and no open calls
     */
    public ChangeCheck(
            ExecutionPlan execution,
            StateNames names,
            EarlierRuns earlier,
            AppSettings settings,
            LogClient logClient,
            boolean isEarly) {
        this.isEarly = isEarly;
        this.execution = execution;
        this.topology = execution.topology();
        this.applicationId = settings.applicationId();
        this.settings = settings;
        this.logClient = logClient;
        this.names = names;

        compare(earlier);
        if (!plan.conflicts().isEmpty() || !fillPlan.added.isEmpty()) {
            // Another instance may have created its topics after they were listed.
            compare(EarlierRuns.read(topology, settings, logClient));
        }
    }

    private void compare(EarlierRuns earlier) {
        Set<String> topics = earlier.topics();
        Map<String, StoreDefinition> definitions = new TreeMap<>(earlier.entries());
        definitions
                .keySet()
                .removeAll(Set.of(StoreDefinitions.EXCHANGE, StoreDefinitions.SUMMARY, StoreDefinitions.NAMES));
        definitions.keySet().removeIf(key -> key.startsWith(StoreDefinitions.LAYOUT));
        recordedLayout = earlier.layout();
        recordedNames = StateNames.ofLastRun(earlier);
        Map<String, StoreDefinition> schemas = new TreeMap<>(definitions);
        schemas.keySet().removeIf(key -> !key.startsWith(StoreDefinitions.SCHEMA));
        definitions.keySet().removeAll(schemas.keySet());
        definitions.values().stream()
                .flatMap(StoreSchemas::keyIds)
                .forEach(settings.serdes().registry()::keepKeyId);
        exchange = new ExchangeCheck(execution, earlier, logClient, isEarly);
        Map<Integer, Integer> tasks = execution.tasks().partitions();
        declared = DeclaredState.of(execution, names, settings);
        var fillCheck = new FillCheck(
                earlier.applicationId(), topology, logClient, id -> tasks.getOrDefault(id, 0), Map.copyOf(definitions));
        definitions.keySet().removeIf(key -> key.startsWith(StoreDefinitions.FILL));
        stored = topics.isEmpty()
                ? new StoredState(
                        definitions,
                        schemas,
                        Set.of(),
                        Set.of(),
                        any -> false,
                        any -> false,
                        any -> false,
                        any -> 0,
                        any -> Set.of(),
                        (store, classes) -> false,
                        (store, keys) -> Optional.empty(),
                        (store, before, now) -> false)
                : new StateReader(logClient, applicationId)
                        .read(topics, definitions, schemas, Comparison.storedNames(declared, names), isEarly);
        Comparison comparison = new Comparison(declared, stored, names);
        fillPlan = fillCheck.plan(comparison);
        losesCalls = !isEarly && hasCallsOfAnother(topology, topics);
        plan = StatePlan.of(applicationId, comparison, fillCheck, exchange.change(), settings.list(StatePlan.ALLOW));
    }

    /** Returns true if records wait for asynchronous calls at a place that the topology may not have, or could change a table during a fill. */
    private boolean hasCallsOfAnother(ProcessorTopology topology, Set<String> topics) {
        if (topics.stream().noneMatch(topic -> CallStore.isChangelog(applicationId, topic))) {
            return false;
        }
        boolean isLocal = exchange.exchange() == ExchangeMode.LOCAL;
        return OpenCallsCheck.stored(applicationId, logClient).values().stream()
                .anyMatch(calls -> !fillPlan.added.isEmpty()
                        || (calls.layout() != CallStore.layoutOfCalls(topology, isLocal)
                                && calls.layout() != CallStore.layoutOfEdges(topology, isLocal)));
    }

    /** Returns the exchange with which the application runs. */
    public ExchangeMode exchange() {
        return exchange.exchange();
    }

    /** Returns what a start does with the state. */
    public StatePlan plan() {
        return plan;
    }

    /** Returns other names if the state has conflicts, and there is only one way to pair its stores with those of the topology. */
    public Optional<StateNames> onlyPairing() {
        if (plan.conflicts().isEmpty() || names.isGiven() || Profile.isKafkaStreams()) {
            return Optional.empty();
        }
        return new OnlyPairing(declared, stored, recordedNames, settings.list(StatePlan.ALLOW)).replacing(names);
    }

    /** Returns true if each store that continues with the data of another name can use that data. */
    public boolean fitsItsNames() {
        boolean hasNewNameInCode = names.stored().keySet().stream()
                .anyMatch(name -> !GeneratedNames.isGenerated(name)
                        && !recordedNames.stored().containsKey(name));
        if (hasNewNameInCode) {
            // Together with another change, a new name may be meant to let its store start empty.
            return plan.changes().stream().allMatch(change -> change.problem().isEmpty());
        }
        return plan.conflicts().stream()
                .filter(change -> change.outcome() == StateChange.Outcome.CHANGED)
                .noneMatch(change -> names.stored().containsKey(change.name()));
    }

    /**
     * Checks that the application may start.
     *
     * @throws StartFailure if there is a conflict and {@code state.changes} is {@code fail}, or a store has another number of tasks
     * @throws ConfigException if {@code state.changes.allow} has an unknown name
     */
    public void verify() {
        if (losesCalls) {
            throw new StartFailure(
                    StartFailure.Kind.CHANGED_STATE,
                    "Application " + applicationId
                            + " has stored records that wait for mapAsync, and its topology or exchange has"
                            + " changed. Run the previous version until these calls have ended, or start with empty state with "
                            + Remedy.START_AGAIN);
        }
        if (exchange.isRefused()
                || (!plan.conflicts().isEmpty()
                        && settings.text("state.changes").equals("fail"))) {
            throw new StartFailure(StartFailure.Kind.CHANGED_STATE, plan.explanation());
        }
        if (new Comparison(declared, stored, names).taskCountChanges().anyMatch(TaskCountChange::isRefused)) {
            throw new StartFailure(StartFailure.Kind.MISCONFIGURED_INTERNAL_TOPIC, plan.explanation());
        }
        for (String entry : settings.list(StatePlan.ALLOW)) {
            String name = entry.replaceFirst("@.*", "");
            if (!stored.definitions().containsKey(name)
                    && !declared.repartitions().contains(name)
                    && plan.changes().stream().noneMatch(change -> change.name().equals(name))) {
                throw new ConfigException(StatePlan.ALLOW + " names " + name + ", but application " + applicationId
                        + " has no such store or repartition topic; remove the entry");
            }
        }
    }

    /** Logs the changes and records the definitions. Called after all checks, and before the first record. */
    public void record(long nowMs) {
        if (!plan.conflicts().isEmpty()) {
            log.warn("{}\nIt starts anyway, because state.changes is warn.", plan.explanation());
        }
        reportTwins();
        if (exchange() == ExchangeMode.LOCAL && settings.exchange(logClient) != ExchangeMode.LOCAL) {
            log.warn(
                    "Application {} has one active instance, with exchange=local, because {}. With {}, instances share its tasks, if that keeps the order",
                    applicationId,
                    execution.reasonForOneInstance(),
                    Remedy.rescale("N").toString());
        }
        // Programs for Kafka Streams have never had this order, and processing.order=arrival gives it up.
        String effect = settings.text("processing.order").equals("arrival") ? "" : exchange.effectOnJoins();
        if (!effect.isEmpty()) {
            log.warn("Application {}: exchange={} {}", applicationId, exchange(), effect);
        }
        // The layout and the steps come first, because an application or a store with a definition is no longer new.
        Map<String, StoreDefinition> changed = new LinkedHashMap<>();
        boolean hasState =
                !declared.stores().isEmpty() || !declared.repartitions().isEmpty();
        if (hasState) {
            changed.putAll(EarlierRuns.changes(recordedLayout, execution.layout()));
        }
        changed.putAll(fillPlan.added);
        fills = new Fills(StoreDefinitions.topic(applicationId), fillPlan.open);
        declared.stores().forEach(store -> addDefinition(store, changed));
        for (StateChange change : plan.changes()) {
            if (change.outcome() == StateChange.Outcome.GIVEN_UP) {
                log.warn(
                        "Application {} no longer uses its {}. The topic, if any, is not deleted",
                        applicationId,
                        change.label().contains(change.name())
                                ? change.label()
                                : change.label() + ", " + change.name());
                changed.put(change.name(), stored.definition(change.name()).with(StoreDefinition.GIVEN_UP, "true"));
            }
        }
        // Compares the fields, because the first call of a record's equals makes the JVM generate classes.
        changed.entrySet()
                .removeIf(each -> each.getValue()
                        .fields()
                        .equals(stored.definition(each.getKey()).fields()));
        addNames(changed);
        trackGenericSchemas(changed, nowMs);
        // A repartition topic that is used again loses its mark.
        declared.repartitions().stream()
                .map(names::storedName)
                .filter(topic -> stored.definition(topic).isGivenUp())
                .forEach(topic -> changed.put(topic, StoreDefinition.UNKNOWN));
        if (!exchange.isChanged()) {
            changed.putAll(exchange.unrecorded());
        }
        if (!changed.isEmpty()) {
            boolean isRecorded = EarlierRuns.ifAllowed(
                    applicationId,
                    "record the definitions of its stores",
                    () -> {
                        StoreDefinitions.write(logClient, applicationId, changed, nowMs);
                        return true;
                    },
                    false);
            if (!isRecorded && !fillPlan.open.isEmpty()) {
                skipFills();
            }
            if (!isRecorded && exchange() == ExchangeMode.PACKED && changed.containsKey(StoreDefinitions.EXCHANGE)) {
                throw new StartFailure("Application " + applicationId + " cannot record exchange=packed in topic "
                        + StoreDefinitions.topic(applicationId)
                        + ", so its next start could not read its repartition topics."
                        + " Allow it to create, write and read this topic, or set exchange=topic");
            }
        }
    }

    private void addNames(Map<String, StoreDefinition> changed) {
        Map<String, String> kept = names.entry().fields();
        if (kept.equals(recordedNames.stored())) {
            return;
        }
        changed.put(StoreDefinitions.NAMES, names.entry());
        if (!kept.isEmpty()) {
            log.info(
                    "Application {} keeps the state of renamed stores; the new and old names are {}",
                    applicationId,
                    names);
        }
    }

    /** The listener runs in the threads that write, so an id is recorded before any entry contains it. */
    private void trackGenericSchemas(Map<String, StoreDefinition> changed, long nowMs) {
        List<StoreSchemas> sides = declared.stores().stream()
                .flatMap(store -> store.schemas().stream())
                .toList();
        sides.stream()
                .flatMap(side -> side.lostEntries(stored.schemas()))
                .forEach(key -> changed.put(key, StoreDefinition.UNKNOWN));
        Set<String> known = new HashSet<>(stored.schemas().keySet());
        known.removeAll(changed.keySet());
        if (sides.stream().anyMatch(StoreSchemas::isGeneric)) {
            settings.serdes().registry().onGenericSchema(each -> recordOnce(StoreSchemas.WRITTEN + each, known, nowMs));
        }
    }

    /** Other threads must wait until the entry is stored. */
    private synchronized void recordOnce(String key, Set<String> known, long nowMs) {
        Supplier<Boolean> write = () -> {
            StoreDefinitions.write(logClient, applicationId, Map.of(key, StoreDefinition.parse("used=true")), nowMs);
            return true;
        };
        try {
            if (!known.contains(key)) {
                EarlierRuns.ifAllowed(applicationId, "record the schemas of its stores", write, false);
                known.add(key);
            }
        } catch (RuntimeException e) {
            // No handler can skip a record after a retriable failure.
            throw new TimeoutException("The id of the schema cannot be recorded: " + e.getMessage(), e);
        }
    }

    private void skipFills() {
        String message = "Application " + applicationId + " cannot fill its new stores. Allow it to create, write and"
                + " read topic " + StoreDefinitions.topic(applicationId);
        if (settings.text("state.changes").equals("fail")) {
            throw new StartFailure(message);
        }
        log.warn("{}. It starts anyway, because state.changes is warn.", message);
        fills = Fills.NONE;
    }

    boolean hasFills() {
        return !fillPlan.open.isEmpty();
    }

    /** Returns the unfinished steps that fill new stores. Called after {@link #record}. */
    public Fills fills() {
        return fills;
    }

    /** A schema is written before the definition that refers to it. */
    private void addDefinition(DeclaredState.Store store, Map<String, StoreDefinition> changed) {
        String name = names.storedName(store.name());
        StoreDefinition definition = store.definition();
        for (StoreSchemas side : store.schemas()) {
            definition = side.record(definition, stored.definition(name), stored.schemas());
            if (!side.isGeneric() && !stored.schemas().containsKey(side.id())) {
                changed.put(side.id(), side.entry());
            }
        }
        StoreClasses classes = store.classes();
        if (classes != null) {
            definition = classes.record(definition, stored.definition(name), stored.schemas());
            if (classes.hasOldJson(definition)) {
                settings.serdes().registry().onOldValues(store.name());
            }
            if (!stored.schemas().containsKey(classes.id())) {
                changed.put(classes.id(), classes.entry());
            }
        }
        changed.put(name, definition);
    }

    /** Completes a change of the exchange or of repartitionings. Called after {@link #record}, when the repartition topics exist. */
    public void onTopicsCreated(long nowMs) {
        if (exchange.isChanged()) {
            exchange.apply(nowMs);
            log.info("Application {} has changed its exchange to {}", applicationId, exchange());
        }
        List<DeclaredState.Store> moved = declared.stores().stream()
                .filter(store -> store.definition()
                        .differs(StoreDefinition.REPARTITIONS, stored.definition(names.storedName(store.name()))))
                .toList();
        try {
            if (!moved.isEmpty()) {
                moveTimes(moved);
            }
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            log.warn(
                    "Application {} cannot move the stream times of {} to their new tasks: {}. Unless another instance has done so,"
                            + " closed windows can open again",
                    applicationId,
                    moved.stream().map(DeclaredState.Store::name).toList(),
                    e.getMessage());
        }
    }

    private void moveTimes(List<DeclaredState.Store> moved) {
        MovedTimes times = new MovedTimes(logClient, applicationId);
        for (DeclaredState.Store store : moved) {
            String name = names.storedName(store.name());
            for (String topic : store.topicsOfTask()) {
                boolean isRepartition = topology.isRepartition(topic);
                if (isRepartition && !exchange().hasTopics()) {
                    times.moveBehind(
                            name, store.inputs(), execution.tasks().partitions().getOrDefault(store.subTopology(), 0));
                } else {
                    times.moveTo(name, exchange().topic(topology, applicationId, topic), isRepartition);
                }
            }
        }
        times.commit();
    }

    private void reportTwins() {
        declared.stores().stream()
                .filter(store -> GeneratedNames.isGenerated(store.name()))
                .collect(Collectors.groupingBy(store -> List.of(
                        GeneratedNames.withoutNumber(store.name()),
                        store.definition().signature())))
                .values()
                .stream()
                .filter(twins -> twins.size() > 1)
                .forEach(twins -> log.info(
                        "Application {}: the stores {} have generated names and equal definitions. If their operators are"
                                + " exchanged, each continues with the data of the other; give them names",
                        applicationId,
                        twins.stream().map(DeclaredState.Store::label).toList()));
    }
}
