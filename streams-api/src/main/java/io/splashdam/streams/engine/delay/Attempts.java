package io.splashdam.streams.engine.delay;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Defines the headers of a record that is retried. All values are UTF-8 text. */
public final class Attempts {
    /** The number of the attempt, which is 2 for the first retry. */
    public static final String ATTEMPT = "splashdam.retry.attempt";

    /** The exception that the previous attempt threw. */
    public static final String REASON = "splashdam.retry.reason";

    /**
     * The topic, partition and offset of the input record, such as {@code orders-3@1024}. The offset is -1 if there is
     * none.
     */
    public static final String ORIGIN = "splashdam.retry.origin";

    /** The name of the retry operator. A record may pass through several of them. */
    public static final String NAME = "splashdam.retry.name";

    /** In a dead letter: {@code STEP/TASK_PARTITION/CHANGELOG_TOPIC_ID} (docs/internals/design/errors.md). */
    public static final String STEP = "splashdam.retry.step";

    /** In a dead letter: the id that a call has received. */
    public static final String ID = "splashdam.retry.id";

    /** In a dead letter: the timestamp of the record, which a topic with {@code LogAppendTime} replaces. */
    public static final String TIMESTAMP = "splashdam.retry.timestamp";

    private Attempts() {}

    /** Returns the headers of a dead letter, with those that a replay needs. They follow those of the failure. */
    static List<Header> ofDeadLetter(Headers failure, String step, Row in) {
        failure.remove(STEP).remove(ID).add(STEP, bytes(step));
        failure.remove(TIMESTAMP).add(TIMESTAMP, bytes(Long.toString(in.timestampMs())));
        Position position = Position.of(in);
        if (position != null) {
            failure.remove(ORIGIN).add(ORIGIN, bytes(position.toString()));
        }
        Origin origin = in.origin();
        String id = origin == null ? null : origin.id();
        if (id != null) {
            failure.add(ID, bytes(id));
        }
        return List.of(failure.toArray());
    }

    /** Returns the row of a replayed dead letter, which gets all attempts again. */
    static Row ofReplay(Field key, Field value, long timestampMs, List<Header> headers) {
        Headers kept = new RecordHeaders(headers)
                .remove(ATTEMPT)
                .remove(REASON)
                .remove(NAME)
                .remove(STEP)
                .remove(ID)
                .remove(TIMESTAMP);
        String first = text(headers, TIMESTAMP);
        long firstMs = first != null && first.matches("\\d{1,18}") ? Long.parseLong(first) : timestampMs;
        Origin origin = Origin.unknown().withId(text(headers, ID));
        return new Row(key, value, firstMs, List.of(kept.toArray()), origin);
    }

    /** Returns the number of the current attempt. Headers of other retry operators are ignored. */
    static int of(List<Header> headers, String name) {
        String attempt = name.equals(text(headers, NAME)) ? text(headers, ATTEMPT) : null;
        return attempt == null ? 1 : Integer.parseInt(attempt);
    }

    /** Returns the headers without those of an attempt. */
    static List<Header> without(List<Header> headers) {
        return List.of(new RecordHeaders(headers)
                .remove(ATTEMPT)
                .remove(REASON)
                .remove(ORIGIN)
                .remove(NAME)
                .toArray());
    }

    /** Returns the headers for the next attempt. */
    static List<Header> next(List<Header> headers, String name, @Nullable Position origin, Throwable reason) {
        int attempt = of(headers, name) + 1;
        Headers next = new RecordHeaders(without(headers));
        next.add(ATTEMPT, bytes(Integer.toString(attempt)))
                .add(REASON, bytes(reason.toString()))
                .add(NAME, bytes(name));
        if (origin != null) {
            next.add(ORIGIN, bytes(origin.toString()));
        }
        return List.of(next.toArray());
    }

    /** Returns where the record was read, or null if that is unknown. */
    static @Nullable Position origin(List<Header> headers) {
        String text = text(headers, ORIGIN);
        return text == null ? null : Position.of(text);
    }

    /**
     * Identifies the input record from which a record was derived.
     *
     * @param offset -1 downstream of a local repartition
     *
     */
    record Position(String topic, int partition, long offset) {
        private static final Pattern TEXT = Pattern.compile("(.*)-(\\d{1,9})@(-?\\d{1,18})");

        /** Returns the position of a row, or null if no input record identifies it. */
        static @Nullable Position of(Row row) {
            Origin origin = row.origin();
            return origin == null || !origin.hasRecord()
                    ? null
                    : new Position(origin.topic(), origin.partition().partition(), origin.offset());
        }

        static @Nullable Position of(String text) {
            Matcher matcher = TEXT.matcher(text);
            return matcher.matches()
                    ? new Position(
                            matcher.group(1), Integer.parseInt(matcher.group(2)), Long.parseLong(matcher.group(3)))
                    : null;
        }

        @Override
        public String toString() {
            return topic + "-" + partition + "@" + offset;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static @Nullable String text(List<Header> headers, String key) {
        for (Header header : headers) {
            byte[] value = header.value();
            if (header.key().equals(key) && value != null) {
                return new String(value, StandardCharsets.UTF_8);
            }
        }
        return null;
    }
}
