package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.Locale;

/**
 * Defines how records with new keys reach the tasks that own these keys (setting {@code exchange}).
 */
public enum ExchangeMode {
    /** In memory, within the same commit. This is the fastest way, but a single instance has to run all tasks. */
    LOCAL,

    /** Through repartition topics, as in Kafka Streams. Any number of instances can share the tasks. */
    TOPIC,
    /** Like {@link #TOPIC}, but with many rows in each record, and with watermarks. Kafka Streams cannot read them. */
    PACKED;

    /** Returns the exchange with this value of the setting. */
    public static ExchangeMode of(String value) {
        return valueOf(value.toUpperCase(Locale.ROOT));
    }

    /** Returns true if repartition topics exist in the log. */
    public boolean hasTopics() {
        return this != LOCAL;
    }

    /** Returns true if values that no operator reads are not serialized. */
    public boolean omitsValues() {
        return this != TOPIC;
    }

    /** Returns the name that a topic of the topology has in the log. */
    public String topic(ProcessorTopology topology, String applicationId, String topic) {
        return hasTopics() ? topology.logTopic(applicationId, topic) : topic;
    }

    /** Returns the name of a repartition topic in the log. */
    public static String physical(String applicationId, String repartition) {
        return applicationId + "-" + repartition;
    }

    /** Returns the value of the setting. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
