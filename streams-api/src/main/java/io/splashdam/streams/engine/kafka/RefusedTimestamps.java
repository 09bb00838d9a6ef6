package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.plan.EventTimeTopics;
import java.time.Instant;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidTimestampException;

/** Writes the messages for timestamps that a topic does not accept. Each names the topic, the setting and the remedy. */
final class RefusedTimestamps {
    private static final String AFTER = TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG;
    private static final String BEFORE = TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG;

    private RefusedTimestamps() {}

    /** Describes a record that is further from the wall clock than the known limit of its topic. */
    static String expected(String topic, long timestampMs, boolean isAhead, long limitMs) {
        String setting = isAhead ? AFTER : BEFORE;
        return "a record with the timestamp " + timestampMs + " (" + Instant.ofEpochMilli(timestampMs) + ") for topic "
                + topic + ", which has " + setting + "=" + limitMs + "; increase this limit with "
                + command(topic, setting);
    }

    /** Returns true if a broker has refused a timestamp. The producer uses the general exception if a batch has several. */
    static boolean isCause(Exception exception) {
        String message = String.valueOf(exception.getMessage());
        boolean namesTimestamp = message.contains(AFTER) || message.contains("The timestamp should be within");
        return exception instanceof InvalidTimestampException
                || (exception instanceof InvalidRecordException && namesTimestamp);
    }

    /** Adds the topic and the remedy to an exception that {@link #isCause}. The broker's message has the allowed range. */
    static KafkaException explain(String topic, Exception refusal) {
        String message = "topic " + topic + " has refused a timestamp (" + refusal.getMessage()
                + "); for a time in the future, use " + command(topic, AFTER) + ", and for one in the past, increase "
                + BEFORE;
        return refusal instanceof InvalidTimestampException
                ? new InvalidTimestampException(message, refusal)
                : new InvalidRecordException(message, refusal);
    }

    private static String command(String topic, String setting) {
        return "`splashdam configs --alter --topic " + topic + " --add-config " + setting + "="
                + EventTimeTopics.UNLIMITED + "`";
    }
}
