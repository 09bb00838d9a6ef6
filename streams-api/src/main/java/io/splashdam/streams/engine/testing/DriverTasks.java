package io.splashdam.streams.engine.testing;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of an {@link ExecutionPlan} for the test driver, in place of stream threads. It passes each record
 * of the log to its task, and commits. Owned by the test's thread.
 */
public final class DriverTasks {
    private final EngineConfig config;
    private final MemoryLog log;
    private final GlobalStores globals;
    private final PatternSources patterns;
    private final List<TaskEngine> engines = new ArrayList<>();
    private final Map<String, TaskEngine> readers = new HashMap<>();
    private final UnprocessedRecords unprocessed = new UnprocessedRecords();
    private final SourceBatch batch = new SourceBatch();
    private List<SubTopology> globalSubTopologies = List.of();
    private long nowMs;

    /** True if tasks commit times that later tasks follow. */
    private boolean isTimed;

    /** True if a group of tasks has to get all results of the groups before it at once. */
    private boolean isMerging;

    public DriverTasks(
            EngineConfig config, MemoryLog log, GlobalStores globals, PatternSources patterns, long initialMs) {
        this.config = config;
        this.log = log;
        this.globals = globals;
        this.patterns = patterns;
        this.nowMs = initialMs;
    }

    /** Creates the tasks. Called once, before the first record. */
    public void start(ExecutionPlan plan, TemporaryStores stores) {
        globalSubTopologies = plan.topology().globals();
        isMerging = plan.mergesPathsInLog();
        isTimed = plan.topology().hasWatermarks() || plan.tasks().order().isTimed();
        if (isTimed) {
            log.keepMetadata();
        }
        log.onCommitted(this::onWritten);
        for (List<SubTopology> group : inRunningOrder(plan.tasks().groups())) {
            TaskEngine engine =
                    new TaskEngine(plan.topology(), plan.tasks(), config.withExchange(plan.exchange()), log, stores);
            engines.add(engine);
            engine.punctuate(nowMs);
            engine.start(group).keySet().forEach(partition -> readers.put(partition.topic(), engine));
        }
    }

    private List<List<SubTopology>> inRunningOrder(List<List<SubTopology>> groups) {
        return isMerging ? WritersFirst.order(groups, DriverTasks::feeds, DriverTasks::feeds) : groups;
    }

    private static boolean feeds(List<SubTopology> writers, List<SubTopology> readers) {
        return writers.stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .anyMatch(sink -> readers.stream()
                        .flatMap(subTopology -> subTopology.sources().stream())
                        .anyMatch(source -> source.topics().contains(sink.topic())));
    }

    /** Returns the time of the wall clock in milliseconds since 1970. */
    public long nowMs() {
        return nowMs;
    }

    /** Advances the wall clock, and runs the punctuations that are due. */
    public void advanceWallClock(long byMs) {
        nowMs += byMs;
        for (TaskEngine engine : engines) {
            engine.punctuate(nowMs);
            engine.commit();
            if (isMerging) {
                processAll();
            }
        }
        processAll();
    }

    /** Returns true if a task reads a topic. A topic that matches a pattern is added to the task first. */
    public boolean reads(String topic) {
        boolean isInternal = topic.startsWith(config.applicationId() + "-") && topic.endsWith("-changelog");
        String placeholder = readers.containsKey(topic) || isInternal ? null : patterns.placeholderOf(topic);
        if (placeholder != null) {
            TaskEngine engine = Objects.requireNonNull(readers.get(placeholder));
            engine.addInput(new TopicPartition(placeholder, 0), topic);
            readers.put(topic, engine);
        }
        return readers.containsKey(topic);
    }

    /** Appends a record to a topic, and processes the record and all its results. */
    public void pipe(String topic, StoredRecord record) {
        List<StoredRecord> records = log.records(new TopicPartition(topic, 0));
        records.add(record);
        onWritten(new UnprocessedRecords.Entry(topic, records.size() - 1L, record));
        processAll();
    }

    private void onWritten(UnprocessedRecords.Entry entry) {
        if (reads(entry.topic())) {
            unprocessed.add(entry);
        }
    }

    /** Time passes a topic with the commits of its writer. An idle operator needs two rounds to read a commit. */
    private void processAll() {
        processRecords();
        for (int round = 0; isTimed && round <= engines.size(); round++) {
            for (TaskEngine engine : engines) {
                engine.followWriters();
                processRecords();
            }
        }
    }

    /** Processes and commits one record after the other, including those that the topology writes for itself. */
    private void processRecords() {
        refillGlobals();
        for (UnprocessedRecords.Entry next = nextRecord(); next != null; next = nextRecord()) {
            TaskEngine engine = Objects.requireNonNull(readers.get(next.topic()));
            next.record().fill(batch, new TopicPartition(next.topic(), 0), next.offset());
            engine.add(batch);
            if (!isMerging) {
                processQueued(engine);
            }
            // A task needs the results of all tasks before it, so the first one with input runs when nothing is left.
            for (int i = 0; isMerging && i < engines.size() && unprocessed.isEmpty(); i++) {
                processQueued(engines.get(i));
            }
        }
    }

    private void processQueued(TaskEngine engine) {
        if (engine.hasQueued()) {
            engine.processQueued();
            engine.commit();
            refillGlobals();
        }
    }

    private UnprocessedRecords.@Nullable Entry nextRecord() {
        return unprocessed.poll(readers.keySet(), nowMs, isMerging ? 0 : config.maxTaskIdleMs());
    }

    private void refillGlobals() {
        for (SubTopology subTopology : globalSubTopologies) {
            TopicPartition partition =
                    new TopicPartition(subTopology.sources().get(0).topics().get(0), 0);
            for (StoredRecord record : log.recordsFrom(partition, globals.position(partition))) {
                record.fill(batch, partition, globals.position(partition));
                globals.process(batch, nowMs);
            }
        }
    }

    /** Returns the only partition of a store, if a task uses that store. */
    public Optional<RawStore> store(String name) {
        return engines.stream().flatMap(engine -> engine.store(name).stream()).findFirst();
    }

    /** Returns the number of records that all tasks have dropped. */
    public long droppedRecords() {
        return engines.stream()
                .flatMap(engine -> engine.droppedCounts().values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Closes the tasks, but not the global stores. */
    public void close() {
        engines.forEach(TaskEngine::close);
    }
}
