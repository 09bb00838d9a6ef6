package io.splashdam.broker.config;

import java.util.List;
import java.util.Map;

/**
 * Holds the effective settings of one streams group: those of the group if present, and those of the broker otherwise.
 *
 * @param sessionTimeoutMs {@code streams.session.timeout.ms}
 * @param heartbeatIntervalMs {@code streams.heartbeat.interval.ms}
 * @param assignmentIntervalMs {@code streams.assignment.interval.ms}
 * @param standbyReplicas {@code streams.num.standby.replicas}
 * @param initialRebalanceDelayMs {@code streams.initial.rebalance.delay.ms}
 * @param rackAwareTags {@code streams.rack.aware.assignment.tags}
 */
public record StreamsGroupSettings(
        int sessionTimeoutMs,
        int heartbeatIntervalMs,
        int assignmentIntervalMs,
        int standbyReplicas,
        int initialRebalanceDelayMs,
        List<String> rackAwareTags) {

    /**
     * Returns the effective values of a group.
     *
     * @param own the settings of the group, as returned by {@link GroupConfig#changed}
     */
    public static StreamsGroupSettings of(StreamsGroupConfig broker, Map<String, String> own) {
        String delayMs = own.get(GroupSettings.STREAMS_INITIAL_REBALANCE_DELAY_MS.name());
        String tags = own.get(GroupSettings.STREAMS_RACK_AWARE_ASSIGNMENT_TAGS.name());
        return new StreamsGroupSettings(
                broker.sessionTimeoutMs().effective(own),
                broker.heartbeatIntervalMs().effective(own),
                broker.assignmentIntervalMs().effective(own),
                broker.standbyReplicas().effective(own),
                delayMs == null ? broker.initialRebalanceDelayMs() : Integer.parseInt(delayMs),
                tags == null ? broker.rackAwareTags() : tags.isEmpty() ? List.of() : List.of(tags.split(",")));
    }
}
