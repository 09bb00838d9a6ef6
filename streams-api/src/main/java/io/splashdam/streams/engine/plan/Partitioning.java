package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The pass that keeps each key of the DSL's stores in the task that Kafka's default hash gives for it, over the number of
 * tasks that the stores have always had (docs/internals/order.md#where-keys-are). An input whose records are elsewhere gets an
 * exchange. An instance decides for one {@link KeyGroup}.
 */
final class Partitioning {
    /** Begins the entry of the layout that says where the keys of a store are. */
    static final String KEYS = "keys.";

    static final String HASHED = "hashed";
    static final String OF_PRODUCERS = "producers";

    /** The program or its settings have prevented the check. The entries are sampled when that ends. */
    private static final String UNCHECKED = "unchecked";

    /** Begins the entry with the reason for an exchange, which then stays. */
    private static final String EXCHANGE = "exchange.";

    private static final int MAX_NAME_CHARACTERS = 100;

    private final Draft draft;
    private final KeyGroup group;
    private final KeyFacts facts;

    /** The numbers of partitions that the program has set. */
    private final List<Integer> chosen;

    /** Is 0 while the topics are missing. */
    private int tasks;

    private Partitioning(Draft draft, KeyGroup group, TaskPlan plain) {
        this.draft = draft;
        this.group = group;
        this.facts = draft.catalog().keys();
        this.chosen = group.topology().repartitions().stream()
                .filter(each -> each.partitions() > 0 && group.topics().anyMatch(each.topic()::equals))
                .map(Repartition::partitions)
                .distinct()
                .toList();
        this.tasks = Stream.of(
                        chosen.stream(),
                        group.stores()
                                .filter(any -> draft.mayRewrite() || hasExchange())
                                .map(facts::tasks),
                        Stream.concat(group.topics(), group.inputs().map(Partitioning::exchangeOf))
                                .map(draft.layout()::partitions),
                        group.inputs().flatMap(this::partitionCounts),
                        group.subTopologies().stream()
                                .map(subTopology -> plain.partitions().getOrDefault(subTopology.id(), 0)))
                .map(counts -> counts.reduce(0, Math::max))
                .filter(count -> count > 0)
                .findFirst()
                .orElse(0);
    }

    static void apply(Draft draft) {
        if (draft.layout().entries().isEmpty()) {
            return;
        }
        TaskPlan plain = plainTasks(draft);
        Map<String, Integer> counts = new HashMap<>();
        draft.topology().repartitions().stream()
                .filter(each -> each.partitions() == 0 && draft.layout().partitions(each.topic()) > 0)
                .forEach(each -> counts.put(each.topic(), draft.layout().partitions(each.topic())));
        for (KeyGroup group : KeyGroup.of(draft.topology(), draft.layout())) {
            Partitioning pass = new Partitioning(draft, group, plain);
            boolean isHashed = pass.place();
            if (isHashed || (draft.mayRewrite() && group.sources().count() == 1)) {
                group.topics().filter(group.topology()::isRepartition).forEach(topic -> counts.put(topic, pass.tasks));
            }
        }
        // Numbers are only set if necessary, because all members of a streams group must describe their topics alike.
        if (!plainTasks(draft).repartitionPartitionCounts().entrySet().containsAll(counts.entrySet())) {
            draft.edit(graph -> counts.forEach(graph::setPartitions));
        }
    }

    static TaskPlan plainTasks(Draft draft) {
        try {
            return TaskPlan.ofApplication(
                    draft.semantics().applicationId(),
                    draft.topology(),
                    draft.catalog().partitionCount(),
                    draft.likelyExchange());
        } catch (StartFailure e) {
            // The planner reports it later, unless this pass removes the cause.
            return TaskPlan.EMPTY;
        }
    }

    /** Returns false if the group keeps the partitioning of its producers. */
    private boolean place() {
        if (!hasExchange()) {
            if (!draft.mayRewrite() || isPlacedByProgram() || group.stores().anyMatch(facts::needsSourceTopic)) {
                recordKeys(UNCHECKED);
                return false;
            }
            if (tasks > 0 && (hasMisplacedEntries() || processorMayNeedProducers() || staysAsItIs())) {
                useOwnChangelogs();
                recordKeys(OF_PRODUCERS);
                warnOfSeveralInputs();
                return false;
            }
        }
        useOwnChangelogs();
        if (tasks > 0) {
            tasks = isTooWide() ? TaskLimit.MAX_TASKS : tasks;
            misplacedStores().filter(this::exists).forEach(this::refuse);
            group.inputs().forEach(this::route);
            recordKeys(HASHED);
        }
        return tasks > 0;
    }

    /** Returns true for new stores with very many tasks that would each merge many writers; see {@link TaskLimit}. */
    private boolean isTooWide() {
        return tasks > TaskLimit.MAX_TASKS_OF_INPUT
                && chosen.isEmpty()
                && !draft.isInherited()
                && (draft.catalog().stores().isEmpty() || hasExchange())
                && group.stores().allMatch(store -> facts.tasks(store) == 0)
                && group.storesOfProcessors().findAny().isEmpty()
                && group.inputs().allMatch(group::isKeyed)
                && group.topics()
                        .map(topic -> ExchangeMode.physical(draft.semantics().applicationId(), topic))
                        .allMatch(topic -> draft.catalog().partitionCount().applyAsInt(topic) <= TaskLimit.MAX_TASKS)
                && (hasExchange()
                        || group.topics().anyMatch(group.topology()::isRepartition)
                        || group.inputs().anyMatch(input -> !newReason(input).isEmpty()));
    }

    private boolean hasExchange() {
        return group.inputs().anyMatch(input -> !recordedReason(input).isEmpty());
    }

    private boolean isPlacedByProgram() {
        return group.meetings().isEmpty() || chosen.size() > 1 || group.hasOwnPlacement(facts);
    }

    private boolean hasMisplacedEntries() {
        return group.stores().map(this::recordedKeys).anyMatch(OF_PRODUCERS::equals)
                || Stream.concat(group.storesWithRecordKeys(), group.storesOfProcessors())
                        .filter(store -> exists(store) && !recordedKeys(store).equals(HASHED))
                        .anyMatch(this::hasMisplacedEntries);
    }

    /** Returns the stores that have, or would be filled with, keys of other tasks, although an exchange is already in use. */
    private Stream<StoreSpec> misplacedStores() {
        return group.storesWithRecordKeys()
                .filter(store -> !recordedKeys(store).equals(HASHED))
                .filter(this::hasMisplacedEntries);
    }

    private boolean exists(StoreSpec store) {
        return facts.tasks(store) > 0 || draft.catalog().stores().contains(store.storedName());
    }

    private void refuse(StoreSpec store) {
        draft.addConflict("Store " + group.topology().storeLabel(store.name())
                + " has its keys in the partitions of its producers,"
                + " but now shares its tasks with a repartitioned input, so its entries would not be found. Give it a new name"
                + ", so that it starts empty or is filled from its table, or use " + Remedy.START_AGAIN);
    }

    private boolean hasMisplacedEntries(StoreSpec store) {
        List<SourceNode> written = writersOf(store);
        // Only a new table is filled with the records that have been processed.
        boolean hasOldRecords = exists(store) || group.users(store).anyMatch(OperatorKind.TABLE_SOURCE::is);
        List<SourceNode> inputs = group.inputs()
                .filter(input -> hasOldRecords && written.contains(input))
                .toList();
        return tasks > 1 && facts.hasMisplacedEntries(store, inputs, hash(written.get(0)));
    }

    private List<SourceNode> writersOf(StoreSpec store) {
        return group.sourcesBefore(node -> node instanceof ProcessorNode user && user.mayWrite(List.of(store.name())));
    }

    /** A processor may rely on related keys being together. Its input is moved only to meet another one, and only from a plain hash. */
    private boolean processorMayNeedProducers() {
        boolean isAlone = group.topics().count() == 1 && group.inputs().allMatch(input -> input.pattern() == null);
        return group.storesOfProcessors().findAny().isPresent()
                && group.inputs().allMatch(input -> partitionCounts(input).allMatch(count -> count == tasks))
                && group.inputs()
                        .map(this::sample)
                        .anyMatch(found ->
                                found == KeyFacts.Sample.CUSTOM || (isAlone && found != KeyFacts.Sample.PLACED));
    }

    /** Returns true if the decision cannot wait for a misplaced key, because all tasks would then be restored. */
    private boolean mustDecideNow() {
        return tasks > 1
                && draft.mayRewrite()
                && group.topology().subTopologies().stream()
                        .flatMap(subTopology -> subTopology.stores().stream())
                        .anyMatch(store -> !store.isLogged());
    }

    /** Inherited state and processors may depend on the producers, so their inputs are not moved as a precaution. */
    private boolean staysAsItIs() {
        return mustDecideNow()
                && (draft.isInherited() || group.storesOfProcessors().findAny().isPresent())
                && group.inputs().anyMatch(group::isKeyed)
                && group.inputs().allMatch(input -> newReason(input).isEmpty());
    }

    private void warnOfSeveralInputs() {
        List<String> topics = group.inputs()
                .filter(group::isKeyed)
                .flatMap(input -> input.topics().stream())
                .toList();
        if (topics.size() > 1) {
            draft.addFinding("the state of the topics " + topics
                    + " follows the partitions of their producers, so all of these must use"
                    + " the same partitioner. If they do, declare it with Consumed.withProducerPartitioning()");
        }
    }

    /** A table cannot be restored from its input once an exchange lies between them. */
    private void useOwnChangelogs() {
        group.stores()
                .filter(store -> store.sourceTopic() != null)
                .forEach(store -> draft.edit(graph -> graph.restoreFromSource(store.name(), null)));
    }

    private void route(SourceNode input) {
        String reason = recordedReason(input).isEmpty() ? newReason(input) : recordedReason(input);
        if (reason.isEmpty() && group.isKeyed(input) && mustDecideNow()) {
            reason = "a store without a changelog would lose its entries if this became necessary later";
        }
        if (input.route() == KeyRoute.Direct.DECLARED) {
            draft.addFinding("withProducerPartitioning() has no effect for " + input.topicsOrPattern()
                    + " until the application is reset, because its state is already partitioned by key");
        }
        if (!reason.isEmpty()) {
            draft.record(EXCHANGE + exchangeOf(input), reason);
            var route = new KeyRoute.Sent(
                    hash(input),
                    group.subTopologies().stream().anyMatch(subTopology -> subTopology.isReadAsTable(input)));
            var exchange = new Repartition(exchangeOf(input), tasks, false, reason);
            draft.edit(graph -> graph.routeByKey(input, route, exchange, senderId(input)));
        } else if (group.isKeyed(input)) {
            draft.edit(graph -> graph.edit().replace(input.withRoute(new KeyRoute.Checked(hash(input)))));
        }
    }

    /** Returns why an input needs an exchange, or an empty text. */
    private String newReason(SourceNode input) {
        boolean isStateless =
                group.subTopologies().stream().noneMatch(subTopology -> subTopology.reachesStoreByKey(input));
        for (String topic : input.topics()) {
            int count = draft.catalog().partitionCount().applyAsInt(topic);
            if (group.isKeyed(input) ? count > 0 && count != tasks : isStateless && count > tasks) {
                return "topic " + topic + " has " + count + " partitions, and its stores have " + tasks;
            }
        }
        boolean hadMisplacedKeys =
                misplacedStores().flatMap(store -> writersOf(store).stream()).anyMatch(input::equals);
        return !hadMisplacedKeys && sample(input) == KeyFacts.Sample.PLACED
                ? ""
                : "keys of " + String.join(", ", input.topics())
                        + " are in other partitions than Kafka's Java client would choose";
    }

    private KeyFacts.Sample sample(SourceNode input) {
        if (tasks < 2 || !group.isKeyed(input)) {
            return KeyFacts.Sample.PLACED;
        }
        boolean hasPartitionerClass = draft.semantics().hasOwnPartitioner()
                && group.sinksBefore(input).findAny().isPresent();
        return hasPartitionerClass ? KeyFacts.Sample.CUSTOM : facts.unread(input, hash(input));
    }

    /** Each input has its own id, so that a further exchange changes no other. */
    private int senderId(SourceNode input) {
        ProcessorTopology topology = group.topology();
        int last = Stream.concat(topology.subTopologies().stream(), topology.globals().stream())
                .mapToInt(SubTopology::id)
                .max()
                .orElse(0);
        return last
                + 1
                + topology.subTopologies().stream()
                        .flatMap(subTopology -> subTopology.sources().stream())
                        .toList()
                        .indexOf(input);
    }

    private static String exchangeOf(SourceNode input) {
        String name = input.pattern() == null
                ? Collections.min(input.topics())
                : input.pattern().pattern();
        boolean isUsable = input.pattern() == null && name.length() <= MAX_NAME_CHARACTERS;
        return (isUsable ? name : "input-" + Integer.toHexString(name.hashCode())) + "-rehash-repartition";
    }

    private KeyRoute.Hash hash(SourceNode source) {
        return group.hash(source, draft.semantics().applicationId(), tasks);
    }

    private Stream<Integer> partitionCounts(SourceNode input) {
        return input.topics().stream().map(draft.catalog().partitionCount()::applyAsInt);
    }

    private String recordedReason(SourceNode input) {
        return draft.layout().get(EXCHANGE + exchangeOf(input));
    }

    private String recordedKeys(StoreSpec store) {
        return draft.layout().get(KEYS + store.storedName());
    }

    private void recordKeys(String placement) {
        group.stores().forEach(store -> draft.record(KEYS + store.storedName(), placement));
    }
}
