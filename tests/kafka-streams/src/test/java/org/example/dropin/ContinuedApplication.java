package org.example.dropin;

import static java.time.Duration.ofMillis;

import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;

/**
 * An application with every kind of state, which {@code TakeoverIT} continues with the other library. The key of
 * each result begins with the name of its operator. Most stores have generated names, which must be equal too.
 */
public final class ContinuedApplication {
    private static final Duration SIZE = ofMillis(100);
    private static final Duration HOUR = Duration.ofHours(1);

    private ContinuedApplication() {}

    /** Runs until the process is stopped. The arguments are settings in the form {@code name=value}. */
    public static void main(String[] arguments) {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, 100);
        settings.put("session.timeout.ms", 6000);
        // Otherwise the results of Kafka Streams depend on the wall clock.
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        settings.put("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        for (String setting : arguments) {
            settings.put(setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1));
        }
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        topology(builder, in);
        if (settings.remove("commit.after.records") instanceof String records) {
            settings.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, HOUR.toMillis());
            in.process(() -> new CommitAfter(Integer.parseInt(records)));
        }
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setStateListener((state, before) -> {
            if (state == KafkaStreams.State.ERROR) {
                Runtime.getRuntime().halt(1);
            }
        });
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private static void topology(StreamsBuilder builder, KStream<String, String> in) {
        KStream<String, String> left = in.filter((key, value) -> value != null && value.startsWith("L"));
        KStream<String, String> right = in.filter((key, value) -> value == null || value.startsWith("R"));
        windows(left.groupByKey(Grouped.with(Serdes.String(), Serdes.String())));
        KTable<String, String> table = right.toTable(Materialized.as("table"));
        KTable<String, String> versioned =
                right.toTable(Materialized.as(Stores.persistentVersionedKeyValueStore("versioned", HOUR)));
        write(
                "outer",
                left.outerJoin(right, ContinuedApplication::pair, JoinWindows.ofTimeDifferenceAndGrace(SIZE, SIZE)));
        write("lookup", left.leftJoin(table, ContinuedApplication::pair));
        write(
                "grace",
                left.join(
                        versioned,
                        ContinuedApplication::pair,
                        Joined.<String, String, String>as("grace").withGracePeriod(SIZE)));
        write(
                "limit",
                table.suppress(Suppressed.untilTimeLimit(SIZE, BufferConfig.unbounded()))
                        .toStream());
        write(
                "count",
                left.groupBy((key, value) -> value.substring(0, 2)).count().toStream());
        write(
                "regrouped",
                table.groupBy((key, value) -> KeyValue.pair(value.substring(0, 2), value), Grouped.as("regrouped"))
                        .count()
                        .toStream());
        write(
                "last foreign",
                left.toTable(Materialized.as("rows"))
                        .leftJoin(table, value -> value.substring(1, 2), ContinuedApplication::pair)
                        .toStream());
        builder.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("plain"), null, null));
        write("processor", left.process(Previous::new, "plain"));
    }

    private static void windows(KGroupedStream<String, String> grouped) {
        TimeWindows windows = TimeWindows.ofSizeAndGrace(SIZE, SIZE);
        SessionWindows sessions = SessionWindows.ofInactivityGapAndGrace(ofMillis(40), SIZE);
        SlidingWindows sliding = SlidingWindows.ofTimeDifferenceAndGrace(SIZE, SIZE);
        EmitStrategy onClose = EmitStrategy.onWindowClose();
        write("window", grouped.windowedBy(windows).count().toStream());
        write("session", grouped.windowedBy(sessions).count().toStream());
        write("sliding", grouped.windowedBy(sliding).count().toStream());
        write(
                "closed window",
                grouped.windowedBy(windows)
                        .emitStrategy(onClose)
                        .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>as("closed")
                                .withRetention(HOUR))
                        .toStream());
        write(
                "closed session",
                grouped.windowedBy(sessions).emitStrategy(onClose).count().toStream());
        write(
                "closed sliding",
                grouped.windowedBy(sliding).emitStrategy(onClose).count().toStream());
        write(
                "suppressed",
                grouped.windowedBy(windows)
                        .count()
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
                        .toStream());
    }

    private static String pair(String one, String other) {
        return one + "+" + other;
    }

    private static void write(String operator, KStream<?, ?> results) {
        results.map((key, value) -> KeyValue.pair(operator + ":" + key, String.valueOf(value)))
                .to("out");
    }

    /** Requests commits once a number of records has been processed. */
    private static final class CommitAfter extends ContextualProcessor<String, String, Void, Void> {
        private int records;

        CommitAfter(int records) {
            this.records = records;
        }

        @Override
        public void process(Record<String, String> record) {
            if (--records == 0) {
                context()
                        .schedule(
                                ofMillis(100),
                                PunctuationType.WALL_CLOCK_TIME,
                                nowMs -> context().commit());
            }
        }
    }

    /** Forwards the previous value of each key, and stream time. */
    private static final class Previous extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore("plain");
            context()
                    .forward(record.withValue(
                            store.get(record.key()) + "@" + context().currentStreamTimeMs()));
            store.put(record.key(), record.value());
        }
    }
}
