package org.example.dropin.random;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.ForeachAction;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.Predicate;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.kstream.ValueJoiner;

/**
 * Creates the functions of an application. They record their calls and accept null, and some of them return null for
 * some values. Their results depend only on their arguments.
 */
final class Functions {
    /** Mappers throw an exception for this value. */
    static final String POISON = "poison";

    private static final int MAX_LENGTH = 24;
    private static final Pattern INITIAL = Pattern.compile("n?0('|k\\d+)*");

    private final Choices choices;
    private final Calls calls;
    private final List<String> keys;

    Functions(Choices choices, Calls calls, List<String> keys) {
        this.choices = choices;
        this.calls = calls;
        this.keys = keys;
    }

    static int hash(Object value, int salt, int bound) {
        return Math.floorMod((String.valueOf(value).hashCode() + salt) * 0x9E3779B9 >> 16, bound);
    }

    /** Limits the length of a result. */
    static String text(String text) {
        return text.length() <= MAX_LENGTH ? text : "#" + Integer.toHexString(text.hashCode());
    }

    /** Returns true for the initial value of an aggregate or a count, and for what mappers make of it. */
    static boolean isInitial(String value) {
        return INITIAL.matcher(value).matches();
    }

    /** Records the calls of one function. */
    interface Recorder {
        void add(Object... arguments);
    }

    Recorder recorder(String kind) {
        String name = choices.name(kind);
        choices.note(name);
        return arguments -> calls.add(name, arguments);
    }

    <K> ForeachAction<K, String> action(String name) {
        return (key, value) -> calls.add(name, key, value);
    }

    <K> Predicate<K, String> predicate() {
        Recorder recorder = recorder("predicate");
        int salt = choices.below(100);
        return (key, value) -> {
            recorder.add(key, value);
            return hash(value, salt, 3) > 0;
        };
    }

    /** Returns a function from a record to one of the keys of the input. */
    KeyValueMapper<String, String, String> key() {
        Recorder recorder = recorder("selector");
        int salt = choices.below(100);
        boolean hasNulls = choices.option(3, "null keys");
        return (key, value) -> {
            recorder.add(key, value);
            return hasNulls && hash(value, salt + 1, 6) == 0 ? null : keys.get(hash(value, salt, keys.size()));
        };
    }

    <K> KeyValueMapper<K, String, String> value() {
        Recorder recorder = recorder("mapper");
        int salt = choices.below(100);
        boolean hasNulls = choices.option(4, "null values");
        return (key, value) -> {
            recorder.add(key, value);
            if (POISON.equals(value)) {
                throw new ArithmeticException(POISON);
            }
            return hasNulls && hash(value, salt, 5) == 0 ? null : text(value + "'");
        };
    }

    ValueJoiner<String, String, String> joiner() {
        Recorder recorder = recorder("joiner");
        int salt = choices.below(100);
        boolean hasNulls = choices.option(5, "null results");
        return (left, right) -> {
            recorder.add(left, right);
            return hasNulls && hash(left + right, salt, 5) == 0 ? null : text("(" + left + "," + right + ")");
        };
    }

    Initializer<String> initializer() {
        Recorder recorder = recorder("initializer");
        return () -> {
            recorder.add();
            return "0";
        };
    }

    /** Returns an aggregator whose result shows the order of the records. */
    Aggregator<String, String, String> aggregator(String sign, boolean mayDelete) {
        Recorder recorder = recorder("aggregator");
        int salt = choices.below(100);
        boolean hasNulls = mayDelete && choices.option(5, "null aggregates");
        return (key, value, all) -> {
            recorder.add(key, value, all);
            return hasNulls && hash(value, salt, 5) == 0 ? null : text(all + sign + value);
        };
    }

    /** Returns a merger whose result shows the order of the sessions. */
    Merger<String, String> merger() {
        Recorder recorder = recorder("merger");
        return (key, one, other) -> {
            recorder.add(key, one, other);
            return text(one + "|" + other);
        };
    }

    /** Returns an aggregator whose result does not depend on the order. It deletes a sum without records. */
    static Aggregator<String, String, String> sum(int factor) {
        return (key, value, all) -> {
            long sum = Long.parseLong(all) + factor * (1L + hash(value, 0, 1000));
            return sum == 0 ? null : String.valueOf(sum);
        };
    }

    /** Returns the merger for {@link #sum}. */
    static Merger<String, String> sums() {
        return (key, one, other) -> String.valueOf(Long.parseLong(one) + Long.parseLong(other));
    }

    /** Returns a reducer whose result does not depend on the order. */
    static Reducer<String> greatest() {
        return (one, other) -> one == null || (other != null && other.compareTo(one) > 0) ? other : one;
    }
}
