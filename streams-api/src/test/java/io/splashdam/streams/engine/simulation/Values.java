package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.kstream.Windowed;
import java.util.Objects;

/** Provides the functions of random topologies. Their results are short, and depend on all arguments and their order. */
final class Values {
    private static final int MAX_LENGTH = 30;

    private Values() {}

    static String combine(String first, String second) {
        String both = first + "+" + second;
        return both.length() <= MAX_LENGTH ? both : "#" + Integer.toHexString(both.hashCode());
    }

    /** Returns a number from 0 to {@code bound - 1}. */
    static int hash(String value, int salt, int bound) {
        return ((Objects.hashCode(value) + salt) * 0x9e3779b9 >>> 8) % bound;
    }

    static String key(String value, int salt) {
        return "k" + hash(value, salt, RandomInput.KEYS);
    }

    static String add(String sum, String value, int sign) {
        return Integer.toString(Integer.parseInt(sum) + sign * hash(value, 0, 1_000));
    }

    static String text(Object value) {
        return value == null ? null : value.toString();
    }

    static String window(Windowed<String> key) {
        return key.key() + "/" + key.window().start() + "-" + key.window().end();
    }
}
