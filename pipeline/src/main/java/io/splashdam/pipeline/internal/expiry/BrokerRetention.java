package io.splashdam.pipeline.internal.expiry;

import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.log.LogClient;
import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes how the brokers apply retention.
 *
 * @param isByTimestamp true if a record expires by its timestamp, however recently it was written
 * @param defaultMs the retention of a topic without its own, or -1 if that is unlimited or unknown
 * @param maxCompactionLagMs the time after which the brokers want a record to be compacted. They refuse a topic with a longer minimum
 */
public record BrokerRetention(boolean isByTimestamp, long defaultMs, long maxCompactionLagMs) {
    /**
     * The {@code retention.ms} of a topic whose records {@link TopicExpiry} deletes. It amounts to 281 years. No user chooses this
     * value, whereas -1 may say that a user wants to keep everything.
     */
    public static final String LEFT_TO_PIPELINE = "8888888888888";

    private static final String RETENTION_MS = "retention.ms";
    private static final String MIN_LAG_MS = "min.compaction.lag.ms";
    private static final String MAX_LAG_MS = "max.compaction.lag.ms";

    /** Reads the defaults from the pipeline's own topic, because the settings of brokers require a permission for the cluster. */
    public static BrokerRetention of(LogClient logClient, String pipelineId) {
        String topic = new PipelineRecords(logClient, pipelineId).topic();
        Map<String, String> settings = logClient.topics().contains(topic) ? logClient.topicSettings(topic) : Map.of();
        String retentionMs = settings.get(RETENTION_MS);
        long maxLagMs = settings.get(MAX_LAG_MS) instanceof String given ? Long.parseLong(given) : Long.MAX_VALUE;
        return retentionMs == null
                ? new BrokerRetention(false, -1, maxLagMs)
                : new BrokerRetention(!LogClient.isOfSplashdam(settings), Long.parseLong(retentionMs), maxLagMs);
    }

    /** Returns true for the settings of a topic whose records the pipeline deletes. */
    public static boolean isLeftToPipeline(Map<String, String> settings) {
        return LEFT_TO_PIPELINE.equals(settings.get(RETENTION_MS));
    }

    /** Returns the settings of a new topic, which keep the default retention from deleting old events early. */
    public Map<String, String> forNewTopic(Map<String, String> given) {
        Map<String, String> settings = permitted(given);
        if (isByTimestamp
                && defaultMs >= 0
                && given.getOrDefault("cleanup.policy", "delete").contains("delete")) {
            settings.putIfAbsent(RETENTION_MS, LEFT_TO_PIPELINE);
        }
        return settings;
    }

    /** Returns a modifiable copy of some settings, in which the delay of compaction is one that the brokers accept. */
    public Map<String, String> permitted(Map<String, String> wanted) {
        Map<String, String> settings = new TreeMap<>(wanted);
        if (shortensHistory(wanted)) {
            settings.put(MIN_LAG_MS, String.valueOf(maxCompactionLagMs));
        }
        return settings;
    }

    /** Returns true if the brokers compact a topic earlier than these settings want. A topic's own maximum replaces theirs. */
    public boolean shortensHistory(Map<String, String> wanted) {
        String lagMs = wanted.getOrDefault(MIN_LAG_MS, "0").strip();
        // The brokers refuse any other text with their own message.
        return !wanted.containsKey(MAX_LAG_MS)
                && lagMs.matches("\\d+")
                && new BigInteger(lagMs).compareTo(BigInteger.valueOf(maxCompactionLagMs)) > 0;
    }
}
