package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.changes.StateChange.Outcome;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.FillStep;
import io.splashdam.streams.engine.topology.FillStep.Kind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which stores are filled from their tables, instead of starting empty
 * (docs/internals/design/topology-changes.md).
 *
 * <pre>
 *   &#64;fill/STORE/KIND                    number, tasks, ends   written by the start
 *   &#64;fill/STORE/KIND/NUMBER/PARTITION   next                  written by the commits of a task
 * </pre>
 *
 * @param entries those of {@link StoreDefinitions}
 */
record FillCheck(
        String applicationId,
        ProcessorTopology topology,
        LogClient logClient,
        IntUnaryOperator taskCount,
        Map<String, StoreDefinition> entries) {
    /** Counts the fills of a store. Instances that start at the same time choose the same number. */
    private static final String NUMBER = "number";

    private static final String ENDS = "ends";

    Plan plan(Comparison comparison) {
        Plan plan = new Plan(comparison);
        plan.steps.forEach(plan::add);
        return plan;
    }

    /** Holds the decisions for one choice of names. */
    final class Plan {
        /** The unfinished steps, in their order. */
        final List<Fills.Fill> open = new ArrayList<>();

        /** The entries of the steps that this start adds. */
        final Map<String, StoreDefinition> added = new LinkedHashMap<>();

        private final List<FillStep> steps = FillStep.of(topology);
        private final Comparison comparison;
        private final List<StateChange> compared;
        private final Map<StateChange, StateChange> replaced = new IdentityHashMap<>();

        private Plan(Comparison comparison) {
            this.comparison = comparison;
            this.compared = comparison.changes();
        }

        List<StateChange> changes() {
            return compared.stream()
                    .map(each -> replaced.getOrDefault(each, each))
                    .toList();
        }

        private void add(FillStep step) {
            String owner = step.kind() == Kind.STREAM
                    ? step.last().name()
                    : step.stores().get(0);
            String key = StoreDefinitions.FILL + comparison.names().storedName(owner) + "/" + step.kind();
            Fills.Fill last = fill(step, key, entry(key));
            if (step.stores().stream().allMatch(store -> store.isEmpty() || wasInUse(store))
                    && last.keys().anyMatch(each -> !entry(each).get(Fills.NEXT).equals(Fills.DONE))) {
                open.add(last);
                step.stores().stream()
                        .filter(store -> !store.isEmpty()
                                && (change(store).outcome() != Outcome.CHANGED || lacksRows(step, store)))
                        .forEach(store -> set(store, Outcome.FILLED, "", ""));
            } else if (step.kind() == Kind.STREAM ? isNewOutput(step) : decide(step)) {
                StoreDefinition entry = StoreDefinition.UNKNOWN
                        .with(NUMBER, String.valueOf(number(entry(key), NUMBER) + 1))
                        .with(
                                StoreDefinition.TASKS,
                                String.valueOf(
                                        taskCount.applyAsInt(step.subTopology().id())));
                entry = step.kind() == Kind.INPUT ? entry.with(ENDS, committedOffsets(step.input())) : entry;
                added.put(key, entry);
                open.add(fill(step, key, entry));
            }
        }

        /** Returns true if a step has to run, and replaces the outcomes of its stores. */
        private boolean decide(FillStep step) {
            String first = step.stores().get(0);
            if (step.kind() == Kind.REPARTITION) {
                // Its data lacks the changes of the table since then, so no confirmation makes it right.
                step.stores().stream()
                        .filter(store ->
                                before(store).isGivenUp() && change(store).outcome() == Outcome.CHANGED)
                        .forEach(store ->
                                set(store, Outcome.CHANGED, change(store).problem(), ""));
            }
            List<String> lacking = step.stores().stream()
                    .filter(store -> lacksRows(step, store))
                    .toList();
            if (lacking.isEmpty()
                    || (hasWindows(step) && !declared(first).has(StoreDefinition.WINDOW_RESULTS, "all updates"))) {
                return false;
            }
            if (step.kind() == Kind.CLEAR || step.kind() == Kind.COPY) {
                return hadInputAsChangelog(first)
                        && shape(first).equals(StoreShape.KEY_VALUE)
                        && keepsFiles(first) == (step.kind() == Kind.COPY);
            }
            String obstacle = step.last() instanceof SinkNode sink ? obstacle(step, sink) : "";
            for (String store : lacking) {
                if (!obstacle.isEmpty()) {
                    set(store, Outcome.NEW, "cannot be filled from its table, because " + obstacle, "");
                } else if (hadInputAsChangelog(store)
                        || !change(store).confirmation().isEmpty()) {
                    set(store, Outcome.FILLED, risk(step, store), store);
                }
            }
            return obstacle.isEmpty();
        }

        private boolean lacksRows(FillStep step, String store) {
            StateChange change = change(store);
            if (hadInputAsChangelog(store)) {
                // With a time to live or new versions, the input would not lead to the rows that have been forwarded.
                return change.outcome() == Outcome.CHANGED
                        && declared(store).has(StoreDefinition.CHANGELOG, StoreDefinition.OWN)
                        && declared(store).definition().hasStructureOf(before(store))
                        && !shape(store).isExpiring();
            }
            // The comparison sees no problem if the store has no changelog, or if a tool has set the offsets.
            boolean isAddedToTable = !wasInUse(store)
                    && step.table().keyStores().stream().anyMatch(table -> isFilled(table) || hasRows(table));
            return change.outcome() == Outcome.NEW && (!change.problem().isEmpty() || isAddedToTable);
        }

        /** Returns why the rows must not be sent to a repartitioning, or an empty text. */
        private String obstacle(FillStep step, SinkNode sink) {
            StoredState stored = comparison.stored();
            if (step.stores().stream().anyMatch(store -> change(store).outcome() != Outcome.NEW)
                    || (stored.repartitions().contains(sink.topic())
                            && stored.hasUnread().test(sink.topic()))) {
                return "repartition topic " + sink.topic() + " is in use. Give "
                        + (topology.hasChangeValues(sink.topic())
                                ? "the aggregation a groupBy of its own, with a new name"
                                : "the join and its store new names, with TableJoined.as and Materialized.as");
            }
            List<String> twice =
                    keptBehind(step).filter(this::isAggregateOfTable).toList();
            return twice.isEmpty() ? "" : twice + " would count its rows twice. Give these stores new names too";
        }

        /** Returns what the user has to confirm, or an empty text. */
        private String risk(FillStep step, String store) {
            if (step.kind() == Kind.INPUT && hasDeleted(step.input())) {
                return "would be filled without the rows that topic " + step.input() + " has deleted"
                        + (hadInputAsChangelog(store) && keepsFiles(store)
                                ? ", unless the local files of its tasks have them"
                                : "");
            }
            if (hasWindows(step)) {
                return "would be filled without the windows that have expired";
            }
            if (step.kind() == Kind.STORE || hadInputAsChangelog(store)) {
                return "";
            }
            List<String> signature = declared(store).definition().signature();
            boolean hasPredecessor = wasInUse(store)
                    || compared.stream()
                            .anyMatch(other -> other.outcome() == Outcome.GIVEN_UP
                                    && !other.name().contains(SubTopology.PLANNED)
                                    && entry(other.name()).signature().equals(signature));
            if (step.kind() == Kind.INPUT) {
                return hasPredecessor
                        ? "would be filled from topic " + step.input() + ", instead of keeping its rows"
                        : "";
            }
            return hasPredecessor || keptBehind(step).findAny().isPresent()
                    ? "would be filled from its table, and later operators may get its results a second time"
                    : "";
        }

        /** Outputs are not recorded, so only a topic that has never had a record is known to lack the rows. */
        private boolean isNewOutput(FillStep step) {
            if (added.isEmpty()
                    || hasWindows(step)
                    || step.table().keyStores().stream().noneMatch(this::isFilled)) {
                return false;
            }
            return behind(step)
                    .allMatch(node -> node instanceof SinkNode sink
                            ? sink.topicExtractor() == null
                                    && !topology.isRepartition(sink.topic())
                                    && partitions(sink.topic()).allMatch(each -> logClient.endOffset(each) == 0)
                            : node instanceof ProcessorNode processor
                                    && !processor.mayWrite(processor.stores())
                                    && !step.subTopology()
                                            .childrenOf(node.name())
                                            .isEmpty());
        }

        private Stream<String> keptBehind(FillStep step) {
            return behind(step)
                    .flatMap(node -> node instanceof ProcessorNode own && own.mayWrite(own.stores())
                            ? own.stores().stream()
                            : Stream.empty())
                    .filter(store -> change(store).outcome() != Outcome.NEW);
        }

        private boolean isAggregateOfTable(String store) {
            return steps.stream()
                    .anyMatch(step -> step.stores().contains(store)
                            && step.last() instanceof SinkNode sink
                            && topology.hasChangeValues(sink.topic()));
        }

        /** Local files are needed only for rows that the input has lost. An earlier changelog would overwrite them. */
        private boolean keepsFiles(String store) {
            return declared(store).inputs().stream().anyMatch(FillCheck.this::hasDeleted)
                    && !comparison.stored().hasData(comparison.names().storedName(store));
        }

        private boolean hasRows(String store) {
            StoredState stored = comparison.stored();
            return wasInUse(store)
                    && (stored.hasData(comparison.names().storedName(store))
                            || declared(store).inputs().stream().anyMatch(stored.isProcessed()));
        }

        private boolean isFilled(String store) {
            return replaced.getOrDefault(change(store), change(store)).outcome() == Outcome.FILLED;
        }

        private boolean wasInUse(String store) {
            return before(store).isKnown() && !before(store).isGivenUp();
        }

        private boolean hadInputAsChangelog(String store) {
            return before(store).get(StoreDefinition.CHANGELOG).equals(StoreDefinition.INPUT);
        }

        private void set(String store, Outcome outcome, String problem, String confirmation) {
            replaced.put(change(store), new StateChange(store, change(store).label(), outcome, problem, confirmation));
        }

        private StateChange change(String store) {
            return compared.stream()
                    .filter(each -> each.name().equals(store))
                    .findFirst()
                    .orElseThrow();
        }

        private DeclaredState.Store declared(String store) {
            return comparison.declared().stores().stream()
                    .filter(each -> each.name().equals(store))
                    .findFirst()
                    .orElseThrow();
        }

        private StoreDefinition before(String store) {
            return entry(comparison.names().storedName(store));
        }
    }

    private StoreDefinition entry(String key) {
        return entries.getOrDefault(key, StoreDefinition.UNKNOWN);
    }

    private static Fills.Fill fill(FillStep step, String key, StoreDefinition entry) {
        String[] ends = entry.fields().getOrDefault(ENDS, "0").split(",");
        List<Long> offsets = Stream.of(ends).map(Long::valueOf).toList();
        return new Fills.Fill(step, key + "/" + entry.get(NUMBER), number(entry, StoreDefinition.TASKS), offsets);
    }

    private String committedOffsets(String topic) {
        Map<TopicPartition, Long> offsets = logClient.committedOffsets(applicationId);
        return partitions(topic)
                .map(each -> offsets.getOrDefault(each, 0L).toString())
                .collect(Collectors.joining(","));
    }

    private static int number(StoreDefinition entry, String field) {
        return Integer.parseInt(entry.fields().getOrDefault(field, "0"));
    }

    private Stream<TopologyNode> behind(FillStep step) {
        Upstream upstream = new Upstream(topology);
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .filter(node -> upstream.of(List.of(node))
                        .anyMatch(each -> each.name().equals(step.last().name())));
    }

    private StoreShape shape(String store) {
        return topology.storeSpec(store).orElseThrow().shape();
    }

    private boolean hasWindows(FillStep step) {
        return step.table().keyStores().stream()
                .anyMatch(store -> !topology.storeSerdes(store).windows().isEmpty());
    }

    /** Compaction can advance the log start offset too, but keeps all rows. */
    private boolean hasDeleted(String topic) {
        return partitions(topic).anyMatch(each -> logClient.beginningOffset(each) > 0) && !logClient.keepsRows(topic);
    }

    private Stream<TopicPartition> partitions(String topic) {
        return IntStream.range(0, logClient.partitionCount(topic))
                .mapToObj(number -> new TopicPartition(topic, number));
    }
}
