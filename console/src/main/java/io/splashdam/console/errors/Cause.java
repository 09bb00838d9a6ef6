package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Holds what the dead letters of a group have in common.
 *
 * @param topic their original topic, or empty
 * @param step the {@code retry} or the application that takes them back, or empty if a replay appends them to their topic
 * @param obstacle why they cannot be replayed, or empty
 */
record Cause(String exception, String message, String topic, String step, String obstacle) {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    static final Cause UNKNOWN =
            new Cause("", "No error headers", "", "", "The record has no header that names its original topic.");

    static Cause of(Failure failure) {
        return new Cause(
                plain(failure.exception()),
                plain(failure.pattern()),
                plain(failure.topic()),
                failure.step(),
                plain(failure.obstacle()));
    }

    /** JSON takes six characters for a control character, so forged headers could make the list too large for all users. */
    private static String plain(String text) {
        return CONTROL.matcher(text).replaceAll(" ");
    }

    Cause withAnyMessage() {
        return new Cause(exception, "Various messages", topic, step, obstacle);
    }

    /** Returns an id that is the same on all nodes. */
    String id() {
        return UUID.nameUUIDFromBytes(String.join("\n", exception, message, topic, step, obstacle)
                        .getBytes(UTF_8))
                .toString();
    }

    String summary() {
        String name = exception.substring(exception.lastIndexOf('.') + 1);
        return name + (name.isEmpty() || message.isEmpty() ? "" : ": ") + message;
    }
}
