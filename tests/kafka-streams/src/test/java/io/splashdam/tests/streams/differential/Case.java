package io.splashdam.tests.streams.differential;

import io.splashdam.streams.StreamsBuilder;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A topology, written for both frameworks. Keys and values of its sources are strings unless the topology says
 * otherwise. The test writes to all topics that the topology reads.
 *
 * @param kafkaStreams the topology for Kafka Streams
 * @param splashdam the topology for Splashdam, with the same calls
 * @param matched topics that sources find by patterns
 */
public record Case(
        String name,
        Function<org.apache.kafka.streams.StreamsBuilder, org.apache.kafka.streams.Topology> kafkaStreams,
        Function<StreamsBuilder, io.splashdam.streams.Topology> splashdam,
        Inputs inputs,
        boolean isContinuing,
        Order order,
        List<String> matched) {
    /** What is known about the order of the output records when topics have several partitions. */
    public enum Order {
        /** The order of all records. */
        OF_RECORDS,

        /**
         * The order of the records of each key. Records of different keys reach the same task through different tasks.
         */
        PER_KEY,

        /**
         * Nothing, because records of one key reach an operator through several topics. The headers are those of the
         * record that arrived last.
         */
        NONE
    }

    /** The topic for records that cannot be processed. */
    static final String DEAD_LETTERS = "dead";

    public Case(
            String name,
            Function<org.apache.kafka.streams.StreamsBuilder, org.apache.kafka.streams.Topology> kafkaStreams,
            Function<StreamsBuilder, io.splashdam.streams.Topology> ours,
            Inputs inputs) {
        this(name, kafkaStreams, ours, inputs, false, Order.OF_RECORDS, List.of());
    }

    public static Case of(
            String name, Consumer<org.apache.kafka.streams.StreamsBuilder> theirs, Consumer<StreamsBuilder> ours) {
        return new Case(
                name,
                builder -> {
                    theirs.accept(builder);
                    return builder.build();
                },
                builder -> {
                    ours.accept(builder);
                    return builder.build();
                },
                Inputs.USUAL);
    }

    public Case with(Inputs chosen) {
        return new Case(name, kafkaStreams, splashdam, chosen, isContinuing, order, matched);
    }

    /**
     * Skips records that cannot be read or processed, and sends them to {@link #DEAD_LETTERS}. Uses the handlers of
     * each framework.
     */
    public Case continuing() {
        return new Case(name, kafkaStreams, splashdam, inputs, true, order, matched);
    }

    /** Returns a copy for which less is known about the order of the output of several partitions. */
    public Case ordered(Order known) {
        return new Case(name, kafkaStreams, splashdam, inputs, isContinuing, known, matched);
    }

    /** Returns a copy whose sources find these topics by patterns. */
    public Case matching(String... topics) {
        return new Case(name, kafkaStreams, splashdam, inputs, isContinuing, order, List.of(topics));
    }

    @Override
    public String toString() {
        return name;
    }
}
