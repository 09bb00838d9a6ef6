package org.example.dropin.dsl;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;

/** Uses tables of windows whose keys have the default serde. */
public final class DefaultSerdePrograms {
    private static final Duration SIZE = Duration.ofMillis(200);
    private static final Duration GRACE = Duration.ofHours(1);

    private DefaultSerdePrograms() {}

    /** Accepts keys of any type, as a serde for JSON does. */
    public static final class AnySerde extends Serdes.WrapperSerde<String> {
        @SuppressWarnings({"unchecked", "rawtypes"})
        public AnySerde() {
            super(
                    (Serializer)
                            (topic, key) -> key == null ? null : key.toString().getBytes(StandardCharsets.UTF_8),
                    new StringDeserializer());
        }
    }

    private interface Windowing extends BiFunction<StreamsBuilder, String, KTable<Windowed<String>, ?>> {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        TimeWindows tumbling = TimeWindows.ofSizeAndGrace(SIZE, GRACE);
        SlidingWindows sliding = SlidingWindows.ofTimeDifferenceAndGrace(SIZE, GRACE);
        SessionWindows sessions = SessionWindows.ofInactivityGapAndGrace(SIZE, GRACE);
        observe(
                programs,
                "windows",
                (builder, topic) -> grouped(builder, topic).windowedBy(tumbling).count());
        observe(
                programs,
                "sliding windows",
                (builder, topic) -> grouped(builder, topic).windowedBy(sliding).count());
        observe(
                programs,
                "sessions",
                (builder, topic) -> grouped(builder, topic).windowedBy(sessions).count());
    }

    private static void observe(Map<String, Supplier<List<String>>> programs, String name, Windowing windowing) {
        for (Class<?> serde : List.of(Serdes.StringSerde.class, AnySerde.class)) {
            programs.put(
                    name + " are joined with the default " + serde.getSimpleName(),
                    () -> Runs.random(
                            Runs.settings(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, serde),
                            builder -> join(windowing.apply(builder, "a"), windowing.apply(builder, "b")),
                            driver -> List.of(),
                            "a",
                            "b"));
        }
        programs.put(
                "unnamed " + name + " cannot be queried",
                () -> List.of(String.valueOf(
                        windowing.apply(new StreamsBuilder(), "a").queryableStoreName())));
    }

    private static void join(KTable<Windowed<String>, ?> left, KTable<Windowed<String>, ?> right) {
        KTable<Windowed<String>, String> joined = left.outerJoin(
                right.filter((key, value) -> key.window().start() > 0), (one, other) -> one + "+" + other);
        right.toStream()
                .leftJoin(joined.mapValues(value -> value + "!"), (one, other) -> one + " in " + other)
                .merge(joined.toStream())
                .selectKey((key, value) -> key.toString())
                .to("out");
    }

    private static KGroupedStream<String, String> grouped(StreamsBuilder builder, String topic) {
        return builder.<String, String>stream(topic).groupByKey();
    }
}
