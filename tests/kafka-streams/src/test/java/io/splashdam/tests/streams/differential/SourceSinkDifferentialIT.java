package io.splashdam.tests.streams.differential;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares sources and sinks with those of Kafka Streams: timestamp extractors, topics with several sources, and
 * dynamic topics and partitions.
 */
@Tag("scaled")
class SourceSinkDifferentialIT {
    private static final class Theirs0
            implements org.apache.kafka.streams.processor.TopicNameExtractor<String, String> {
        @Override
        public String extract(String key, String value, org.apache.kafka.streams.processor.RecordContext context) {
            return "out-" + value.charAt(0) + (context.timestamp() + context.offset()) % 2 + context.topic();
        }

        @Override
        public String toString() {
            return "by letter";
        }
    }

    private static final class Ours0 implements io.splashdam.streams.processor.TopicNameExtractor<String, String> {
        @Override
        public String extract(String key, String value, io.splashdam.streams.processor.RecordContext context) {
            return "out-" + value.charAt(0) + (context.timestamp() + context.offset()) % 2 + context.topic();
        }

        @Override
        public String toString() {
            return "by letter";
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                Case.of(
                                "topics by a pattern, read twice, beside a named one",
                                b -> {
                                    var pattern = java.util.regex.Pattern.compile("in-[a-z]");
                                    b.<String, String>stream(pattern)
                                            .merge(b.stream("in-1"))
                                            .groupByKey()
                                            .reduce((x, y) -> x.length() > 9 ? y : x + y)
                                            .toStream()
                                            .to("out");
                                    b.<String, String>stream(java.util.regex.Pattern.compile("in-[a-z]"))
                                            .to("copy");
                                },
                                b -> {
                                    var pattern = java.util.regex.Pattern.compile("in-[a-z]");
                                    b.<String, String>stream(pattern)
                                            .merge(b.stream("in-1"))
                                            .groupByKey()
                                            .reduce((x, y) -> x.length() > 9 ? y : x + y)
                                            .toStream()
                                            .to("out");
                                    b.<String, String>stream(java.util.regex.Pattern.compile("in-[a-z]"))
                                            .to("copy");
                                })
                        .matching("in-a", "in-b"),
                Case.of(
                        "an extractor, some negative",
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    (record, time) -> record.value() == null
                                                            ? time
                                                            : record.timestamp() % 7 == 0
                                                                    ? -1
                                                                    : record.timestamp()
                                                                            - ((String) record.value()).length() * 10L))
                                    .to("out");
                        },
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with((record, time) ->
                                                    record.value() == null
                                                            ? time
                                                            : record.timestamp() % 7 == 0
                                                                    ? -1
                                                                    : record.timestamp()
                                                                            - ((String) record.value()).length() * 10L))
                                    .to("out");
                        }),
                Case.of(
                        "partition time and offset",
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    (record, time) -> record.offset() % 3 == 0
                                                            ? time + 1000
                                                            : record.timestamp()))
                                    .to("out");
                        },
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with((record, time) ->
                                                    record.offset() % 3 == 0 ? time + 1000 : record.timestamp()))
                                    .to("out");
                        }),
                Case.of(
                        "a table and a stream with extractors are joined by their order",
                        b -> {
                            var t = b.<String, String>table(
                                    "right",
                                    org.apache.kafka.streams.kstream.Consumed.<String, String>with((record, time) ->
                                            record.value() == null
                                                    ? time
                                                    : record.timestamp() % 7 == 0
                                                            ? -1
                                                            : record.timestamp()
                                                                    - ((String) record.value()).length() * 10L));
                            b.<String, String>stream(
                                            "left",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    (record, time) -> record.timestamp() + 50))
                                    .join(t, (l, r) -> l + "+" + r)
                                    .to("out");
                            t.toStream().to("t");
                        },
                        b -> {
                            var t = b.<String, String>table(
                                    "right",
                                    io.splashdam.streams.kstream.Consumed.<String, String>with((record, time) ->
                                            record.value() == null
                                                    ? time
                                                    : record.timestamp() % 7 == 0
                                                            ? -1
                                                            : record.timestamp()
                                                                    - ((String) record.value()).length() * 10L));
                            b.<String, String>stream(
                                            "left",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with(
                                                    (record, time) -> record.timestamp() + 50))
                                    .join(t, (l, r) -> l + "+" + r)
                                    .to("out");
                            t.toStream().to("t");
                        }),
                Case.of(
                        "windows by the extracted time",
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    (record, time) -> record.value() == null
                                                            ? time
                                                            : record.timestamp() % 7 == 0
                                                                    ? -1
                                                                    : record.timestamp()
                                                                            - ((String) record.value()).length() * 10L))
                                    .groupByKey()
                                    .windowedBy(org.apache.kafka.streams.kstream.TimeWindows.ofSizeAndGrace(
                                            java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(50)))
                                    .count()
                                    .toStream((w, n) -> w.key() + w.window().start())
                                    .mapValues(n -> "" + n)
                                    .to("out");
                        },
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with((record, time) ->
                                                    record.value() == null
                                                            ? time
                                                            : record.timestamp() % 7 == 0
                                                                    ? -1
                                                                    : record.timestamp()
                                                                            - ((String) record.value()).length() * 10L))
                                    .groupByKey()
                                    .windowedBy(io.splashdam.streams.kstream.TimeWindows.ofSizeAndGrace(
                                            java.time.Duration.ofMillis(100), java.time.Duration.ofMillis(50)))
                                    .count()
                                    .toStream((w, n) -> w.key() + w.window().start())
                                    .mapValues(n -> "" + n)
                                    .to("out");
                        }),
                Case.of(
                        "FailOnInvalidTimestamp",
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    new org.apache.kafka.streams.processor.FailOnInvalidTimestamp()))
                                    .mapValues(v -> "<" + v)
                                    .to("out");
                        },
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with(
                                                    new io.splashdam.streams.processor.FailOnInvalidTimestamp()))
                                    .mapValues(v -> "<" + v)
                                    .to("out");
                        }),
                Case.of(
                        "LogAndSkipOnInvalidTimestamp",
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    new org.apache.kafka.streams.processor
                                                            .LogAndSkipOnInvalidTimestamp()))
                                    .mapValues(v -> "<" + v)
                                    .to("out");
                        },
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with(
                                                    new io.splashdam.streams.processor.LogAndSkipOnInvalidTimestamp()))
                                    .mapValues(v -> "<" + v)
                                    .to("out");
                        }),
                Case.of(
                        "UsePartitionTimeOnInvalidTimestamp",
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(
                                                    new org.apache.kafka.streams.processor
                                                            .UsePartitionTimeOnInvalidTimestamp()))
                                    .mapValues(v -> "<" + v)
                                    .to("out");
                        },
                        b -> {
                            b.<String, String>stream(
                                            "in",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with(
                                                    new io.splashdam.streams.processor
                                                            .UsePartitionTimeOnInvalidTimestamp()))
                                    .mapValues(v -> "<" + v)
                                    .to("out");
                        }),
                Case.of(
                        "one topic read three times",
                        b -> {
                            var first = b.<String, String>stream("in").mapValues(v -> "1" + v);
                            var second = b.<String, String>stream(
                                            "in", org.apache.kafka.streams.kstream.Consumed.as("again"))
                                    .filter((k, v) -> v != null);
                            b.<String, String>stream("in")
                                    .selectKey((k, v) -> v)
                                    .to("third");
                            first.merge(second).to("out");
                        },
                        b -> {
                            var first = b.<String, String>stream("in").mapValues(v -> "1" + v);
                            var second = b.<String, String>stream(
                                            "in", io.splashdam.streams.kstream.Consumed.as("again"))
                                    .filter((k, v) -> v != null);
                            b.<String, String>stream("in")
                                    .selectKey((k, v) -> v)
                                    .to("third");
                            first.merge(second).to("out");
                        }),
                Case.of(
                        "two topics read twice",
                        b -> {
                            b.<String, String>stream(java.util.List.of("a", "b"))
                                    .mapValues(v -> "1" + v)
                                    .to("out");
                            b.<String, String>stream(java.util.List.of("b", "a"))
                                    .groupByKey()
                                    .count()
                                    .toStream()
                                    .mapValues(n -> "" + n)
                                    .to("counted");
                        },
                        b -> {
                            b.<String, String>stream(java.util.List.of("a", "b"))
                                    .mapValues(v -> "1" + v)
                                    .to("out");
                            b.<String, String>stream(java.util.List.of("b", "a"))
                                    .groupByKey()
                                    .count()
                                    .toStream()
                                    .mapValues(n -> "" + n)
                                    .to("counted");
                        }),
                Case.of(
                        "topics chosen by the value",
                        b -> {
                            b.<String, String>stream("in")
                                    .filter((k, v) -> v != null)
                                    .to(new Theirs0());
                            b.<String, String>stream("in")
                                    .filter((k, v) -> k != null)
                                    .to("out-a");
                        },
                        b -> {
                            b.<String, String>stream("in")
                                    .filter((k, v) -> v != null)
                                    .to(new Ours0());
                            b.<String, String>stream("in")
                                    .filter((k, v) -> k != null)
                                    .to("out-a");
                        }),
                Case.of(
                        "partitions chosen",
                        b -> {
                            b.<String, String>stream("in")
                                    .repartition(
                                            org.apache.kafka.streams.kstream.Repartitioned.<String, String>as("mine")
                                                    .withStreamPartitioner((topic, k, v, n) -> v == null
                                                            ? java.util.Optional.empty()
                                                            : java.util.Optional.of(
                                                                    v.startsWith("a")
                                                                            ? java.util.Set.of()
                                                                            : java.util.Set.of(0))))
                                    .to(
                                            "out",
                                            org.apache.kafka.streams.kstream.Produced.<String, String>streamPartitioner(
                                                    (topic, k, v, n) -> java.util.Optional.of(
                                                            v != null && v.startsWith("b")
                                                                    ? java.util.Set.of()
                                                                    : java.util.Set.of(n - 1))));
                        },
                        b -> {
                            b.<String, String>stream("in")
                                    .repartition(io.splashdam.streams.kstream.Repartitioned.<String, String>as("mine")
                                            .withStreamPartitioner((topic, k, v, n) -> v == null
                                                    ? java.util.Optional.empty()
                                                    : java.util.Optional.of(
                                                            v.startsWith("a")
                                                                    ? java.util.Set.of()
                                                                    : java.util.Set.of(0))))
                                    .to(
                                            "out",
                                            io.splashdam.streams.kstream.Produced.<String, String>streamPartitioner(
                                                    (topic, k, v, n) -> java.util.Optional.of(
                                                            v != null && v.startsWith("b")
                                                                    ? java.util.Set.of()
                                                                    : java.util.Set.of(n - 1))));
                        }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
