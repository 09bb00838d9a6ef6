package io.splashdam.perf.scale;

import io.splashdam.perf.kafka.scale.RawProducer;
import io.splashdam.shell.plot.Axis;
import java.util.List;
import java.util.Locale;

/** Lists the curves, with their sizes and their charts. */
public enum Curve {
    /** The partitions of a topic, all of which are written. */
    PARTITIONS(
            Axis.logarithmic("partitions"),
            List.of(1, 10, 100, 1_000, 3_000, 10_000),
            List.of(Panel.BROKER_CPU, Panel.RATE, Panel.LATENCY, Panel.MEMORY),
            Conditions.SMALL_REQUESTS + " One connection sends them to the partitions in turn."),
    /** The connections of producers, all of which send requests. */
    CONNECTIONS(
            Axis.logarithmic("connections"),
            List.of(1, 10, 100, 1_000, 5_000),
            List.of(Panel.BROKER_CPU, Panel.RATE, Panel.LATENCY, Panel.MEMORY),
            Conditions.SMALL_REQUESTS + " The connections send them in turn, to 6 partitions."),
    /** The size of the values. */
    SIZE(
            Axis.logarithmic("bytes per record"),
            List.of(10, 100, 1_000, 10_000, 100_000, 1_000_000),
            List.of(
                    Panel.of(
                            "CPU of the broker",
                            Axis.linear("µs per MB at full load"),
                            Figure.CPU_US_PER_MB,
                            Figure.FETCH_CPU_US_PER_MB),
                    Panel.of("Throughput of the producer", Axis.linear("MB/s at full load"), Figure.MB_PER_S),
                    Panel.LATENCY,
                    Panel.MEMORY),
            "Each request has 64 KB of values, or one larger record, for one of 6 partitions. The fixed rate is 20 MB/s. "
                    + Conditions.BROKER),
    /** The keys in the state store of a count. */
    STATE(
            Axis.logarithmic("keys in the state store"),
            List.of(10_000, 100_000, 300_000, 1_000_000, 3_000_000, 10_000_000, 20_000_000),
            List.of(
                    Panel.of("CPU of the process", Axis.logarithmic("µs per record at full load"), Figure.CPU_US),
                    Panel.of("Throughput", Axis.logarithmic("records/s at full load"), Figure.RECORDS_PER_S),
                    Panel.LATENCY,
                    Panel.of(
                            "Memory and disk",
                            Axis.linear("MB"),
                            Figure.RESIDENT_MB,
                            Figure.LIVE_HEAP_MB,
                            Figure.STATE_MB)),
            "A count in RocksDB, whose keys of 12 B are updated in uniformly random order. " + Conditions.TOPOLOGY),
    /** The stateless operators between source and sink. */
    DEPTH(
            Axis.linear("operators"),
            List.of(1, 2, 5, 10, 20, 35, 50),
            List.of(Panel.PROCESS_CPU, Panel.RATE, Panel.LATENCY, Panel.MEMORY),
            "A chain of mapValues, filter, map and flatMapValues with trivial functions on Long values. "
                    + Conditions.TOPOLOGY),
    /** The instances that share the tasks of an application. */
    INSTANCES(
            Axis.linear("instances"),
            List.of(1, 2, 4, 8),
            List.of(Panel.GROUP_CPU, Panel.RATE),
            Conditions.GROUP + " Each topic has " + GroupCurve.PARTITIONS + " partitions."),
    /** The partitions of the topics of such an application. */
    TASKS(
            Axis.logarithmic("partitions of each topic"),
            List.of(6, 60, 200, 600),
            List.of(Panel.GROUP_CPU, Panel.RATE),
            Conditions.GROUP + " There are " + GroupCurve.INSTANCES + " instances.");

    private final Axis axis;
    private final List<Integer> sizes;
    private final List<Panel> panels;
    private final String conditions;

    Curve(Axis axis, List<Integer> sizes, List<Panel> panels, String conditions) {
        this.axis = axis;
        this.sizes = sizes;
        this.panels = panels;
        this.conditions = conditions;
    }

    private static final class Conditions {
        static final String BROKER = "Latency lasts until the acknowledgement (acks=all, no idempotence). At most "
                + RawProducer.MAX_IN_FLIGHT + " requests are in flight.";
        static final String SMALL_REQUESTS =
                BROKER + " Each request has 10 records of 100 B. The fixed rate is 2,000 requests/s.";
        static final String GROUP =
                "A count in windows with watermarks, behind a repartitioning, processes a backlog on three nodes.";
        static final String TOPOLOGY =
                "The broker with 6 partitions and the check of the output are in the same process," + " with a heap of "
                        + TopologyCurve.HEAP_MB + " MB. The fixed rate is 2,000 records/s.";
    }

    /** Returns the sizes that are measured by default, in ascending order. */
    public List<Integer> sizes() {
        return sizes;
    }

    /** Returns the figures that the charts show. */
    public List<Figure> figures() {
        return panels.stream().flatMap(panel -> panel.figures().stream()).toList();
    }

    Axis axis() {
        return axis;
    }

    List<Panel> panels() {
        return panels;
    }

    String conditions() {
        return conditions;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
