package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.topology.ProcessorTopology;

/**
 * Defines how records with new keys reach the tasks that own these keys (setting {@code exchange}). It cannot be
 * changed for an existing application.
 */
public enum Exchange {
    /** In memory, within the same commit. This is the fastest way, but a single instance has to run all tasks. */
    LOCAL,

    /** Through repartition topics, as in Kafka Streams. Any number of instances can share the tasks. */
    TOPIC;

    /** Returns the name that a topic of the topology has in the log. */
    public String topic(ProcessorTopology topology, String applicationId, String topic) {
        return this == TOPIC && topology.isRepartition(topic) ? physical(applicationId, topic) : topic;
    }

    /** Returns the name of a repartition topic in the log. */
    public static String physical(String applicationId, String repartition) {
        return applicationId + "-" + repartition;
    }
}
