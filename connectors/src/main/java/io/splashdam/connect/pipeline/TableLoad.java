package io.splashdam.connect.pipeline;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.runtime.ConnectRunner;
import io.splashdam.connect.runtime.ConnectorHold;
import io.splashdam.connect.runtime.ConnectorState;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.ContinuedCatchUp;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.time.PositionHeader;
import io.splashdam.streams.engine.time.WriterHeader;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the tables of a held pipeline from their sources, before the other connectors begin. A stream that is joined
 * with a table would otherwise miss the rows that arrive a moment later. Owned by one thread.
 *
 * <pre>
 *   the sources of the tables catch up ─► the global stores do ─► the applications resume, and their tables do
 * </pre>
 */
final class TableLoad {
    private static final Logger log = LoggerFactory.getLogger(TableLoad.class);
    private static final long END_OFFSETS_TIMEOUT_MS = 1_000;

    /** A task may wait for its stream before it reads on, for example with {@code max.task.idle.ms}. */
    private static final long NO_PROGRESS_S = 10;

    private final List<KafkaStreams> apps;
    private final ConnectRunner connectors;
    private final boolean isEnding;
    private final List<ConnectorDefinition> sources;
    private final List<ConnectorDefinition> others;
    private final Set<String> globals = new HashSet<>();
    private final Set<String> tables = new HashSet<>();
    /** The tables with their own event times. They must not be read ahead of the streams that they join. */
    private final Set<String> timed = new HashSet<>();

    /** True if the applications stay paused for a {@link StreamLoad}. */
    private final boolean awaitsStreams;

    /** The sources whose rows pass other tasks first. The order of records lets the joins wait for these tasks. */
    private final List<ConnectorDefinition> indirect;

    /** The applications that have yet to fill global tables, which are outside that order. */
    private final Deque<KafkaStreams> writers = new ArrayDeque<>();

    private final ContinuedCatchUp catchingUp = new ContinuedCatchUp();
    private final long startNs = System.nanoTime();
    private boolean isCopied;
    private long lowestLag = Long.MAX_VALUE;
    private long progressNs;

    TableLoad(PipelineParts parts, List<KafkaStreams> apps, ConnectRunner connectors, boolean isEnding) {
        this.apps = apps;
        this.connectors = connectors;
        this.isEnding = isEnding;
        parts.applications()
                .forEach(each -> addTables(
                        each.topology(), each.config().originals().containsKey("default.timestamp.extractor")));
        var derived = new DerivedTables(parts);
        this.indirect = parts.connectors().stream()
                .filter(each -> each.isSource() && !tables.contains(each.topic()) && derived.mayGoFirst(each))
                .toList();
        parts.plugins().stream()
                .filter(each -> each.isSource() && each.topics().stream().anyMatch(derived::fillsTable))
                .forEach(each -> log.warn(
                        "{} does not say when it has filled its tables, so a stream that is joined with them misses the rows that it has not copied yet",
                        each));
        boolean copiesAll = isEnding
                && parts.connectors().stream().anyMatch(each -> each.isSource() && timed.contains(each.topic()));
        this.awaitsStreams = !(timed.isEmpty() && indirect.isEmpty())
                && !StreamLoad.sources(parts).isEmpty();
        // The copy of a live topic may never find its input idle.
        this.sources = parts.connectors().stream()
                .filter(each ->
                        each.isSource() && (copiesAll || tables.contains(each.topic()) || indirect.contains(each)))
                .filter(each -> isEnding || !(each.source() instanceof TopicSource))
                .toList();
        this.others = parts.connectors().stream()
                .filter(each -> each.isSource() && !sources.contains(each))
                .toList();
        tables.retainAll(sources.stream().map(ConnectorDefinition::topic).toList());
        for (PipelineApplication writer : derived.writersOfGlobals(indirect)) {
            writers.add(apps.get(parts.applications().indexOf(writer)));
            writer.writtenTopics().stream().filter(globals::contains).forEach(tables::add);
        }
        globals.retainAll(tables);
        if (!sources.isEmpty()) {
            log.info("The other connectors wait until {} have filled their tables", sources);
        }
        sources.forEach(source -> connectors.unwrap(ConnectorHold.class).release(source.name(), marksOf(source)));
        if (copiesAll || awaitsStreams) {
            tables.retainAll(globals);
        }
    }

    private List<Header> marksOf(ConnectorDefinition source) {
        if (indirect.contains(source)) {
            return List.of(WriterHeader.INITIAL_ROW, PositionHeader.INITIAL_RECORD);
        }
        return tables.contains(source.topic()) ? List.of(WriterHeader.INITIAL_ROW) : List.of();
    }

    /** Adds the global tables, and the tables that share their tasks with a stream. */
    private void addTables(ProcessorTopology topology, boolean hasExtractor) {
        topology.globals().forEach(part -> globals.addAll(part.sources().get(0).topics()));
        tables.addAll(globals);
        for (SubTopology part : topology.subTopologies()) {
            List<SourceNode> ofTables =
                    part.sources().stream().filter(part::isReadAsTable).toList();
            if (ofTables.size() < part.sources().size()) {
                ofTables.forEach(source -> tables.addAll(source.topics()));
                ofTables.stream()
                        .filter(source -> hasExtractor || source.timestampExtractor() != null)
                        .forEach(source -> timed.addAll(source.topics()));
            }
        }
    }

    /** Continues, and returns true when the pipeline can be {@linkplain PipelineInstance#release released}. */
    boolean advance() throws InterruptedException {
        if (sources.isEmpty()) {
            return true;
        }
        if (!isCopied && !checkSources()) {
            return false;
        }
        writers.stream().filter(KafkaStreams::isPaused).forEach(KafkaStreams::resume);
        for (; !writers.isEmpty(); writers.remove()) {
            if (!catchingUp.await(writers.element().unwrap(Lifecycle.class), Duration.ZERO, false)) {
                return false;
            }
        }
        if (lag(globals) == 0 && !awaitsStreams) {
            resumeApplications();
        }
        long lag = lag(tables);
        if (lag < lowestLag) {
            lowestLag = lag;
            progressNs = System.nanoTime();
        } else if (System.nanoTime() - progressNs > TimeUnit.SECONDS.toNanos(NO_PROGRESS_S)) {
            log.warn("The tables of {} are still {} records behind, so joins may miss these rows", tables, lag);
            return true;
        }
        return lag == 0;
    }

    /**
     * Returns true if the sources have caught up. Of a source in another process, only the end can be detected, by
     * taking it over.
     */
    private boolean checkSources() {
        List<ConnectorDefinition> elsewhere = sources.stream()
                .filter(source -> state(source) == ConnectorState.STANDBY)
                .toList();
        if (!elsewhere.isEmpty()) {
            // The other process may be waiting for the tasks of this one.
            resumeApplications();
        }
        isCopied = sources.stream()
                .allMatch(source -> isEnding
                        ? state(source) == ConnectorState.EXHAUSTED
                        : elsewhere.contains(source) || hasCopied(source));
        if (isCopied
                && !elsewhere.isEmpty()
                && others.stream().anyMatch(each -> state(each) != ConnectorState.STANDBY)) {
            log.warn("{} run in another process, so joins may miss the rows that they have not copied yet", elsewhere);
        }
        return isCopied;
    }

    /** The input of an aggregation may never be idle. */
    private boolean hasCopied(ConnectorDefinition source) {
        ConnectorHold hold = connectors.unwrap(ConnectorHold.class);
        boolean isOverdue = System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(StreamLoad.MAX_HEAD_START_S);
        return hold.hasBeenIdle(source.name())
                || (isOverdue && indirect.contains(source) && !hold.isLoading(source.name()));
    }

    private ConnectorState state(ConnectorDefinition source) {
        return connectors.status(source.name()).state();
    }

    private void resumeApplications() {
        apps.stream().filter(KafkaStreams::isPaused).forEach(KafkaStreams::resume);
    }

    /** Returns the number of records of these topics that the applications have not processed. */
    private long lag(Set<String> topics) {
        return topics.isEmpty()
                ? 0
                : apps.stream()
                        .mapToLong(app -> lag(app.unwrap(Lifecycle.class), topics))
                        .sum();
    }

    private long lag(Lifecycle app, Set<String> topics) {
        LogClient logClient = app.context().logClient();
        Map<TopicPartition, InputLags.Lag> own =
                logClient.measure(app.context().metrics().meter().lags(), END_OFFSETS_TIMEOUT_MS);
        long records = 0;
        Set<TopicPartition> elsewhere = new HashSet<>();
        for (String topic : topics) {
            int count = app.topology().sourceTopics().contains(topic) ? logClient.partitionCount(topic) : 0;
            for (int number = 0; number < count; number++) {
                TopicPartition partition = new TopicPartition(topic, number);
                InputLags.Lag lag = own.get(partition);
                if (lag != null) {
                    records += lag.records();
                } else {
                    elsewhere.add(partition);
                }
            }
        }
        String group = app.context().settings().applicationId();
        return records + (elsewhere.isEmpty() ? 0 : uncommitted(group, elsewhere, logClient));
    }

    /** The tasks of other processes show their progress only in their commits. */
    private static long uncommitted(String group, Set<TopicPartition> partitions, LogClient logClient) {
        Map<TopicPartition, Long> committed = logClient.latestCommittedOffsets(group);
        long records = 0;
        for (TopicPartition partition : partitions) {
            long next = Math.max(committed.getOrDefault(partition, 0L), logClient.beginningOffset(partition));
            records += Math.max(0, logClient.endOffset(partition) - next);
        }
        return records;
    }
}
