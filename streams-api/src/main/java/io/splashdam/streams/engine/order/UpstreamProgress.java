package io.splashdam.streams.engine.order;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.order.Lineage;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.plan.order.PipelineGraph;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.watermark.CombinedWatermark;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import io.splashdam.streams.engine.watermark.WriterTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Derives the promises of writers from what they have committed. A writer sends no messages for that, and one that has
 * nothing to do need not run, except to commit its times after a change (docs/internals/order.md#the-order).
 *
 * <p>A task promises the position of the last record that it has committed, as far as each input with unread records has
 * reached it. If it has committed all records of its inputs, it also promises what their writers promise.
 * Producers outside of the pipeline promise everything.
 *
 * <pre>
 *   orders-0  committed 70 of 900, last at 12:03 ─► task 0_0 promises 12:03 ─┐
 *   orders-1  committed 50 of 50                 ─► task 0_1 promises all   ─┴─► an idle task behind both: 12:03
 * </pre>
 *
 * <p>Pure. Owned by one thread at a time.
 */
public final class UpstreamProgress {
    private final OrderPlan plan;
    private final PipelineGraph graph;
    private final Map<Vertex, Integer> taskCounts;

    /** For each input of an upstream task, what its writers have promised. */
    private final Map<Input, PromiseQueue> promiseQueues = new HashMap<>();

    /** The same for each task that relays watermarks, by {@link Vertex#writer}. They apply from a watermark on. */
    private final Map<Long, PromiseQueue> relayed = new HashMap<>();

    private final Map<Vertex, List<Task>> tasks = new HashMap<>();
    private Round round = new Round(0, Map.of(), Map.of(), Set.of());

    /** A partition that an application reads. */
    public record Input(String applicationId, TopicPartition partition) {}

    /**
     * A committed offset and its metadata.
     *
     * @param reached see {@link MergeState#reachedBy}
     * @param lineage see {@link Lineage#of}
     * @param isUnfinished true if records before the offset wait for asynchronous calls that need order, or have left steps
     */
    public record Committed(
            long offset, long partitionTimeMs, MergeState state, Position reached, long lineage, boolean isUnfinished) {
        /** Returns true if the task has work left before an offset. */
        public boolean isBefore(long endOffset) {
            return offset < endOffset || isUnfinished;
        }
    }

    /**
     * What the log has answered. The ends must have been read after the commits, so that they include all results of
     * these commits.
     *
     * @param ends has no entries for topics that do not exist, such as those of an exchange in memory
     * @param stopped the applications whose unread input holds time, instead of delaying the records of other writers
     */
    public record Round(
            long number, Map<Input, Committed> commits, Map<TopicPartition, Long> ends, Set<String> stopped) {}

    /** @param heldMs what is held before each input of the task */
    private record Task(Promise promise, Map<Long, WriterTime> times, Map<String, Long> heldMs) {
        WriterTime time(String topic) {
            return times.getOrDefault(WriterTime.key(topic), WriterTime.UNKNOWN);
        }
    }

    /** @param taskCounts the numbers of tasks of {@link OrderPlan#upstream} */
    public UpstreamProgress(OrderPlan plan, Map<Vertex, Integer> taskCounts) {
        this.plan = plan;
        this.graph = plan.graph();
        this.taskCounts = taskCounts;
    }

    /** Returns the topics whose commits and ends a round needs for some readers, by the application that reads them. */
    public Map<String, Set<String>> topics(Stream<Vertex> writers) {
        return writers.flatMap(vertex -> graph.upstream(vertex).stream())
                .filter(vertex -> !vertex.inputs().isEmpty())
                .collect(Collectors.groupingBy(
                        vertex -> vertex.application().id(),
                        Collectors.flatMapping(
                                vertex -> vertex.inputs().stream().filter(vertex.application()::readsFromLog),
                                Collectors.toSet())));
    }

    /** Sets the round from which {@link #promises} are derived. */
    public void advance(Round next) {
        round = next;
        tasks.clear();
    }

    /**
     * Returns what the tasks that write a topic promise a reader that merges them, by {@link Vertex#writer}. They have {@link
     * Promise#NONE} while it is unknown what is held before the topic (docs/internals/order.md#the-order).
     *
     * @param topic the name in the log
     */
    public Map<Long, Promise> promises(String topic, Vertex reader) {
        Map<Long, Promise> promises = derivePromises(topic, reader);
        if (graph.writersBefore(topic, reader).stream().anyMatch(writer -> lacksTime(writer, topic))
                || graph.awaited(topic, reader).stream().anyMatch(this::isOutdated)) {
            promises.replaceAll((writer, promise) -> Promise.NONE);
        }
        return promises;
    }

    /** Returns true if the commits of a sub-topology do not fit its present plan. Its tasks may hold records that these commits omit. */
    private boolean isOutdated(Vertex vertex) {
        OrderedApplication application = vertex.application();
        return inputsOf(vertex).stream()
                        .anyMatch(input -> Lineage.differ(committed(input).lineage, application.lineage()))
                || vertex.outputs().stream()
                        .anyMatch(topic -> plan.isOrderedForOthers(application, topic) && lacksTime(vertex, topic));
    }

    private boolean lacksTime(Vertex writer, String topic) {
        if (!plan.commitsTimes(writer)
                || (plan.isFound(writer) && writer.inputs().isEmpty())) {
            return false;
        }
        // Tasks that exchange records in memory commit their times together.
        return writer.inputs().stream().allMatch(writer.application()::readsFromLog)
                ? tasksOf(writer).stream().anyMatch(task -> !task.times.containsKey(WriterTime.key(topic)))
                : !tasksOf(writer).isEmpty()
                        && committedTimes(graph.repartitionedInto(writer).stream(), topic)
                                .findAny()
                                .isEmpty();
    }

    /** Returns the sub-topologies that may commit the times of a writer. Behind an exchange in memory, a task has no offsets of its own. */
    private Stream<Vertex> ownUpstream(Vertex writer) {
        return graph.upstream(writer).stream()
                .filter(vertex -> vertex.application().equals(writer.application()));
    }

    private Stream<WriterTime> committedTimes(Stream<Vertex> vertices, String topic) {
        return vertices.flatMap(vertex -> inputsOf(vertex).stream())
                .flatMap(input ->
                        Stream.ofNullable(committed(input).state.times().get(WriterTime.key(topic))));
    }

    private Map<Long, Promise> derivePromises(String topic, Vertex reader) {
        Map<Long, Promise> promises = new HashMap<>();
        for (Vertex writer : graph.writersBefore(topic, reader)) {
            List<Vertex> cycle = graph.cycle(writer);
            // Each task of a cycle may get records from all others.
            Promise ofCycle = all(cycle.stream()
                    .filter(any -> graph.isInCycle(writer) && !cycle.contains(reader))
                    .flatMap(member -> tasksOf(member).stream().map(Task::promise)));
            WriterTime common = committedTimes(ownUpstream(writer), topic).reduce(WriterTime.UNKNOWN, WriterTime::and);
            boolean isRepartition = writer.application().isRepartition(topic);
            long progressMs = isRepartition ? WatermarkInput.NONE : progressMs(writer, topic, reader);
            List<Task> ofWriter = tasksOf(writer);
            // The repartition topics of a writer without times can have only the holds of its own inputs, which readers
            // do not need.
            List<String> inputs = plan.commitsTimes(writer)
                    ? plan.observers().inputsBefore(writer, topic).toList()
                    : writer.inputs().stream()
                            .filter(input -> !writer.application().isRepartition(input))
                            .toList();
            for (int number = 0; number < ofWriter.size(); number++) {
                Promise own = ofWriter.get(number).promise.and(ofCycle);
                long heldMs = Math.min(common.heldMs(), ofCycle.time().heldMs());
                for (String input : inputs) {
                    heldMs = Math.min(heldMs, ofWriter.get(number).heldMs.getOrDefault(input, HeldTimes.NOTHING));
                }
                WriterTime time = ofWriter.get(number).time(topic);
                time = new WriterTime(
                        isRepartition
                                ? time.watermarkMs()
                                : Math.min(progressMs, own.position().timeMs()),
                        isRepartition && time.isIdle() && own.isComplete(),
                        heldMs,
                        common.passedMs());
                Promise promise =
                        new Promise(round.number, own.position(), own.completedRound(), time, own.stoppedMs());
                long named = writer.writer(number, topic);
                promises.put(named, named < 0 ? promise.withoutPosition() : promise);
            }
        }
        return promises;
    }

    /**
     * Returns how far a writer of a user's topic is, for a reader with watermarks: its own watermark, or else the time
     * of the slowest source partition. Returns -1 if the reader may see other timestamps.
     */
    private long progressMs(Vertex writer, String topic, Vertex reader) {
        Map<SourceNode, Vertex> origins = reader.subTopology().sources().stream()
                .filter(source -> source.watermarks() != null && source.topics().contains(topic))
                .map(source -> plan.observers().originsOfTimestamps(reader, source))
                .findFirst()
                .orElse(Map.of());
        if (!origins.isEmpty() && graph.watermarkBoundMs(writer) >= 0) {
            CombinedWatermark combined = new CombinedWatermark();
            committedTimes(ownUpstream(writer), topic).forEach(combined::add);
            return combined.update().watermarkMs();
        }
        return origins.entrySet().stream()
                .flatMap(origin -> inputsOf(origin.getValue()).stream()
                        .filter(input -> origin.getKey().topics().contains(input.partition.topic())))
                .filter(input -> round.ends.containsKey(input.partition))
                .mapToLong(input -> committed(input).partitionTimeMs)
                .min()
                .orElse(WatermarkInput.NONE);
    }

    private Promise all(Stream<Promise> promises) {
        return promises.reduce(Promise.ofProducers(round.number), Promise::and);
    }

    private List<Input> inputsOf(Vertex vertex) {
        List<Input> inputs = new ArrayList<>();
        for (String topic : vertex.inputs()) {
            for (int number = 0; number < taskCounts.getOrDefault(vertex, 0); number++) {
                inputs.add(new Input(vertex.application().id(), new TopicPartition(topic, number)));
            }
        }
        return inputs;
    }

    private Committed committed(Input input) {
        return round.commits.getOrDefault(
                input, new Committed(0, WatermarkInput.NONE, MergeState.NONE, Position.FIRST, Lineage.NONE, false));
    }

    private List<Task> tasksOf(Vertex vertex) {
        List<Task> known = tasks.get(vertex);
        if (known != null) {
            return known;
        }
        Map<String, Promise> ofWriters = new HashMap<>();
        for (String topic : vertex.inputs()) {
            Promise common = derivePromises(topic, vertex).values().stream()
                    .reduce(Promise::and)
                    .orElse(Promise.ofProducers(round.number));
            ofWriters.put(topic, vertex.extractsTimestamps(topic) ? common.withoutPosition() : common);
        }
        boolean isRelay = plan.relaysWatermarks(vertex);
        List<Task> found = new ArrayList<>();
        for (int number = 0; number < taskCounts.getOrDefault(vertex, 0); number++) {
            found.add(task(vertex, number, ofWriters, isRelay));
        }
        tasks.put(vertex, found);
        return found;
    }

    private Task task(Vertex vertex, int number, Map<String, Promise> ofWriters, boolean isRelay) {
        Promise promise = Promise.ofProducers(round.number);
        Position position = Position.FIRST;
        // An input that was empty can continue before the last record, as old events do after new rows.
        Position limit = Position.LAST;
        Map<String, Long> heldMs = new HashMap<>();
        Map<Long, WriterTime> times = new HashMap<>();
        for (Map.Entry<String, Promise> each : ofWriters.entrySet()) {
            Input input = new Input(vertex.application().id(), new TopicPartition(each.getKey(), number));
            Committed commit = committed(input);
            Promise unread = ofUnread(input, commit, each.getValue());
            promise = promise.and(unread);
            heldMs.put(each.getKey(), unread.time().heldMs());
            position = Position.max(position, commit.state.lowerBound());
            limit = commit.isUnfinished ? limit : Position.min(limit, Position.max(commit.reached, unread.position()));
            commit.state.times().forEach((topic, time) -> times.merge(topic, time, WriterTime::and));
        }
        if (isRelay) {
            long committedMs = times.values().stream()
                    .mapToLong(WriterTime::watermarkMs)
                    .min()
                    .orElse(WatermarkInput.NONE);
            promise = promise.and(ofWatermark(vertex, number, committedMs, ofWriters));
        }
        position = Position.max(Position.min(position, limit), promise.position());
        return new Task(
                new Promise(round.number, position, promise.completedRound(), promise.time(), promise.stoppedMs()),
                times,
                heldMs);
    }

    /** A watermark is input too. Later records must not overtake it, nor the results that it releases in the task. */
    private Promise ofWatermark(Vertex vertex, int number, long committedMs, Map<String, Promise> ofWriters) {
        long boundMs = graph.watermarkBoundMs(vertex);
        Promise common = all(ofWriters.values().stream());
        LongStream.Builder inputsMs = LongStream.builder();
        for (SourceNode source : vertex.subTopology().sources()) {
            for (String topic : source.topics()) {
                var partition = new TopicPartition(vertex.application().logTopic(topic), number);
                if (round.ends.containsKey(partition) && source.watermarks() != null) {
                    inputsMs.add(committed(new Input(vertex.application().id(), partition)).partitionTimeMs - boundMs);
                } else if (round.ends.containsKey(partition) && plan.passesWatermarks(topic)) {
                    WriterTime time = ofWriters
                            .getOrDefault(partition.topic(), Promise.NONE)
                            .time();
                    inputsMs.add(time.isIdle() ? WatermarkInput.NONE : time.watermarkMs());
                }
            }
        }
        // The task reaches at least this watermark without further records.
        long dueMs = Math.min(
                inputsMs.build().min().orElse(WatermarkInput.NONE),
                common.position().timeMs() - boundMs);
        PromiseQueue promiseQueue = relayed.computeIfAbsent(vertex.writer(number), any -> new PromiseQueue());
        promiseQueue.add(dueMs, common);
        Promise reached = promiseQueue.at(committedMs);
        Position covered = new Position().append(committedMs + boundMs).append(Long.MAX_VALUE);
        return new Promise(
                round.number,
                Position.max(covered, reached.lowerBound(round.number)),
                reached.completedRound(),
                WriterTime.UNKNOWN);
    }

    /**
     * Returns what is known about the records of a partition that its task has not finished. The promise that passes over the
     * input of a stopped application keeps its hold after a restart, until the task has reached the end of a later round.
     */
    private Promise ofUnread(Input input, Committed commit, Promise ofWriters) {
        long end = round.ends.getOrDefault(input.partition, 0L);
        if (round.stopped.contains(input.applicationId) && commit.isBefore(end)) {
            // The timestamps of the records in open calls are unknown.
            long stoppedMs = commit.isUnfinished ? WatermarkInput.NONE : commit.partitionTimeMs;
            return ofInput(input, end, ofWriters.withStop(stoppedMs));
        }
        return ofInput(input, commit.isUnfinished ? -1 : commit.offset, ofWriters);
    }

    /** Returns what is known about the records of a partition from an offset on. */
    private Promise ofInput(Input input, long offset, Promise ofWriters) {
        PromiseQueue promiseQueue = promiseQueues.computeIfAbsent(input, any -> new PromiseQueue());
        promiseQueue.add(round.ends.getOrDefault(input.partition, 0L), ofWriters);
        Promise reached = promiseQueue.at(offset);
        return new Promise(
                round.number,
                reached.lowerBound(round.number),
                reached.completedRound(),
                reached.time().and(ofWriters.time()),
                Math.min(reached.stoppedMs(), ofWriters.stoppedMs()));
    }
}
