package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which stores of an application get more tasks, and plans the application with them
 * (docs/internals/design/backups.md). Has no side effects.
 */
public final class MoreTasks {
    private final Draft before;
    private final Map<Integer, Integer> earlierTasks;
    private final int tasks;
    private final Map<String, String> kept = new TreeMap<>();
    private final Set<String> moved = new TreeSet<>();
    private final ExecutionPlan plan;

    /**
     * Creates the plan.
     *
     * @param before the layout for the present state
     * @param keyed the stores of processors that use the keys of their records
     * @throws StartFailure if {@code tasks} is not a multiple of a present number, or the application could not run
     */
    public MoreTasks(Draft before, List<OrderedApplication> others, int tasks, Set<String> keyed) {
        this.before = before;
        this.earlierTasks = Partitioning.plainTasks(before).partitions();
        this.tasks = tasks;
        Layout layout = before.layout();
        for (KeyGroup group : KeyGroup.of(before.topology(), layout)) {
            String obstacle = obstacle(group, keyed);
            for (StoreSpec store : group.stores().toList()) {
                if (!obstacle.isEmpty()) {
                    kept.put(store.name(), obstacle);
                    continue;
                }
                expectMultiple(store);
                moved.add(store.name());
                layout = layout.with(Partitioning.KEYS + store.storedName(), Partitioning.HASHED);
                layout = isOfUser(group, store) ? layout.with(Layout.KEYED + store.storedName(), "true") : layout;
            }
        }
        // Instances can share the tasks only if the exchange has topics.
        ExecutionPlan shared = before.mayRewrite() ? plan(layout, ExchangeMode.PACKED, others) : null;
        this.plan = shared != null && shared.tasks().order().isExact()
                ? shared
                : plan(layout, before.catalog().exchange(), others);
    }

    private ExecutionPlan plan(Layout layout, @Nullable ExchangeMode exchange, List<OrderedApplication> others) {
        var catalog = new Catalog(
                before.catalog().partitionCount(), before.catalog().stores(), layout, exchange, new Facts());
        return Planner.plan(Planner.layOut(before.declared(), before.semantics(), catalog), others);
    }

    /** Returns why the stores of a group keep their tasks, or an empty text. */
    private String obstacle(KeyGroup group, Set<String> keyed) {
        KeyFacts facts = before.catalog().keys();
        if (group.stores().map(this::earlierTasks).noneMatch(count -> count > 0 && count < tasks)) {
            int count = group.stores().mapToInt(this::earlierTasks).max().orElse(0);
            return count == 0
                    ? "it has no recorded state; run the application first"
                    : "it has " + count + " tasks already";
        }
        if (!before.mayRewrite()) {
            return "only applications with processing.order=time and without exchange=topic place their keys";
        }
        for (StoreSpec store : group.stores().toList()) {
            if (!store.hasOwnChangelog() && earlierTasks(store) > 0) {
                return "store " + store.name() + " has no changelog of its own";
            }
            if (isOfUser(group, store)
                    && new Upstream(group.topology())
                            .inTask(group.users(store).toList())
                            .anyMatch(
                                    node -> Stream.of(OperatorKind.SELECT_KEY, OperatorKind.MAP, OperatorKind.FLAT_MAP)
                                            .anyMatch(kind -> kind.is(node)))) {
                return "the key changes before the processor of store " + store.name() + "; add repartition() there";
            }
            if (isOfUser(group, store) && !group.isDeclaredKeyed(store) && !keyed.contains(store.name())) {
                return "a processor has store " + store.name() + "; if it uses only the key of each record, add "
                        + Remedy.keyedStore(store.name());
            }
        }
        if (group.stores()
                        .anyMatch(store -> before.layout()
                                .get(Partitioning.KEYS + store.storedName())
                                .equals(Partitioning.OF_PRODUCERS))
                || group.hasOwnPlacement(facts)) {
            return "the producers or a StreamPartitioner place its keys";
        }
        return before.declared().repartitions().stream()
                .filter(each -> each.partitions() > 0
                        && each.partitions() != tasks
                        && group.topics().anyMatch(each.topic()::equals))
                .map(each -> "the program sets numberOfPartitions(" + each.partitions() + "); change that to " + tasks
                        + " first")
                .findFirst()
                .orElse("");
    }

    /** A processor may use any key, also in the store of a table. */
    private static boolean isOfUser(KeyGroup group, StoreSpec store) {
        return !(store.type() instanceof StoreType.Companion)
                && group.users(store)
                        .anyMatch(node -> node.operator().isCustom() || OperatorKind.TABLE_TRANSFORMER.is(node));
    }

    private void expectMultiple(StoreSpec store) {
        int count = earlierTasks(store);
        if (count > 0 && tasks % count != 0) {
            throw new StartFailure(Remedy.tasks(tasks) + ": store " + store.name() + " has " + count
                    + " tasks; choose a multiple, such as " + (tasks / count + 1) * count);
        }
    }

    public ExecutionPlan plan() {
        return plan;
    }

    /** Returns for each store that keeps its tasks, the reason. */
    public Map<String, String> kept() {
        return kept;
    }

    /** Returns the number of tasks that have the entries of a store, or 0 if there are none. */
    public int earlierTasks(StoreSpec store) {
        return store.type() instanceof StoreType.Companion of
                ? earlierTasks(before.topology().storeSpec(of.store()).orElseThrow())
                : before.catalog().keys().tasks(store);
    }

    /** Returns the number of tasks that a sub-topology of the {@link #plan} has had. */
    public int earlierTasks(SubTopology subTopology) {
        return subTopology.stores().stream()
                .filter(store -> subTopology.storesByKey().contains(store.name()))
                .mapToInt(this::earlierTasks)
                .filter(count -> count > 0)
                .min()
                .orElse(earlierTasks.getOrDefault(subTopology.id(), tasks(subTopology)));
    }

    public int tasks(SubTopology subTopology) {
        return plan.tasks().partitions().getOrDefault(subTopology.id(), 0);
    }

    /** Describes the state after the rescale. The layout already has what samples of keys have shown. */
    private final class Facts implements KeyFacts {
        private final KeyFacts present = before.catalog().keys();

        @Override
        public int tasks(StoreSpec store) {
            return moved.contains(store.name()) ? tasks : present.tasks(store);
        }

        @Override
        public boolean isGivenUp(String store) {
            return present.isGivenUp(store);
        }

        @Override
        public Sample unread(SourceNode source, KeyRoute.Hash hash) {
            // If an input has grown to the new number, its unread records may still be placed by the old one.
            return before.topology().subTopologies().stream()
                            .anyMatch(subTopology -> !Collections.disjoint(subTopology.storesByKey(), moved)
                                    && subTopology.sources().stream()
                                            .anyMatch(each -> each.name().equals(source.name())))
                    ? Sample.OTHER_HASH
                    : Sample.PLACED;
        }

        @Override
        public boolean needsSourceTopic(StoreSpec store) {
            return present.needsSourceTopic(store);
        }

        @Override
        public boolean hasPartitioner(String topic) {
            return present.hasPartitioner(topic);
        }
    }
}
