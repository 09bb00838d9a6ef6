package io.splashdam.broker.observe;

/**
 * Builds a structured log line that programs can parse, such as {@code event=topic.created topic=lines partitions=2}.
 * docs/reference/metrics.md lists all events with their keys.
 */
public final class EventLine {
    private static final int MAX_VALUE_CHARS = 300;

    private final StringBuilder line = new StringBuilder("event=");

    private EventLine(String event) {
        line.append(event);
    }

    /** Begins a line for an event. */
    public static EventLine of(String event) {
        return new EventLine(event);
    }

    /** Appends a key with a number. */
    public EventLine with(String key, long value) {
        line.append(' ').append(key).append('=').append(value);
        return this;
    }

    /**
     * Appends a key with a value. The value is quoted if it contains special characters, and truncated after 300
     * characters. Control characters are replaced, so that names chosen by clients cannot forge log lines.
     */
    public EventLine with(String key, Object value) {
        String text = String.valueOf(value);
        line.append(' ').append(key).append('=');
        if (isPlain(text)) {
            line.append(text);
        } else {
            quote(text);
        }
        return this;
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next <= ' ' || next == '"' || next == '=' || next == '\\' || Character.isISOControl(next)) {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_VALUE_CHARS;
    }

    private void quote(String text) {
        line.append('"');
        int end = Math.min(text.length(), MAX_VALUE_CHARS);
        for (int i = 0; i < end; i++) {
            char next = text.charAt(i);
            if (next == '"' || next == '\\') {
                line.append('\\').append(next);
            } else {
                line.append(Character.isISOControl(next) ? ' ' : next);
            }
        }
        line.append(end < text.length() ? "…\"" : "\"");
    }

    @Override
    public String toString() {
        return line.toString();
    }
}
