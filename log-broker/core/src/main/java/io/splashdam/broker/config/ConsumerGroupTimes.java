package io.splashdam.broker.config;

import java.util.Map;

/**
 * Holds the effective timeout and intervals of one consumer group. They are the settings of the group if present, and
 * those of the broker otherwise. As in Kafka, a value is capped if the limits of the broker were changed after it was
 * set.
 *
 * @param sessionTimeoutMs {@code consumer.session.timeout.ms}
 * @param heartbeatIntervalMs {@code consumer.heartbeat.interval.ms}
 * @param assignmentIntervalMs {@code consumer.assignment.interval.ms}
 */
public record ConsumerGroupTimes(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs) {

    /**
     * Returns the effective values of a group.
     *
     * @param own the settings of the group, as returned by {@link GroupConfig#changed}
     */
    public static ConsumerGroupTimes of(ConsumerGroupConfig broker, Map<String, String> own) {
        return new ConsumerGroupTimes(
                broker.session().effective(own),
                broker.heartbeat().effective(own),
                broker.assignment().effective(own));
    }
}
