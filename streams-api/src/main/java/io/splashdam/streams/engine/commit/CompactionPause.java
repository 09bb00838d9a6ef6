package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.VersionChanges;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.topology.Profile;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses the compaction of a versioned store's changelog while its versions are old. The broker compares their timestamps
 * with its clock, so it would remove history that the store still needs (docs/internals/design/retention.md). Owned by
 * an engine's thread.
 */
final class CompactionPause {
    static final String LAG = "min.compaction.lag.ms";

    private static final Logger log = LoggerFactory.getLogger(CompactionPause.class);

    /** Differs from the maximum, which a user may have set. */
    private static final String PAUSED = Long.toString(Long.MAX_VALUE - 1);

    private static final long CHECK_INTERVAL_MS = 600_000;
    private static final int SAMPLED_OFFSETS = 1_000;

    private final EngineConfig config;
    private final LogClient logClient;
    private final Map<TopicPartition, Check> lastChecks = new HashMap<>();
    private final Map<TopicPartition, StoreTime> storeTimes = new HashMap<>();

    private record Check(boolean isOld, long nextMs) {}

    CompactionPause(EngineConfig config, LogClient logClient) {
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
                if (IntStream.range(0, logClient.partitionCount(topic))
                        .allMatch(number -> hasReached(new TopicPartition(topic, number), recentMs))) {
                    logClient.setTopicSetting(topic, LAG, usual);
                }
            }
        } catch (LogAccessFailure e) {
            log.info("Cannot adjust {} of changelog {}: {}", LAG, topic, e.getMessage());
        }
    }

    /** The stores of other threads and instances show their times only in the changelog. An empty one needs no history. */
    private boolean hasReached(TopicPartition changelog, long timeMs) {
        StoreTime known = storeTimes.computeIfAbsent(changelog, any -> new StoreTime());
        if (known.timeMs < timeMs && logClient.endOffset(changelog) > known.offset) {
            try (ChangelogReader reader = logClient.sample(changelog.topic(), changelog.partition())) {
                long end = reader.endOffset();
                known.offset = Math.max(known.offset, end - SAMPLED_OFFSETS);
                while (Math.max(known.offset, reader.beginningOffset()) < end) {
                    known.offset = reader.read(Math.max(known.offset, reader.beginningOffset()), known);
                }
            }
        }
        return known.offset == 0 || known.timeMs >= timeMs;
    }

    /** Finds a time that a store has reached, as a restore does. */
    private static final class StoreTime implements ChangelogReader.RecordReceiver {
        private long offset;
        private long timeMs = -1;
        private long limitMs = Long.MAX_VALUE;

        @Override
        public boolean needsHeaders() {
            return true;
        }

        @Override
        public void acceptHeader(String key, byte @Nullable [] value) {
            if (key.equals(VersionChanges.STREAM_TIME) && value != null) {
                limitMs = Long.parseLong(new String(value, StandardCharsets.UTF_8));
            }
        }

        @Override
        public void accept(long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int at, int length) {
            timeMs = Math.max(timeMs, Math.min(timestampMs, limitMs));
            limitMs = Long.MAX_VALUE;
        }
    }
}
