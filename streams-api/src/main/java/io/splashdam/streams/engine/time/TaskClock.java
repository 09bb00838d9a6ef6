package io.splashdam.streams.engine.time;

import io.splashdam.state.store.StoreTime;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.order.Sequencer.DelayedHold;
import io.splashdam.streams.engine.plan.order.CallStages;
import io.splashdam.streams.engine.plan.order.HoldGraph;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.TimerInputs;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.engine.watermark.CombinedWatermark;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sets the {@linkplain EventClock clocks} of a task's nodes, upstream nodes first. All have the watermark of the task, but
 * none passes the records that are held before it. Operators that hold time also pass theirs on (docs/internals/order.md#holds).
 *
 * <pre>
 *   source ─ 9 ─┬─► delay, holds 4 ─ 4 ─► window
 *               └─────────────────── 9 ─► window
 * </pre>
 *
 * <p>Pure. Owned by the task's thread.
 */
public final class TaskClock {
    /** Time advances in steps if it has been held back by more than this. Finding a step takes too long for each record. */
    private static final long MIN_STEPPED_MS = 60_000;

    private final Map<String, EventClock> clocks = new HashMap<>();

    /** The clocks of the nodes that use each store. */
    private final Map<String, List<EventClock>> usersOfStores = new HashMap<>();

    private final List<Step> upstreamFirst = new ArrayList<>();
    private final Queue<EventClock> caughtUp = new ArrayDeque<>();
    private final CombinedWatermark inputs = new CombinedWatermark();
    private final Map<String, List<JoinLimit>> joinLimits = new HashMap<>();
    private final List<IdleOperator> idleOperators = new ArrayList<>();
    private final Map<String, TimerClock> timerClocks = new LinkedHashMap<>();
    private final SubTopology subTopology;
    private final Sequencer sequencer;
    private final boolean usesWatermarks;
    private final long boundMs;

    /** True if the hold of an input can end after a long time, and so release more results than a commit can take. */
    private final boolean closesInSteps;

    private long watermarkMs = WatermarkInput.NONE;

    /** The watermark that has reached each {@linkplain CallStages stage}. It waits for calls like a record. */
    private final List<Stage> stages = new ArrayList<>();

    private long earliestMs = WatermarkInput.NONE;
    private boolean hasLimits;

    /** Advances the times of operators. */
    public interface Receiver {
        /** Returns true if that has forwarded records. */
        boolean onWatermark(String node, long watermarkMs);

        /** See {@link io.splashdam.streams.engine.operator.Operator#nextClosingMs}. */
        long nextClosingMs(String node);

        /** Returns the number of records that the operators have received so far. */
        long records();
    }

    /**
     * @param before null unless the node is a source
     * @param own null unless a later node waits for the records that this one holds, or releases when it catches up
     * @param isAwaited true if later nodes wait for the records that this one holds
     * @param passesTime true if later windows advance with the time of this node
     * @param passed null unless the node {@linkplain OrderPlan#catchesUp catches up}. A passed time waits for calls
     * @param hasTime true if the node has a store or timers
     * @param waits true if the time of the node waits for holds
     * @param passesHolds true if later nodes get the holds that reach the node
     */
    private record Step(
            EventClock clock,
            Stage stage,
            @Nullable DelayedHold before,
            @Nullable DelayedHold own,
            boolean isAwaited,
            boolean passesTime,
            @Nullable DelayedHold passed,
            boolean hasTime,
            boolean waits,
            boolean passesHolds) {}

    /** A watermark or a hold that a commit stores together with waiting records. */
    public record PassedTime(String name, LongSupplier read, LongConsumer resume) {}

    /** The nodes that have the same calls before them. */
    public static final class Stage {
        final Sequencer.Barrier barrier;
        final int number;
        long watermarkMs = WatermarkInput.NONE;

        /** Lets a watermark wait at the barrier. */
        LongConsumer queue;

        Stage(Sequencer.Barrier barrier, int number) {
            this.barrier = barrier;
            this.number = number;
            this.queue = nextMs -> barrier.reserve().complete(() -> advance(nextMs));
        }

        public int number() {
            return number;
        }

        public Sequencer.Barrier barrier() {
            return barrier;
        }

        /** The nodes follow with the next {@link TaskClock#advance}, which is called after each release. */
        public void advance(long nextMs) {
            watermarkMs = Math.max(watermarkMs, nextMs);
        }

        /** Replaces the way in which watermarks wait by one that a commit can store. */
        public void setQueue(LongConsumer stored) {
            queue = stored;
        }
    }

    /** @param isFuture returns true for a timestamp that must not advance the time */
    public TaskClock(SubTopology subTopology, OrderPlan plan, Sequencer sequencer, LongPredicate isFuture) {
        this.subTopology = subTopology;
        this.sequencer = sequencer;
        this.boundMs = plan.watermarkBoundMs(subTopology.id());
        this.usesWatermarks = boundMs >= 0;
        this.closesInSteps = plan.hasInputHolds(subTopology.id());
        subTopology
                .nodes()
                .forEach(node -> clocks.put(node.name(), new EventClock(node.name(), usesWatermarks, isFuture)));
        subTopology.nodes().stream()
                .filter(OperatorKind.TIMERS::is)
                .forEach(node -> timerClocks.put(node.name(), newTimerClock(node.name(), plan)));
        if (!plan.isTimed(subTopology.id())) {
            return;
        }
        connect(subTopology, plan);
        Set<EventClock> ordered = new LinkedHashSet<>();
        subTopology.nodes().forEach(node -> addWithInputs(of(node.name()), ordered));
        Map<String, TopologyNode> nodes = new HashMap<>();
        subTopology.nodes().forEach(node -> nodes.put(node.name(), node));
        Map<Integer, Stage> byNumber = new TreeMap<>();
        for (EventClock clock : ordered) {
            ProcessorNode node = nodes.get(clock.node) instanceof ProcessorNode processor ? processor : null;
            boolean isAwaited = node != null
                    && (usesWatermarks || plan.observers().holdsStreamTime(plan.vertex(subTopology.id()), node));
            boolean catchesUp = node != null && plan.catchesUp(subTopology.id(), node);
            boolean passesTime = plan.observers().releasesToWindows(plan.vertex(subTopology.id()), clock.node);
            if (passesTime
                    && !usesWatermarks
                    && plan.observers().isBeforeWindows(plan.vertex(subTopology.id()), clock.node)) {
                idleOperators.add(new IdleOperator(
                        clock, plan.observers().awaitingEntries(plan.vertex(subTopology.id()), clock.node)));
            }
            // A processor may keep records, or give them other timestamps.
            if (node == null || !node.operator().isCustom()) {
                subTopology
                        .parentsOf(clock.node)
                        .map(this::of)
                        .forEach(parent -> addPassed(clock.node, () -> parent.passedMs));
            }
            boolean isObserved = subTopology.childrenOf(clock.node).stream()
                    .anyMatch(child -> plan.needsOrder(subTopology, child.name()));
            boolean hasTime =
                    node != null && (!node.stores().isEmpty() || node.operator().isCustom());
            if (hasTime || (node != null && OperatorKind.TABLE_TRANSFORMER.is(node))) {
                clock.observeEachWatermark();
            }
            Stage stage = byNumber.computeIfAbsent(
                    plan.stages(subTopology.id()).of(clock.node),
                    number -> new Stage(sequencer.barrier(0, number), number));
            boolean waits = plan.inputHolds().waits(plan.vertex(subTopology.id()), clock.node);
            boolean passesHolds = plan.inputHolds().passes(plan.vertex(subTopology.id()), clock.node);
            // Nothing is known about holds before the first advance.
            clock.heldBeforeMs = waits ? WatermarkInput.NONE : HeldTimes.NOTHING;
            clock.heldMs = passesHolds ? WatermarkInput.NONE : HeldTimes.NOTHING;
            upstreamFirst.add(new Step(
                    clock,
                    stage,
                    nodes.get(clock.node) instanceof SourceNode ? sequencer.new DelayedHold() : null,
                    (isAwaited || catchesUp) && isObserved ? sequencer.new DelayedHold() : null,
                    isAwaited,
                    passesTime,
                    catchesUp ? sequencer.new DelayedHold() : null,
                    hasTime,
                    waits,
                    passesHolds));
        }
        stages.addAll(byNumber.values());
    }

    /** Watermarks wait for the slowest input themselves. Without a wait, time follows the newest record. */
    private TimerClock newTimerClock(String node, OrderPlan plan) {
        long waitMs = plan.waitMs(subTopology.id());
        return new TimerClock(of(node), waitMs, refuting -> {
            TimerInputs all =
                    TimerInputs.of(plan.vertex(subTopology.id()).application().topology(), node, refuting);
            return usesWatermarks || waitMs == 0 ? all.withOnlyOrigins() : all;
        });
    }

    private void connect(SubTopology subTopology, OrderPlan plan) {
        subTopology
                .stores()
                .forEach(store -> usersOfStores.put(
                        store.name(),
                        HoldGraph.usersOf(subTopology, store)
                                .map(user -> of(user.name()))
                                .toList()));
        subTopology.nodes().stream()
                .filter(node -> !(node instanceof SourceNode))
                .forEach(node -> plan.holds()
                        .awaitedBy(plan.vertex(subTopology.id()), node.name())
                        .forEach(input -> of(node.name()).inputs.add(of(input))));
    }

    private static void addWithInputs(EventClock clock, Set<EventClock> found) {
        if (!found.contains(clock)) {
            clock.inputs.forEach(input -> addWithInputs(input, found));
            found.add(clock);
        }
    }

    /** Returns the stages before which watermarks may wait. */
    public List<Stage> laterStages() {
        return stages.stream()
                .filter(stage -> usesWatermarks && stage.number > 0)
                .toList();
    }

    /** Returns the times that apply to the oldest of the records that wait for calls. */
    public List<PassedTime> passedTimes() {
        List<PassedTime> times = new ArrayList<>();
        laterStages()
                .forEach(stage ->
                        times.add(new PassedTime("stage " + stage.number, () -> stage.watermarkMs, stage::advance)));
        for (Step step : upstreamFirst) {
            Stream.of(step.before, step.own)
                    .filter(Objects::nonNull)
                    .forEach(hold -> times.add(new PassedTime(step.clock.node, hold::heldMs, hold::set)));
        }
        return times;
    }

    public EventClock of(String node) {
        return Objects.requireNonNull(clocks.get(node), node);
    }

    /**
     * Returns the {@linkplain EventClock#timeOf clock} of a node's store, which keeps its entries for the records
     * that are held before any of its users.
     */
    public LongUnaryOperator ofStore(String store, String node) {
        EventClock own = of(node);
        List<EventClock> users = usersOfStores.getOrDefault(store, List.of());
        return timestampMs -> {
            long timeMs = own.admits(timestampMs) ? timestampMs : WatermarkInput.NONE;
            for (int i = 0; i < users.size(); i++) {
                timeMs = Math.min(timeMs, users.get(i).heldBeforeMs);
            }
            return timeMs;
        };
    }

    /** Creates the limit of a node that looks up windows in a store. The nodes before it must have been created. */
    public JoinLimit addJoinLimit(String node, StoreTime store, long retentionMs, boolean allowsLag) {
        List<EventClock> awaited = Reachable.from(subTopology.parentsOf(node).toList(), subTopology::parentsOf).stream()
                .map(this::of)
                .filter(EventClock::hasDeclared)
                .toList();
        JoinLimit limit = new JoinLimit(store, retentionMs, awaited, allowsLag, sequencer);
        joinLimits.computeIfAbsent(node, any -> new ArrayList<>()).add(limit);
        return limit;
    }

    /** Returns the closest windowed aggregations before a node. They must have been created. */
    public List<EventClock> windowsBefore(String node) {
        return Reachable.from(
                        List.of(node), each -> of(each).hasWindows() ? Stream.empty() : subTopology.parentsOf(each))
                .stream()
                .map(this::of)
                .filter(EventClock::hasWindows)
                .toList();
    }

    /** Returns the nodes for whose held records later nodes wait. */
    Stream<EventClock> holders() {
        return upstreamFirst.stream()
                .filter(step -> step.isAwaited && step.own != null)
                .map(Step::clock);
    }

    void limit(String node, TimeLimits.Limit limit) {
        of(node).setLimit(limit);
        hasLimits = true;
    }

    /** Ends the limits. Their results follow with the next {@link #advance}, as after a hold. */
    void liftLimits() {
        if (hasLimits) {
            hasLimits = false;
            clocks.values().forEach(clock -> clock.repeatedMs = HeldTimes.NOTHING);
        }
    }

    public List<IdleOperator> idleOperators() {
        return idleOperators;
    }

    /** Requires a node with timers. */
    public TimerClock timerClock(String node) {
        return Objects.requireNonNull(timerClocks.get(node), node);
    }

    /** Returns true if timers of a service wait for an export, which tasks of other processes may read. */
    public boolean awaitsExport() {
        return timerClocks.values().stream().anyMatch(TimerClock::awaitsExport);
    }

    Collection<TimerClock> timerClocks() {
        return timerClocks.values();
    }

    /** Returns true if a node has {@linkplain #addJoinLimit added a limit}. */
    public boolean looksUpWindows(String node) {
        return joinLimits.containsKey(node);
    }

    /** Called before a commit, when all operators have been flushed. */
    public void advanceJoinLimits() {
        joinLimits.values().forEach(limits -> limits.forEach(JoinLimit::advance));
    }

    /** Returns true if the task has the node, and that holds records. */
    public boolean isHolding(String node) {
        return clocks.containsKey(node) && of(node).isHolding();
    }

    /** Returns true if the task has the node, and the holds of inputs may have kept many of its windows open. */
    public boolean isHeldBack(String node) {
        return closesInSteps && clocks.containsKey(node) && of(node).isHeldBack();
    }

    /** Returns true if the watermark may release records that a later node waits for. */
    boolean releasesAwaited() {
        return usesWatermarks && upstreamFirst.stream().anyMatch(step -> step.own != null && step.hasTime);
    }

    /** Returns true if time advances with watermarks, and false if it advances with the timestamps of the records. */
    public boolean usesWatermarks() {
        return usesWatermarks;
    }

    void addInput(WatermarkInput input) {
        inputs.add(input);
    }

    /** Makes the nodes behind a source wait for records that another task holds. */
    void addHold(String source, LongSupplier oldestMs) {
        of(source).holdsBefore.add(oldestMs);
    }

    /** Lets a node receive a time that is {@linkplain EventClock#passedMs passed on}. */
    void addPassed(String node, LongSupplier timeMs) {
        of(node).passedBefore.add(timeMs);
    }

    /** Adds a hold that is meaningless until {@code isKnown} is true. */
    void addHold(String source, LongSupplier oldestMs, BooleanSupplier isKnown) {
        addHold(source, oldestMs);
        BooleanSupplier others = of(source).knowsHoldsBefore;
        of(source).knowsHoldsBefore = () -> isKnown.getAsBoolean() && others.getAsBoolean();
    }

    /** Returns true if all inputs of the watermark are idle. */
    boolean isIdle() {
        return inputs.isIdle();
    }

    /** Returns the logical time before which an {@link #advance} has no effect on any node. */
    long quietUntilMs() {
        long leastMs = usesWatermarks ? Long.MAX_VALUE - boundMs : Long.MIN_VALUE;
        for (int i = 0; i < upstreamFirst.size() && leastMs > watermarkMs; i++) {
            EventClock clock = upstreamFirst.get(i).clock;
            leastMs = Math.min(leastMs, clock.nextEffectMs.applyAsLong(clock.timeMs));
        }
        return leastMs > watermarkMs ? leastMs + boundMs : Long.MIN_VALUE;
    }

    /** Returns how far the watermark is at least behind the logical time, or -1 without watermarks. */
    long boundMs() {
        return boundMs;
    }

    /** Returns the lowest watermark that an operator has received. */
    public long earliestMs() {
        return earliestMs;
    }

    /**
     * Advances the clocks as far as the inputs allow.
     *
     * @param logicalTimeMs that of the next record, which the watermark must not overtake
     * @return true if records were forwarded, or an {@link OlderBatch} has ended
     */
    public boolean advance(long logicalTimeMs, Receiver receiver) {
        long nextMs = usesWatermarks ? Math.min(inputs.update().watermarkMs(), logicalTimeMs - boundMs) : watermarkMs;
        if (nextMs <= watermarkMs) {
            return advanceNodes(receiver);
        }
        watermarkMs = nextMs;
        boolean hasForwarded = false;
        for (int i = 0; i < stages.size(); i++) {
            Stage stage = stages.get(i);
            if (stage.barrier.isOpen()) {
                stage.advance(nextMs);
                hasForwarded |= advanceNodes(receiver);
            } else {
                stage.queue.accept(nextMs);
            }
        }
        return hasForwarded;
    }

    private boolean advanceNodes(Receiver receiver) {
        boolean hasForwarded = false;
        long leastMs = watermarkMs;
        for (int i = 0; i < upstreamFirst.size(); i++) {
            Step step = upstreamFirst.get(i);
            hasForwarded |= advance(step, receiver);
            leastMs = step.hasTime ? Math.min(leastMs, step.clock.timeMs) : leastMs;
        }
        earliestMs = leastMs;
        // The time of a shared store can follow only now, when all its users have their new holds.
        while (!caughtUp.isEmpty()) {
            EventClock clock = caughtUp.remove();
            hasForwarded |= receiver.onWatermark(clock.node, clock.timeMs);
        }
        return hasForwarded;
    }

    private boolean advance(Step step, Receiver receiver) {
        EventClock clock = step.clock;
        long heldMs = HeldTimes.NOTHING;
        for (int i = 0; i < clock.holdsBefore.size(); i++) {
            heldMs = Math.min(heldMs, clock.holdsBefore.get(i).getAsLong());
        }
        if (step.before != null) {
            // Records that a restart has restored need not wait until their writers are known again.
            boolean isKnown = sequencer.isSettled() || clock.knowsHoldsBefore.getAsBoolean();
            heldMs = isKnown ? step.before.update(heldMs) : step.before.heldMs();
        }
        for (int i = 0; i < clock.inputs.size(); i++) {
            heldMs = Math.min(heldMs, clock.inputs.get(i).heldMs);
        }
        clock.heldBeforeMs = step.waits ? Math.min(heldMs, clock.repeatedMs) : HeldTimes.NOTHING;
        receivePassed(step);
        boolean wasHeldBack = closesInSteps && clock.isHeldBack();
        boolean hasForwarded = false;
        clock.watermarkMs = step.stage.watermarkMs;
        long timeMs = Math.min(step.passed != null ? clock.postponedMs : clock.watermarkMs, clock.limitMs());
        if (step.hasTime && timeMs > clock.timeMs) {
            hasForwarded = wasHeldBack && timeMs - clock.timeMs > MIN_STEPPED_MS
                    ? setTimeInSteps(step, timeMs, receiver)
                    : setTime(step, timeMs, receiver);
            if (step.passed != null) {
                caughtUp.add(clock);
            }
        }
        if (clock.needsWatermark) {
            clock.needsWatermark = false;
            setTime(step, clock.timeMs, receiver);
            // Even without results, a commit has to remove the mark of the older batch, because a preview waits for
            // that.
            hasForwarded = true;
        }
        if (step.passesTime && clock.hasOwnTime()) {
            clock.passedMs = usesWatermarks ? clock.watermarkMs - Math.max(0, clock.graceMs) : clock.unheldMs();
        }
        if (step.own != null) {
            long ownMs = step.isAwaited ? clock.ownHoldMs() : HeldTimes.NOTHING;
            if (step.passesTime && clock.watermarkMs >= 0 && !isIdle()) {
                // Further records may be as old as the watermark, which the reader of a user's topic does not get.
                ownMs = Math.min(ownMs, clock.watermarkMs);
            }
            // The end of an earlier hold may have made this node release records that now wait for calls.
            heldMs = Math.min(heldMs, step.own.update(step.hasTime ? Math.min(heldMs, ownMs) : ownMs));
        }
        clock.heldMs = step.passesHolds ? heldMs : HeldTimes.NOTHING;
        return hasForwarded;
    }

    private boolean setTime(Step step, long timeMs, Receiver receiver) {
        step.clock.timeMs = timeMs;
        sequencer.beginAdvance(step.stage.number);
        return receiver.onWatermark(step.clock.node, timeMs);
    }

    /** Closes the oldest windows of a node. If more are left, a postponed step makes the thread advance again before its next record. */
    private boolean setTimeInSteps(Step step, long dueMs, Receiver receiver) {
        EventClock clock = step.clock;
        PostponedSteps postponed = sequencer.postponedSteps();
        long maxRecords = receiver.records() + PostponedSteps.CLOSING_RECORDS;
        boolean hasForwarded = false;
        while (clock.timeMs < dueMs && postponed.isEmpty()) {
            if (receiver.records() < maxRecords) {
                long nextMs = receiver.nextClosingMs(clock.node);
                hasForwarded |= setTime(step, nextMs > clock.timeMs ? Math.min(nextMs, dueMs) : dueMs, receiver);
            } else {
                postponed.add(() -> {});
            }
        }
        return hasForwarded;
    }

    private void receivePassed(Step step) {
        EventClock clock = step.clock;
        long passedMs = WatermarkInput.NONE;
        for (int i = 0; i < clock.passedBefore.size(); i++) {
            passedMs = Math.max(passedMs, clock.passedBefore.get(i).getAsLong());
        }
        if (!clock.hasOwnTime()) {
            clock.passedMs = passedMs;
            return;
        }
        long dueMs = passedMs;
        if (step.passed != null) {
            dueMs = step.passed.update(Math.max(passedMs, clock.followedMs));
            dueMs = step.passesTime ? Math.max(dueMs, clock.ofWindowsMs()) : dueMs;
            clock.postponedMs = dueMs > clock.ownTimeMs() ? Math.max(clock.postponedMs, dueMs) : clock.postponedMs;
        }
        clock.passedMs = Math.min(passedMs, dueMs);

        // Without a passed time, held records may get other timestamps, for which they need the grace period.
        for (int i = 0; i < clock.inputs.size(); i++) {
            passedMs = Math.max(passedMs, clock.inputs.get(i).passedMs);
        }
        long heldMs = clock.heldBeforeMs;
        clock.leadMs = heldMs < 0 || passedMs < heldMs ? 0 : Math.min(clock.graceMs, passedMs - heldMs);
    }
}
