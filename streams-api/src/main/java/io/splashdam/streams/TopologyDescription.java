package io.splashdam.streams;

import io.splashdam.streams.processor.TopicNameExtractor;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes a topology for people and tools. {@code toString} returns the same text as Kafka Streams, which existing
 * viewers can read. As in Kafka Streams, {@code equals} compares only the ids of the sub-topologies. Compare the texts
 * or the nodes to find other differences. Immutable.
 *
 * <pre>{@code
 * System.out.println(topology.describe());
 * }</pre>
 */
public interface TopologyDescription {
    /** Returns the sub-topologies that tasks run, sorted by id. */
    Set<Subtopology> subtopologies();

    /** Returns the sub-topologies that fill global stores, sorted by id. */
    Set<GlobalStore> globalStores();

    /** Describes a set of nodes that are connected without a topic between them. */
    interface Subtopology {
        /** Returns the number of the sub-topology. */
        int id();

        /** Returns the nodes. Those with the most descendants come first. */
        Set<Node> nodes();
    }

    /** Describes a source and a processor that fill one global store. */
    interface GlobalStore {
        /** Returns the number of the sub-topology that fills the store. */
        int id();

        /** Returns the node that reads the store's topic. */
        Source source();

        /** Returns the node that updates the store. */
        Processor processor();
    }

    /** Describes a node with its neighbours. */
    interface Node {
        /** Returns the name of the node. */
        String name();

        /** Returns the nodes from which it receives records. */
        Set<Node> predecessors();

        /** Returns the nodes to which it sends records. */
        Set<Node> successors();
    }

    /** Describes a node that reads topics. */
    interface Source extends Node {
        /** Returns the names of the topics, or null if a pattern selects them. */
        @Nullable
        Set<String> topicSet();

        /** Returns the pattern that selects the topics, or null if they are listed by name. */
        @Nullable
        Pattern topicPattern();
    }

    /** Describes a node that transforms records. */
    interface Processor extends Node {
        /** Returns the names of the state stores that it uses. */
        Set<String> stores();
    }

    /** Describes a node that writes to a topic. */
    interface Sink extends Node {
        /** Returns the name of the topic, or null if the topic is chosen for each record. */
        @Nullable
        String topic();

        /** Returns the extractor that chooses the topic of each record, or null if the sink has a fixed topic. */
        @Nullable
        TopicNameExtractor<?, ?> topicNameExtractor();
    }
}
