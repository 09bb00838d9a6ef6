package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Deletes processed records from repartition topics, which no one else reads. Owned by an engine's thread. */
public final class RepartitionPurge {
    private final LogClient logClient;
    private final long intervalMs;
    private final Set<String> topics = new HashSet<>();
    private final Map<TopicPartition, Long> read = new HashMap<>();

    private long lastMs = Long.MIN_VALUE;

    public RepartitionPurge(ProcessorTopology topology, EngineConfig config, LogClient logClient) {
        this.logClient = logClient;
        this.intervalMs = config.purgeIntervalMs();
        if (config.exchange().hasTopics()) {
            topology.repartitions()
                    .forEach(each -> topics.add(ExchangeMode.physical(config.applicationId(), each.topic())));
        }
    }

    /** Deletes what earlier runs have processed, because each run may be shorter than the purge interval. */
    public void started(Map<TopicPartition, Long> committed) {
        Map<TopicPartition, Long> processed = new HashMap<>(committed);
        processed
                .entrySet()
                .removeIf(each ->
                        each.getValue() == 0 || !topics.contains(each.getKey().topic()));
        if (!processed.isEmpty()) {
            logClient.deleteBefore(processed);
        }
    }

    /**
     * Notes that all records before these offsets have been processed and committed. Requests their deletion if the
     * purge interval has passed.
     */
    public void committed(Map<TopicPartition, Long> offsets, long nowMs) {
        if (topics.isEmpty()) {
            return;
        }
        offsets.forEach((partition, offset) -> {
            if (topics.contains(partition.topic())) {
                read.put(partition, offset);
            }
        });
        if (lastMs == Long.MIN_VALUE) {
            lastMs = nowMs;
        } else if (nowMs - lastMs >= intervalMs && !read.isEmpty()) {
            lastMs = nowMs;
            logClient.deleteBefore(Map.copyOf(read));
            read.clear();
        }
    }
}
