package io.splashdam.streams.corpus;

import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.FixedKeyProcessorContext;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;

/** Replaces the functions of the original programs. Values are texts, and their fields are derived from hashes. */
final class Functions {
    static final int KEYS = 12;
    static final Serde<String> TEXT = Serdes.String();
    static final Produced<String, String> PRODUCED = Produced.with(TEXT, TEXT);
    static final Grouped<String, String> GROUPED = Grouped.with(TEXT, TEXT);
    static final Joined<String, String, String> JOINED = Joined.with(TEXT, TEXT, TEXT);
    static final StreamJoined<String, String, String> STREAMS = StreamJoined.with(TEXT, TEXT, TEXT);
    static final Duration SIZE = Duration.ofSeconds(20);
    static final Duration GRACE = Duration.ofSeconds(2);
    static final Serde<Windowed<String>> WINDOWED = WindowedSerdes.timeWindowedSerdeFrom(String.class, SIZE.toMillis());

    /** The grace period of Kafka's older factories of windows. */
    static final Duration DAY = Duration.ofDays(1);

    private Functions() {}

    /** Returns a key that the first part of a value refers to. */
    static String field(String name, String value) {
        return "k" + hash(name + first(value)) % KEYS;
    }

    /** Returns true for three quarters of the values. */
    static boolean is(String name, String value) {
        return hash(name + first(value)) % 4 > 0;
    }

    /** Returns the key of the input record from which a value comes. */
    static String sourceKey(String value) {
        return value.substring(0, value.indexOf('.'));
    }

    static String pair(Object left, Object right) {
        return left + "+" + right;
    }

    static String first(String pair) {
        return pair.split("\\+", -1)[0];
    }

    /** Returns an aggregate that depends on all values and on their order. It begins with the last value. */
    static String fold(String key, String value, String aggregate) {
        return pair(first(value), hash(key + value + aggregate));
    }

    static String add(Object key, String value, String sum) {
        return Long.toString(Long.parseLong(sum) + hash(key + value));
    }

    static String subtract(Object key, String value, String sum) {
        return Long.toString(Long.parseLong(sum) - hash(key + value));
    }

    /** Adds a value to a list, in which it replaces the value with the same first part. */
    static String upsert(String value, String list) {
        Stream<String> others =
                Stream.of(list.split(" ")).filter(each -> !first(each).equals(first(value)));
        return Stream.concat(others, Stream.of(value))
                .sorted()
                .collect(Collectors.joining(" "))
                .trim();
    }

    static String remove(String value, String list) {
        return Stream.of(list.split(" ")).filter(each -> !each.equals(value)).collect(Collectors.joining(" "));
    }

    static String label(Windowed<String> key) {
        return key.key() + "@" + key.window().start();
    }

    private static int hash(String text) {
        return Utils.toPositive(Utils.murmur2(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The work of a processor for one record. */
    interface Step {
        /** Returns the value to forward, or null. */
        String apply(KeyValueStore<String, String> store, String key, String value);
    }

    static String accumulate(KeyValueStore<String, String> store, String key, String value) {
        store.put(key, fold(key, value, store.get(key)));
        return store.get(key);
    }

    static String remember(KeyValueStore<String, String> store, String key, String value) {
        store.put(key, value);
        return value;
    }

    /** Returns a processor, whose punctuators find nothing that has expired. The store may be null. */
    static ProcessorSupplier<String, String, String, String> processor(
            String store, Step step, PunctuationType... punctuations) {
        return processor(store, step, (key, value) -> key, punctuations);
    }

    static ProcessorSupplier<String, String, String, String> processor(
            String store, Step step, BinaryOperator<String> newKey, PunctuationType... punctuations) {
        return () -> new ContextualProcessor<>() {
            @Override
            public void init(ProcessorContext<String, String> context) {
                super.init(context);
                Stream.of(punctuations).forEach(type -> context.schedule(GRACE, type, time -> {}));
            }

            @Override
            public void process(Record<String, String> in) {
                String value = step.apply(store == null ? null : context().getStateStore(store), in.key(), in.value());
                if (value != null) {
                    context().forward(in.withKey(newKey.apply(in.key(), value)).withValue(value));
                }
            }
        };
    }

    static FixedKeyProcessorSupplier<String, String, String> valueProcessor(
            String store, Step step, PunctuationType... punctuations) {
        return () -> new ContextualFixedKeyProcessor<>() {
            @Override
            public void init(FixedKeyProcessorContext<String, String> context) {
                super.init(context);
                Stream.of(punctuations).forEach(type -> context.schedule(GRACE, type, time -> {}));
            }

            @Override
            public void process(FixedKeyRecord<String, String> in) {
                KeyValueStore<String, String> opened =
                        store == null ? null : context().getStateStore(store);
                context().forward(in.withValue(step.apply(opened, in.key(), in.value())));
            }
        };
    }
}
