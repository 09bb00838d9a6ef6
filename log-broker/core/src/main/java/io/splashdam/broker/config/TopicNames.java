package io.splashdam.broker.config;

import org.jspecify.annotations.Nullable;

/** Defines Kafka's rules for topic names. */
public final class TopicNames {
    /**
     * The maximum length of a topic name. It ensures that the directory names of its partitions, including the suffix
     * of deleted ones, do not exceed 255 bytes.
     */
    public static final int MAX_LENGTH = 249;

    private TopicNames() {}

    /** Returns why the name is not valid for a new topic, in one sentence, or null if it is valid. */
    public static @Nullable String check(String name) {
        if (name.isEmpty()) {
            return "The topic name is empty; give at least one character.";
        }
        if (name.equals(".") || name.equals("..")) {
            return "The topic name '" + name + "' is the name of a directory; choose another.";
        }
        if (name.length() > MAX_LENGTH) {
            return "The topic name has " + name.length() + " characters; at most " + MAX_LENGTH + " are allowed: '"
                    + name.substring(0, 40) + "…'.";
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isLegal(name.charAt(i))) {
                return "The topic name '" + name + "' has an illegal character at index " + i
                        + "; use ASCII letters, digits, '.', '_' and '-'.";
            }
        }
        return null;
    }

    /**
     * Returns whether two names cannot be distinguished in metric names, where '.' and '_' are the same. Also returns
     * true for equal names.
     */
    public static boolean collide(String a, String b) {
        return a.length() == b.length() && withoutDots(a).equals(withoutDots(b));
    }

    private static String withoutDots(String name) {
        return name.replace('.', '_');
    }

    private static boolean isLegal(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '.' || c == '_' || c == '-';
    }
}
