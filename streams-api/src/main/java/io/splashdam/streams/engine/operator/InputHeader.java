package io.splashdam.streams.engine.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.source.LineHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Carries the position of an input record through repartition topics, for messages and dead letters. It has the form of a
 * {@link LineHeader} with only a mark, which each version hides from functions and outputs. Each sink has an instance, which is owned
 * by the task's thread.
 *
 * <pre>
 *   _sdl   offset:8  partition:4  topic  /
 * </pre>
 */
public final class InputHeader {
    private static final String KEY = LineHeader.KEY;
    private static final int TOPIC_AT = Long.BYTES + Integer.BYTES;

    private final Predicate<String> isRepartition;
    private @Nullable TopicPartition lastRead;

    /** The value for the offset 0 of {@link #lastRead}. Null if that is not an input. */
    private byte @Nullable [] template;

    /** Names a record of an input topic. */
    public record Position(String topic, int partition, long offset) {
        @Override
        public String toString() {
            return "topic " + topic + ", partition " + partition + ", offset " + offset;
        }
    }

    /** @param isRepartition tests the name that a topic has in the log */
    public InputHeader(Predicate<String> isRepartition) {
        this.isRepartition = isRepartition;
    }

    /** Returns the headers with a last one for the input record of an origin, if that is known. */
    public List<Header> add(List<Header> headers, @Nullable Origin origin) {
        Header added = origin == null ? null : headerOf(origin);
        if (added == null) {
            return headers;
        }
        return headers.isEmpty()
                ? List.of(added)
                : Stream.concat(headers.stream(), Stream.of(added)).toList();
    }

    /** Returns the input record of an origin, or null if it is unknown. */
    public @Nullable Position positionOf(Origin origin) {
        return read(headerOf(origin));
    }

    private @Nullable Header headerOf(Origin origin) {
        TopicPartition read = origin.read();
        if (origin.inputHeader() != null || read == null) {
            return origin.inputHeader();
        }
        if (!read.equals(lastRead)) {
            lastRead = read;
            template = isRepartition.test(read.topic()) ? null : templateOf(read);
        }
        return template == null
                ? null
                : new RecordHeader(
                        KEY,
                        ByteBuffer.wrap(template.clone())
                                .putLong(origin.readOffset())
                                .array());
    }

    private static byte[] templateOf(TopicPartition input) {
        byte[] topic = (input.topic() + LineHeader.MARK_END).getBytes(UTF_8);
        return ByteBuffer.allocate(TOPIC_AT + topic.length)
                .putLong(0)
                .putInt(input.partition())
                .put(topic)
                .array();
    }

    /** Gives an origin the header of a repartitioned record, if it has one. An inserted exchange has the line of a file instead. */
    public static void take(List<Header> headers, Origin into) {
        into.setInputHeader(LineHeader.find(headers) == null ? LineHeader.findAny(headers) : null);
    }

    static @Nullable Header withValue(byte @Nullable [] value) {
        return value == null ? null : new RecordHeader(KEY, value);
    }

    static @Nullable Position read(@Nullable Header header) {
        byte[] value = header == null ? null : header.value();
        if (value == null || value.length <= TOPIC_AT) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.wrap(value);
        String topic = new String(value, TOPIC_AT, value.length - TOPIC_AT - 1, UTF_8);
        return new Position(topic, bytes.getInt(Long.BYTES), bytes.getLong(0));
    }
}
