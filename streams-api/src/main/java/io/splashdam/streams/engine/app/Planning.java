package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.changes.ChangeCheck;
import io.splashdam.streams.engine.changes.EarlierRuns;
import io.splashdam.streams.engine.changes.Neighbors;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.changes.SampledKeys;
import io.splashdam.streams.engine.changes.SeparateApplications;
import io.splashdam.streams.engine.changes.StateNames;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.migration.ApplicationMigration;
import io.splashdam.streams.engine.plan.Catalog;
import io.splashdam.streams.engine.plan.Draft;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.plan.MoreTasks;
import io.splashdam.streams.engine.plan.Planner;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads from the log what the {@link Planner} needs for one application, and calls it. Thread-safe. */
final class Planning {
    private final ProcessorTopology declared;
    private final InstanceContext context;
    private final AppSettings settings;
    private final LogClient logClient;
    private final Discovery discovery;
    private volatile @Nullable Known known;

    /** Counts the changes of the layouts of the other applications in the pipeline. */
    private final AtomicInteger changesOfOthers = new AtomicInteger();

    /** The end of the topic with the layout when {@link #followOtherInstances} has read it. */
    private volatile long followedOffset;

    /** The layout that the next plan begins with. Null before the start. */
    private volatile @Nullable Layout running;

    /** @param topology has the names under which its stores keep their data */
    private record Known(EarlierRuns runs, StateNames names, ProcessorTopology topology, SampledKeys keys) {}

    /** Holds what a start would do. */
    record Start(ExecutionPlan plan, ChangeCheck changes, SeparateApplications separate) {}

    /** Holds the arguments of {@link Planner#plan}. */
    record Input(Draft draft, List<OrderedApplication> others, Neighbors neighbors) {
        ExecutionPlan plan() {
            return Planner.plan(draft, others, neighbors.chain());
        }
    }

    Planning(ProcessorTopology declared, InstanceContext context) {
        this.declared = declared;
        this.context = context;
        this.settings = context.settings();
        this.logClient = context.logClient();
        this.discovery = new Discovery(settings.applicationId(), logClient);
    }

    Discovery discovery() {
        return discovery;
    }

    /**
     * Plans a start, and compares the plan with the state. Changes nothing, except that it migrates an earlier format.
     *
     * @param planned the numbers of partitions of topics that count as existing
     * @throws StartFailure if the application cannot run
     */
    Start examine(Map<String, Integer> planned) {
        return examine(planned, false);
    }

    /** @param isEarly true while another version runs; see {@link ChangeCheck} */
    Start examine(Map<String, Integer> planned, boolean isEarly) {
        StartChecks.checkPatterns(declared, context, topics(logClient, planned));
        Known recorded = readEarlierRuns();
        Start start = examine(recorded, planned, isEarly);
        Optional<StateNames> pairing = start.changes().onlyPairing();
        if (pairing.isEmpty()) {
            return start;
        }
        // The plan depends on the state, so the other names need another plan.
        Start paired =
                examine(withNames(EarlierRuns.read(declared, settings, logClient), pairing.get()), planned, isEarly);
        if (paired.changes().fitsItsNames()) {
            return paired;
        }
        known = recorded;
        return start;
    }

    private Start examine(Known state, Map<String, Integer> planned, boolean isEarly) {
        known = state;
        SeparateApplications separate = new SeparateApplications(settings, logClient, state.runs);
        ExecutionPlan plan = input(separate, planned).plan();
        StartChecks.checkOutputs(plan.topology(), settings, logClient, planned.keySet());
        return new Start(plan, new ChangeCheck(plan, state.names, state.runs, settings, logClient, isEarly), separate);
    }

    /** Plans the application with more tasks. Changes nothing. */
    Rescaling rescale(int tasks, Set<String> keyedStores) {
        Known state = pairStores();
        Input input = input(new SeparateApplications(settings, logClient, state.runs), Map.of());
        MoreTasks more = new MoreTasks(input.draft, input.others, tasks, keyedStores);
        return new Rescaling(more, state.names, state.runs, settings, logClient);
    }

    /** Finds the names that a start would use, because the topology may have been edited since the last run. */
    private Known pairStores() {
        try {
            var _ = examine(Map.of());
            return Objects.requireNonNull(known);
        } catch (StartFailure e) {
            // More tasks may be the remedy. Otherwise, the check of the rescaled application fails too.
            return readEarlierRuns();
        }
    }

    /** Lays out the applications of the pipeline for the present topics. */
    Input input(SeparateApplications separate, Map<String, Integer> planned) {
        Draft own = layOut(logClient, planned);
        Map<OrderedApplication, AppSettings> members = members(own, planned);
        separate.read(members);
        boolean isOn = members.values().stream().allMatch(each -> each.isOn("application.discovery"));
        Neighbors found = discovery.find(isOn ? List.copyOf(members.keySet()) : List.of(), separate.upstream());
        return new Input(own, withoutOwn(separate.with(members)), found);
    }

    /** Makes later plans continue from this one, and chooses the exchanges of the other applications. */
    void adopt(ExecutionPlan plan) {
        running = plan.layout();
        Objects.requireNonNull(known).keys.adopt(plan);
        if (plan.topology().subTopologies().stream().anyMatch(SubTopology::isSender)) {
            context.others().forEach(other -> other.planning().changesOfOthers.incrementAndGet());
        }
        context.chosenExchange().set(plan.exchange());
        context.others().forEach(other -> other.planning().chooseExchange());
    }

    int changesOfOthers() {
        return changesOfOthers.get();
    }

    /** Returns the samples that the next plan uses. */
    SampledKeys keys() {
        return Objects.requireNonNull(known).keys;
    }

    /** Makes the next plan follow what other instances have recorded. Called by one thread at a time. */
    void followOtherInstances() {
        Layout present = Objects.requireNonNull(running);
        String topic = StoreDefinitions.topic(settings.applicationId());
        boolean mayChange =
                !present.entries().isEmpty() && !declared.storeNames().isEmpty();
        long end =
                mayChange && logClient.topics().contains(topic) ? logClient.endOffset(new TopicPartition(topic, 0)) : 0;
        if (end > followedOffset) {
            Map<String, String> entries = new HashMap<>(present.entries());
            entries.putAll(
                    EarlierRuns.read(declared, settings, logClient).layout().entries());
            running = new Layout(entries);
            followedOffset = end;
        }
    }

    /** Other applications need the exchange to understand the commits of this one, also before it starts. */
    private void chooseExchange() {
        if (context.chosenExchange().get() != null) {
            return;
        }
        logClient.retain();
        try (logClient) {
            Draft own = layOut(logClient, Map.of());
            List<OrderedApplication> others = withoutOwn(SeparateApplications.withReaders(members(own, Map.of())));
            context.chosenExchange().compareAndSet(null, Planner.chooseExchange(own, others));
        }
    }

    /** Returns the applications of the pipeline that keep the order, or none if this application does not keep it. */
    private Map<OrderedApplication, AppSettings> members(Draft own, Map<String, Integer> planned) {
        Map<OrderedApplication, AppSettings> all = new LinkedHashMap<>();
        own.asMember(own.likelyExchange()).ifPresent(member -> all.put(member, settings));
        for (Lifecycle other : all.isEmpty() ? List.<Lifecycle>of() : context.others()) {
            Draft draft = other.planning().layOut(logClient, planned);
            draft.asMember(draft.likelyExchange())
                    .ifPresent(member -> all.put(member, other.context().settings()));
        }
        return all;
    }

    private List<OrderedApplication> withoutOwn(List<OrderedApplication> all) {
        return all.stream()
                .filter(each -> !each.id().equals(settings.applicationId()))
                .toList();
    }

    /** @param openLog the client of the application that is being planned; that of this one may be closed */
    private Draft layOut(LogClient openLog, Map<String, Integer> planned) {
        Known found = Objects.requireNonNullElseGet(known, this::readEarlierRuns);
        EarlierRuns read = found.runs;
        ExchangeMode chosen = context.chosenExchange().get();
        Map<String, Integer> counts = new HashMap<>(planned);
        Catalog catalog = new Catalog(
                topic -> counts.computeIfAbsent(topic, openLog::partitionCount),
                read.stores(found.topology),
                Objects.requireNonNullElseGet(running, read::layout),
                read.exchange(found.topology),
                found.keys);
        return Planner.layOut(
                FoundSources.soFar(found.topology, settings, topics(openLog, planned)),
                settings.semantics(logClient, chosen, declared),
                catalog);
    }

    private Known readEarlierRuns() {
        logClient.retain();
        try (logClient) {
            EarlierRuns read = EarlierRuns.read(declared, settings, logClient);
            if (ApplicationMigration.isDue(read.entries())) {
                new ApplicationMigration(logClient, settings.applicationId()).run();
                read = EarlierRuns.read(declared, settings, logClient);
            }
            StateNames given = StateNames.of(settings);
            Known found = withNames(read, given.isGiven() ? given : StateNames.recorded(read, declared));
            known = found;
            return found;
        }
    }

    private Known withNames(EarlierRuns read, StateNames names) {
        // The declared topology already has the names of the setting.
        ProcessorTopology named = names.isGiven() ? declared : names.applyTo(declared);
        return new Known(
                read, names, named, new SampledKeys(named, read, settings.serdes(), logClient, this::hasPartitioner));
    }

    private boolean hasPartitioner(String topic) {
        return context.others().stream()
                .flatMap(other -> other.planning().declared.subTopologies().stream())
                .flatMap(subTopology -> subTopology.sinks().stream())
                .anyMatch(sink -> sink.topic().equals(topic) && sink.hasOwnPartitioner());
    }

    private static Supplier<Set<String>> topics(LogClient openLog, Map<String, Integer> planned) {
        return () -> Stream.concat(openLog.topics().stream(), planned.keySet().stream())
                .collect(Collectors.toSet());
    }
}
