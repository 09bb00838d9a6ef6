package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.commit.OpenCallsCheck;
import io.splashdam.streams.engine.input.StoppedWriters;
import io.splashdam.streams.engine.log.Fills;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.task.CallMarks;
import io.splashdam.streams.engine.task.LetterHeaders;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Waits until an instance has processed the records that its source topics contain. Thread-safe. */
public record CatchUp(Lifecycle app) {
    private static final long CHECK_MS = 20;
    private static final long MAX_CHECK_MS = 250;
    private static final Duration MIN_REPLAY_WAIT = Duration.ofSeconds(5);

    /** Each check fetches all offsets of the group. */
    private static final long PARTITIONS_PER_MS = 2;

    /** Says what follows the wait. */
    public enum Goal {
        /** The input continues. Results that wait for records on their way are awaited too. */
        PRESENT,

        /** The input has ended for this run, so no record is on its way. */
        END_KEEPING_WINDOWS,

        /** Windows are closed next, so the found writers have to catch up too. */
        END,

        /** Like {@link #END}, between the steps of an instance that has all tasks and has read its input. Its plan is therefore current. */
        END_AFTER_STEP
    }

    /** Implements {@link KafkaStreams#awaitCaughtUp}. */
    public boolean await(Duration timeout) throws InterruptedException {
        return await(timeout, Goal.PRESENT);
    }

    boolean await(Duration timeout, Goal goal) throws InterruptedException {
        long deadlineNs = Lifecycle.deadlineNs(timeout);
        if (!awaitPlanned(deadlineNs)) {
            return false;
        }
        boolean closesWindows = goal == Goal.END || goal == Goal.END_AFTER_STEP;
        ProcessorTopology resolved = topology(goal);
        while ((!closesWindows || awaitFoundWriters(deadlineNs)) && await(resolved, goal, deadlineNs)) {
            // Any instance may have inserted an exchange meanwhile.
            ProcessorTopology later = resolved.storeNames().isEmpty() ? resolved : topology(goal);
            if (later.repartitions().size() == resolved.repartitions().size()) {
                return true;
            }
            resolved = later;
        }
        return false;
    }

    /** A check of the topics takes dozens of requests, and an end can have a step for each task. */
    private ProcessorTopology topology(Goal goal) {
        return goal == Goal.END_AFTER_STEP
                ? app.started().topology()
                : app.started().checkTopics();
    }

    private boolean await(ProcessorTopology resolved, Goal goal, long deadlineNs) throws InterruptedException {
        EndOffsetCheck inputs = check(topicsOfTasks(resolved));
        if (!awaitCommitted(inputs, deadlineNs)
                || (mayTakeReplays(resolved) && !(awaitReplays(deadlineNs) && awaitCommitted(inputs, deadlineNs)))) {
            return false;
        }
        // Without a loop, a record passes each of these topics at most once. The limit ends the wait on a live input.
        Set<String> between = topicsBetween(resolved);
        long depth = depth(resolved);
        long hops = Math.min(between.size(), depth);
        long rounds = depth == Long.MAX_VALUE ? depth : hops;
        // Watermarks and holds pass a topic without records. Readers wait until each stage has committed them
        // (docs/internals/order.md#the-order).
        OrderPlan order = app.started().planned().order();
        boolean isTimed = resolved.hasWatermarks() || order.isTimed();
        Function<StreamThread, CountDownLatch> follow = goal == Goal.PRESENT
                ? thread -> thread.latches().followWriters()
                : thread -> thread.latches().endWaits();
        if (isTimed
                && !(awaitWaits(goal, deadlineNs)
                        && awaitThreads(follow, deadlineNs)
                        && awaitCommitted(inputs, deadlineNs))) {
            return false;
        }
        EndOffsetCheck previous = null;
        for (long round = 0; round < rounds; round++) {
            EndOffsetCheck next = check(between);
            if (previous != null && next.hasSameEnds(previous) && (!isTimed || round >= hops)) {
                break;
            }
            if (!awaitCommitted(next, deadlineNs)
                    || (isTimed && !(awaitThreads(follow, deadlineNs) && awaitCommitted(next, deadlineNs)))
                    || (round >= hops && System.nanoTime() - deadlineNs > 0)) {
                return false;
            }
            previous = next;
        }
        // The log shows the offsets of a commit before the stores show its changes as committed.
        for (StreamThread thread : app.started().threads()) {
            if (!thread.awaitPendingCommit(deadlineNs - System.nanoTime())) {
                return false;
            }
        }
        return true;
    }

    /** Lets the wait of the inputs pass if it delays output. An end can skip that, unless it leaves inputs to other instances. */
    private boolean awaitWaits(Goal goal, long deadlineNs) throws InterruptedException {
        if (!app.started().planned().order().waitDelaysOutput()) {
            return true;
        }
        if (goal == Goal.END_KEEPING_WINDOWS && !app.started().hasAllTasks()) {
            Thread.sleep(InputWait.SHORT_MS);
        }
        return goal != Goal.PRESENT || awaitThreads(thread -> thread.latches().followWaits(), deadlineNs);
    }

    /** Like the other requests to the log, this one may outlast a short timeout. A caller that repeats it would never get an answer. */
    private boolean awaitReplays(long deadlineNs) throws InterruptedException {
        long leastNs = Lifecycle.deadlineNs(MIN_REPLAY_WAIT);
        return awaitThreads(
                thread -> thread.latches().followReplays(), leastNs - deadlineNs > 0 ? leastNs : deadlineNs);
    }

    private boolean mayTakeReplays(ProcessorTopology resolved) {
        return hasRetries(resolved) || hasWrittenLetters();
    }

    private boolean hasWrittenLetters() {
        InstanceContext context = app.context();
        boolean mayWrite = context.supervision().skips().isSupervised()
                || !context.settings().handlers().failsAlways();
        try {
            return mayWrite
                    && !Profile.isKafkaStreams()
                    && !context.logClient()
                            .knownTopicId(context.applicationId() + LetterHeaders.TOPIC_SUFFIX)
                            .isEmpty();
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            // An application that may not see the topic has not created it.
            return false;
        }
    }

    private static boolean hasRetries(ProcessorTopology resolved) {
        return resolved.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .anyMatch(node -> node instanceof ProcessorNode processor
                        && processor.operator().kind() == OperatorKind.DELAY);
    }

    /** Returns a bound for the sub-topologies that a record passes, or {@code Long.MAX_VALUE} if there is a loop. */
    private static long depth(ProcessorTopology resolved) {
        List<SubTopology> left = new ArrayList<>(resolved.subTopologies());
        boolean choosesTopics = left.stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .anyMatch(sink -> sink.topicExtractor() != null);
        long depth = choosesTopics ? Integer.MAX_VALUE : 0;
        for (int before = -1; !left.isEmpty() && before != left.size(); depth++) {
            before = left.size();
            Set<String> written = new HashSet<>();
            left.forEach(subTopology -> subTopology.sinks().forEach(sink -> written.add(sink.topic())));
            left.removeIf(subTopology -> subTopology.sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .noneMatch(written::contains));
        }
        return left.isEmpty() ? depth : Long.MAX_VALUE;
    }

    private boolean awaitThreads(Function<StreamThread, CountDownLatch> request, long deadlineNs)
            throws InterruptedException {
        // All are asked at once, because the end of a pipeline has little time for each wait.
        List<StreamThread> threads = List.copyOf(app.started().threads());
        List<CountDownLatch> followed = threads.stream().map(request).toList();
        for (int i = 0; i < threads.size(); i++) {
            StreamThread thread = threads.get(i);
            while (!followed.get(i).await(CHECK_MS, TimeUnit.MILLISECONDS) && !thread.hasEnded()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    return false;
                }
            }
        }
        return true;
    }

    private EndOffsetCheck check(Set<String> topics) {
        return new EndOffsetCheck(
                app.context().applicationId(), topics, app.context().logClient());
    }

    /** Implements {@link KafkaStreams#endInput}. */
    public boolean endInput(Duration timeout) throws InterruptedException {
        return !hasStopped()
                && awaitPlanned(Lifecycle.deadlineNs(timeout))
                && app.started().endInput(app, timeout)
                && !hasStopped();
    }

    /** Windows must not close before the backlogs, calls and retries of found writers have arrived, unless these have stopped. */
    private boolean awaitFoundWriters(long deadlineNs) throws InterruptedException {
        TaskPlan plan = app.started().planned();
        OrderPlan order = plan.order();
        List<Vertex> writers = order.upstream().stream()
                .filter(vertex -> order.isFound(vertex) && !vertex.inputsInLog().isEmpty())
                .sorted(Comparator.comparing(
                        vertex -> order.graph().upstream(vertex).size()))
                .toList();
        LogClient log = app.context().logClient();
        StoppedWriters stopped = new StoppedWriters(plan, log);
        long startNs = System.nanoTime();
        for (Vertex writer : writers) {
            String id = writer.application().id();
            EndOffsetCheck inputs = new EndOffsetCheck(id, writer.inputsInLog(), log);
            while (!inputs.isCommitted() || holdsLastRecords(writer, inputs)) {
                if (stopped.among(Set.of(id), System.currentTimeMillis()).contains(id)) {
                    break;
                }
                if (hasStopped() || System.nanoTime() - deadlineNs > 0) {
                    return false;
                }
                if (!order.equals(app.started().planned().order())) {
                    return awaitFoundWriters(deadlineNs);
                }
                Thread.sleep(pauseMs(startNs));
            }
        }
        return true;
    }

    /** Returns false once the writer has further input, because a busy writer may always hold some records. */
    private boolean holdsLastRecords(Vertex writer, EndOffsetCheck inputs) {
        String id = writer.application().id();
        boolean holdsRecords = app.started().planned().order().isBehindHolders(writer);
        LogClient log = app.context().logClient();
        return log.committedMetadata(id, inputs.partitions()).values().stream()
                        .anyMatch(committed -> isPending(committed, holdsRecords))
                && inputs.hasSameEnds(new EndOffsetCheck(id, writer.inputsInLog(), log));
    }

    /**
     * A hold with a passed time is one of open windows, which only the writer's own end closes.
     *
     * @param holdsRecords false if only the inputs of the writer hold time
     */
    private static boolean isPending(String committed, boolean holdsRecords) {
        CommitMetadata metadata = CommitMetadata.decode(committed);
        return CallMarks.of(metadata) != null
                || (holdsRecords
                        && MergeState.promisedBy(metadata).times().values().stream()
                                .anyMatch(time -> time.heldMs() != HeldTimes.NOTHING && time.passedMs() < 0));
    }

    /** Most waits end with the next commit, so the first checks follow each other closely. In a backlog, they would only load the brokers. */
    private long pauseMs(long startNs) {
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        long ofBacklogMs = app.context().logClient().hasGroups() ? Math.min(MAX_CHECK_MS, waitedMs / 16) : 0;
        return Math.max(ofBacklogMs, Math.min(CHECK_MS, 1 + waitedMs / 4));
    }

    private boolean awaitPlanned(long deadlineNs) throws InterruptedException {
        return app.awaitPrepared(deadlineNs) && app.started().isPlanned();
    }

    private boolean hasStopped() {
        return app.state().hasStartedOrFinishedShuttingDown();
    }

    /** Returns the source topics without those of global stores, whose offsets are never committed. */
    private static Set<String> topicsOfTasks(ProcessorTopology resolved) {
        Set<String> topics = new HashSet<>(resolved.sourceTopics());
        resolved.globals()
                .forEach(global -> topics.removeAll(global.sources().get(0).topics()));
        return topics;
    }

    /** Returns the topics that the tasks read, and that they may also write. */
    private Set<String> topicsBetween(ProcessorTopology resolved) {
        Set<String> read = topicsOfTasks(resolved);
        Set<String> between = new HashSet<>();
        for (SubTopology subTopology : resolved.subTopologies()) {
            for (SinkNode sink : subTopology.sinks()) {
                if (sink.topicExtractor() != null) {
                    between.addAll(read);
                } else if (read.contains(sink.topic())) {
                    between.add(sink.topic());
                } else if (resolved.isRepartition(sink.topic())
                        && app.context().exchange().hasTopics()) {
                    between.add(ExchangeMode.physical(app.context().applicationId(), sink.topic()));
                }
            }
        }
        return between;
    }

    private boolean awaitCommitted(EndOffsetCheck check, long deadlineNs) throws InterruptedException {
        OpenCallsCheck calls = new OpenCallsCheck(
                app.context().applicationId(),
                check.partitions(),
                app.started().topology(),
                app.context().logClient());
        Fills fills = Objects.requireNonNull(app.started().stores()).fills();
        long startNs = System.nanoTime();
        // The stores can be queried only when they have been restored.
        while (app.state() != State.RUNNING
                || !fills.areFinished(app.context().logClient())
                || !check.isCommitted()
                || !calls.areFinished()) {
            if (app.state().hasCompletedShutdown() || System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            Thread.sleep(Math.max(pauseMs(startNs), check.partitions().size() / PARTITIONS_PER_MS));
        }
        return true;
    }
}
