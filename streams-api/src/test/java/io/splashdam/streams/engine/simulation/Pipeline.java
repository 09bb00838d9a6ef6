package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.changes.Neighbors;
import io.splashdam.streams.engine.plan.Draft;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.PlannedJoins;
import io.splashdam.streams.engine.plan.Planner;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.Semantics;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.ThreadPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Describes applications and their topics. All keys and values in the topics are texts.
 *
 * @param applications writers come before their readers
 * @param partitions the number of partitions of each topic that is not internal
 * @param inputs the topics that no application writes
 * @param outputs the topics whose records are compared
 * @param inputWaitMs {@code late.records.wait.ms} of all applications; 0 unless a scenario sets it
 * @param followersKeptMs {@code windows.open.ms} for {@code notFollowedBy}. The planner does not get it, so it keeps no windows open
 */
record Pipeline(
        Map<String, ProcessorTopology> applications,
        Map<String, Integer> partitions,
        Map<String, Kind> inputs,
        Map<String, Kind> outputs,
        List<String> description,
        MovedKeys moved,
        Announcements announcements,
        AtomicLong inputWaitMs,
        AtomicLong followersKeptMs) {
    /** The application that copies {@link #RAW} to {@link #TIMED}. */
    static final String LOADER = "loader";

    /** An input whose timestamps say little. The value of a record is its event time. */
    static final String RAW = "raw";

    /** The topic that is read with a timestamp extractor. */
    static final String TIMED = "timed";

    enum Kind {
        /** Every record counts. */
        STREAM,

        /** The order of the records of each key counts too. */
        SEQUENCE,
        /** Like {@link #SEQUENCE} for each row of a table, whose key has got one more character. Of consecutive updates with one key, the last counts. */
        UPDATES,
        /** The last value of each key counts, and null deletes a key. */
        TABLE,
        /** Like {@link #TABLE}, but each key has only one record. */
        FINAL
    }

    Pipeline() {
        this(
                new LinkedHashMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new MovedKeys(),
                new Announcements(),
                new AtomicLong(),
                new AtomicLong());
    }

    static DefaultSerdes serdes(Serde<String> values, Map<String, Object> settings) {
        return new DefaultSerdes(Serdes.String(), values, settings);
    }

    int partitionCount(String topic) {
        return partitions.getOrDefault(topic, -1);
    }

    /** Returns the exchanges with which an application starts, and orders all results by depth. */
    List<ExchangeMode> exchanges(String id) {
        return Stream.of(ExchangeMode.PACKED, ExchangeMode.LOCAL)
                .filter(exchange -> isAccepted(id, exchange))
                .toList();
    }

    private boolean isAccepted(String id, ExchangeMode exchange) {
        try {
            ExecutionPlan plan = plan(id, Map.of(id, exchange));
            // The reference has the tasks of the declared topology. MovedKeys adds unequal inputs later.
            TaskPlan declared = TaskPlan.of(PlannedJoins.of(applications.get(id)), this::partitionCount);
            return plan.tasks().order().isExact()
                    && plan.topology().subTopologies().stream().noneMatch(SubTopology::isSender)
                    && plan.tasks()
                            .repartitionPartitionCounts()
                            .entrySet()
                            .containsAll(declared.repartitionPartitionCounts().entrySet());
        } catch (StartFailure refused) {
            return false;
        }
    }

    /** @param exchanges by application; the default is {@code packed} */
    ExecutionPlan plan(String id, Map<String, ExchangeMode> exchanges) {
        if (announcements.isOn) {
            return Planner.plan(layOut(id, exchanges), List.of(), neighbors(id).chain());
        }
        return Planner.plan(
                layOut(id, exchanges),
                applications.keySet().stream()
                        .filter(other -> !other.equals(id))
                        .map(other -> layOut(other, exchanges))
                        .flatMap(other -> other.asMember(other.likelyExchange()).stream())
                        .toList());
    }

    Neighbors neighbors(String id) {
        return announcements.neighborsOf(new OrderedApplication(id, applications.get(id), false));
    }

    /** Returns the topology of an application with the sub-topologies that the planner gives it. */
    ProcessorTopology cut(String id) {
        return layOut(id, Map.of()).topology();
    }

    private Draft layOut(String id, Map<String, ExchangeMode> exchanges) {
        Semantics semantics = new Semantics(
                id,
                true,
                true,
                ProcessingGuarantee.EXACTLY_ONCE,
                inputWaitMs.get(),
                exchanges.getOrDefault(id, ExchangeMode.PACKED),
                ExchangeMode.LOCAL,
                false,
                serdes(Serdes.String(), Map.of()),
                new ThreadPlan.Setting(1, false, false, true));
        return Planner.layOut(applications.get(id), semantics, moved.catalog(id, this));
    }

    /** Returns false if the start of an application is refused. */
    boolean canStart() {
        return applications.keySet().stream().noneMatch(id -> exchanges(id).isEmpty());
    }

    boolean hasHolds(String id) {
        return plan(id, Map.of(id, exchanges(id).get(0))).tasks().order().hasHoldsBeforeWindows();
    }

    /** Returns true if an application reads the topic as a table. */
    boolean isReadAsTable(String topic) {
        return applications.values().stream()
                .flatMap(topology -> topology.subTopologies().stream())
                .anyMatch(subTopology -> subTopology.sources().stream()
                        .anyMatch(source -> source.topics().contains(topic) && subTopology.isReadAsTable(source)));
    }

    /** Returns the order of source records: by logical time, tables first, then by topic and partition. A stable sort keeps the offsets in order. */
    Comparator<SourceRecord> orderOfPositions() {
        Set<String> tables =
                partitions.keySet().stream().filter(this::isReadAsTable).collect(Collectors.toSet());
        return Comparator.comparingLong(SourceRecord::logicalTimeMs)
                .thenComparing(record -> !tables.contains(record.partition().topic()))
                .thenComparingInt(record -> record.partition().topic().hashCode() & 0x3fffffff)
                .thenComparingInt(record -> record.partition().partition());
    }
}
