package org.example.dropin.random;

import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Predicate;
import org.apache.kafka.streams.kstream.ValueJoiner;

/** Creates the pure functions of an application. They accept null, and some of them return null for some values. */
final class Functions {
    /** Mappers throw an exception for this value. */
    static final String POISON = "poison";

    private static final int MAX_LENGTH = 24;

    private final Choices choices;

    Functions(Choices choices) {
        this.choices = choices;
    }

    static int hash(Object value, int salt, int bound) {
        return Math.floorMod((String.valueOf(value).hashCode() + salt) * 0x9E3779B9 >> 16, bound);
    }

    /** Limits the length of a result. */
    static String text(String text) {
        return text.length() <= MAX_LENGTH ? text : "#" + Integer.toHexString(text.hashCode());
    }

    <K> Predicate<K, String> predicate() {
        int salt = choices.below(100);
        return (key, value) -> hash(value, salt, 3) > 0;
    }

    /** Returns a function from a record to one of the keys of the input. */
    KeyValueMapper<String, String, String> key() {
        int salt = choices.below(100);
        boolean hasNulls = choices.option(3, "null keys");
        return (key, value) -> hasNulls && hash(value, salt + 1, 6) == 0 ? null : "k" + hash(value, salt, 3);
    }

    <K> KeyValueMapper<K, String, String> value() {
        int salt = choices.below(100);
        boolean hasNulls = choices.option(4, "null values");
        return (key, value) -> {
            if (POISON.equals(value)) {
                throw new ArithmeticException(POISON);
            }
            return hasNulls && hash(value, salt, 5) == 0 ? null : text(value + "'");
        };
    }

    ValueJoiner<String, String, String> joiner() {
        int salt = choices.below(100);
        boolean hasNulls = choices.option(5, "null results");
        return (left, right) ->
                hasNulls && hash(left + right, salt, 5) == 0 ? null : text("(" + left + "," + right + ")");
    }

    Aggregator<String, String, String> aggregator(String sign, boolean mayDelete) {
        int salt = choices.below(100);
        boolean hasNulls = mayDelete && choices.option(5, "null aggregates");
        return (key, value, all) -> hasNulls && hash(value, salt, 5) == 0 ? null : text(all + sign + value);
    }
}
