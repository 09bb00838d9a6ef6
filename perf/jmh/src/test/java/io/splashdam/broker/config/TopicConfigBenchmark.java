package io.splashdam.broker.config;

import io.splashdam.perf.jmh.SteadyState;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;

/** Reads {@code min.insync.replicas} of a topic. */
public class TopicConfigBenchmark extends SteadyState {
    private final BrokerConfig broker = BrokerConfig.defaults();
    private final Map<String, String> overrides = Map.of("min.insync.replicas", "2", "retention.ms", "3600000");

    @Benchmark
    public int oneSetting() {
        return TopicConfig.minInSyncReplicas(broker, overrides);
    }

    @Benchmark
    public int plainWholeConfig() {
        return TopicConfig.of(broker, overrides).minInSyncReplicas();
    }
}
