package io.splashdam.perf.scale;

import io.splashdam.shell.plot.Axis;
import java.util.List;

/** One chart in the picture of a curve. */
record Panel(String title, Axis axis, List<Figure> figures) {
    static final Panel RATE = of("Throughput", Axis.linear("records/s at full load"), Figure.RECORDS_PER_S);
    static final Panel LATENCY = of("Latency", Axis.logarithmic("ms at the fixed rate"), Figure.P50_MS, Figure.P99_MS);
    static final Panel MEMORY = of("Memory", Axis.linear("MB"), Figure.RESIDENT_MB, Figure.LIVE_HEAP_MB);
    static final Panel BROKER_CPU = of(
            "CPU of the broker",
            Axis.logarithmic("µs per record"),
            Figure.CPU_US,
            Figure.PACED_CPU_US,
            Figure.CONSUMED_CPU_US);
    static final Panel PROCESS_CPU = of("CPU of the process", Axis.linear("µs per record at full load"), Figure.CPU_US);

    static final Panel GROUP_CPU =
            of("CPU", Axis.linear("µs per record at full load"), Figure.INSTANCES_CPU_US, Figure.BROKERS_CPU_US);

    static Panel of(String title, Axis axis, Figure... figures) {
        return new Panel(title, axis, List.of(figures));
    }
}
