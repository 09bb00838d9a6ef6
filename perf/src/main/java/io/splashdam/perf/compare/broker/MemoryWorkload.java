package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import java.util.Map;

/** Reads the resident memory of the brokers after the workloads that have run before it. */
final class MemoryWorkload implements ComparedWorkload {
    @Override
    public String name() {
        return "memory";
    }

    @Override
    public String title() {
        return "Memory after the load";
    }

    @Override
    public boolean isRepeated() {
        return false;
    }

    @Override
    public long diskBytes() {
        return 0;
    }

    @Override
    public long warmUp(Side side) {
        return 0;
    }

    @Override
    public Turn prepare(Side side) {
        return new Turn() {
            @Override
            public String settings() {
                return "resident memory of all nodes, without the page cache; " + side.heapOptions();
            }

            @Override
            public String durability() {
                return "";
            }

            @Override
            public Map<Metric, Double> measure() {
                return Map.of(Metric.BROKER_MEMORY, side.residentMb().orElse(Double.NaN));
            }

            @Override
            public void close() {}
        };
    }
}
