package io.splashdam.streams.engine.monitor;

import io.splashdam.broker.console.StepReport;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.StepNodes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Logs one warning for each field of a class that an input does not have. Owned by the thread of the {@link AppMonitor}. */
public final class FieldWarnings {
    private static final Logger log = EscapingLogger.of(FieldWarnings.class);

    /** A field gets one whole interval to occur. */
    private static final long CHECK_INTERVAL_NS = 10_000_000_000L;

    private final String applicationId;
    private final Supplier<ProcessorTopology> topology;
    private final AppMeter meter;
    private final Set<String> suspected = new HashSet<>();
    private final Set<String> reported = new HashSet<>();
    private long checkedNs;

    FieldWarnings(String applicationId, Supplier<ProcessorTopology> topology, AppMeter meter, long nowNs) {
        this.applicationId = applicationId;
        this.topology = topology;
        this.meter = meter;
        this.checkedNs = nowNs;
    }

    /** Returns the present warnings of each step by its {@link StepReport#node}, one in each line. Thread-safe. */
    public static Map<String, String> byStep(ProcessorTopology topology, AppMeter meter) {
        Map<String, String> warnings = new HashMap<>();
        for (StepNodes step : StepNodes.of(topology)) {
            warnings.put(
                    step.main().name(), String.join("\n", byField(step, meter).values()));
        }
        return warnings;
    }

    /** @param isLast true if the instance has stopped, so that no record can follow */
    void check(long nowNs, boolean isLast) {
        if (!isLast && nowNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = nowNs;
        ProcessorTopology current = topology.get();
        for (StepNodes step : StepNodes.of(current)) {
            byField(step, meter).forEach((field, warning) -> {
                String label = step.label(current);
                if ((!suspected.add(label + field) || isLast) && reported.add(label + field)) {
                    log.warn("{}: {} {}", applicationId, label, warning);
                }
            });
        }
    }

    private static Map<String, String> byField(StepNodes step, AppMeter meter) {
        Map<String, String> warnings = new TreeMap<>();
        Stream.concat(step.core().stream(), step.others().stream())
                .forEach(node -> warnings.putAll(meter.fieldWarnings(node.name())));
        return warnings;
    }
}
