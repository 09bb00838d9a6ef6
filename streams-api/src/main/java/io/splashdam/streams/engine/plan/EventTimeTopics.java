package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets new topics accept event times in the future (docs/internals/design/time.md). The brokers' default of one hour is
 * meant for the clocks of producers. An event time comes from the data, and a single wrong one would stop an
 * application at each start.
 *
 * <p>Our brokers also count the retention of such a topic from the time of writing, so old events do not expire at once
 * (docs/internals/design/retention.md).
 */
public final class EventTimeTopics {
    public static final String AFTER_MAX_MS = "message.timestamp.after.max.ms";
    public static final String UNLIMITED = String.valueOf(Long.MAX_VALUE);

    private EventTimeTopics() {}

    /** Returns the settings of a new topic for records with event times. A given limit stays, and Kafka Streams sets none. */
    public static Map<String, String> settings(Map<String, String> given) {
        Map<String, String> settings = new HashMap<>(given);
        if (!Profile.isKafkaStreams()) {
            settings.putIfAbsent(AFTER_MAX_MS, UNLIMITED);
        }
        return settings;
    }
}
