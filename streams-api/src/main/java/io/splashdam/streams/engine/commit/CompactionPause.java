package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.time.CommitMetadata;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses the compaction of a versioned store's changelog while its versions are old. The broker compares their timestamps
 * with its clock, so it would remove history that the store still needs (ADR 83). Owned by an engine's thread.
 */
final class CompactionPause {
    static final String LAG = "min.compaction.lag.ms";

    private static final Logger log = LoggerFactory.getLogger(CompactionPause.class);

    /** Differs from the maximum, which a user may have set. */
    private static final String PAUSED = Long.toString(Long.MAX_VALUE - 1);

    private static final long CHECK_INTERVAL_MS = 600_000;

    private final ProcessorTopology topology;
    private final EngineConfig config;
    private final LogClient logClient;
    private final Map<TopicPartition, Check> lastChecks = new HashMap<>();

    private record Check(boolean isOld, long nextMs) {}

    CompactionPause(ProcessorTopology topology, EngineConfig config, LogClient logClient) {
        this.topology = topology;
        this.config = config;
        this.logClient = logClient;
    }

    /** Pauses or resumes the compaction, unless the user has chosen the lag. */
    void update(StoreSpec store, int partition, long streamTimeMs, long nowMs) {
        if (streamTimeMs < 0
                || Profile.isKafkaStreams()
                || store.changelogConfig().containsKey(LAG)) {
            return;
        }
        String topic = config.changelogTopic(store);
        String usual = Objects.requireNonNull(store.shape().changelogConfig(0).get(LAG));
        long recentMs = nowMs - (Long.parseLong(usual) - store.shape().retentionMs());
        boolean isOld = streamTimeMs < recentMs;
        var changelog = new TopicPartition(topic, partition);
        Check last = lastChecks.get(changelog);
        if (last != null && nowMs < last.nextMs() && last.isOld() == isOld) {
            return;
        }
        lastChecks.put(changelog, new Check(isOld, nowMs + CHECK_INTERVAL_MS));
        try {
            String lag = logClient.topicSettings(topic).get(LAG);
            if (isOld && usual.equals(lag)) {
                logClient.setTopicSetting(topic, LAG, PAUSED);
                log.info("Changelog {} is not compacted until its store gets recent versions", topic);
            } else if (!isOld && PAUSED.equals(lag)) {
                lastChecks.put(changelog, new Check(false, nowMs + config.purgeIntervalMs()));
                if (haveAllTasksReached(store, recentMs)) {
                    logClient.setTopicSetting(topic, LAG, usual);
                }
            }
        } catch (LogAccessFailure e) {
            log.info("Cannot adjust {} of changelog {}: {}", LAG, topic, e.getMessage());
        }
    }

    /** The tasks of other threads and instances show their times only in their commits. */
    private boolean haveAllTasksReached(StoreSpec store, long timeMs) {
        List<String> inputs = topology.subTopologies().stream()
                .filter(part ->
                        part.stores().stream().anyMatch(each -> each.name().equals(store.name())))
                .flatMap(part -> part.sources().stream())
                .flatMap(source -> source.topics().stream())
                .map(topic -> topology.logTopic(config.applicationId(), topic))
                .toList();
        var commits = new HashMap<>(logClient.latestCommits(config.applicationId()));
        // Other sub-topologies may be ahead or quiet. They only stand in for exchanges in memory, which have no
        // commits.
        if (commits.keySet().stream().anyMatch(partition -> inputs.contains(partition.topic()))) {
            commits.keySet().removeIf(partition -> !inputs.contains(partition.topic()));
        }
        Map<Integer, Long> newestMs = new HashMap<>();
        commits.forEach((partition, commit) -> newestMs.merge(
                partition.partition(), CommitMetadata.decode(commit.metadata()).partitionTimeMs(), Math::max));
        return newestMs.values().stream().allMatch(each -> each < 0 || each >= timeMs);
    }
}
