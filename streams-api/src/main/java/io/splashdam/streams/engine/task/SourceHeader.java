package io.splashdam.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.StandardCodecs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Carries the position of a source record through an inserted exchange, so that functions cannot tell that it exists.
 * They never see the header. Each source has an instance, which is owned by the task's thread.
 *
 * <pre>
 *   splashdam.source         offset:8  partition:4  topic
 *   splashdam.source.value   for exception handlers, if operators have changed the value
 * </pre>
 */
final class SourceHeader {
    private static final String NAME = "splashdam.source";
    private static final String VALUE = NAME + ".value";
    private static final int TOPIC_AT = Long.BYTES + Integer.BYTES;

    /** The last source of each partition number, and the header that has named it. */
    private final Map<Integer, Source> sources = new HashMap<>();

    private record Source(TopicPartition partition, Header header) {
        boolean hasTopicOf(byte[] value) {
            byte[] own = header.value();
            return Arrays.equals(value, TOPIC_AT, value.length, own, TOPIC_AT, own.length);
        }
    }

    /** Returns the headers with a last one for the origin, if there is one. The line of the origin precedes it. */
    static List<Header> add(List<Header> headers, @Nullable Origin origin) {
        if (origin == null) {
            return headers;
        }
        byte[] topic = origin.topic().getBytes(UTF_8);
        ByteBuffer value = ByteBuffer.allocate(TOPIC_AT + topic.length)
                .putLong(origin.offset())
                .putInt(origin.partition().partition())
                .put(topic);
        Header line = origin.line();
        Header[] all = headers.toArray(new Header[headers.size() + (line == null ? 1 : 2)]);
        if (line != null) {
            all[headers.size()] = line;
        }
        all[all.length - 1] = new RecordHeader(NAME, value.array());
        return List.of(all);
    }

    /** Adds the value of the source record to a serialized row, unless the row still has it. */
    static void addValue(Row row, @Nullable Origin origin) {
        if (origin != null && origin.hasRecord()) {
            byte[] read = origin.rawValue();
            if (!Arrays.equals(read, row.value().copyOfBytes())) {
                row.setHeaders(Stream.concat(row.headers().stream(), Stream.of(new RecordHeader(VALUE, read)))
                        .toList());
            }
        }
    }

    /** Removes the header of a row, and moves the origin to its position. Returns false if the row has none. */
    boolean take(Row row, Origin origin) {
        takeValue(row, origin);
        List<Header> headers = row.headers();
        int last = headers.size() - 1;
        // Interceptors may have added headers behind it.
        while (last >= 0 && !NAME.equals(headers.get(last).key())) {
            last--;
        }
        if (last < 0) {
            return false;
        }
        ByteBuffer value = ByteBuffer.wrap(headers.get(last).value());
        origin.carry(partition(value.getInt(Long.BYTES), headers.get(last)), value.getLong(0));
        row.setHeaders(
                last == headers.size() - 1
                        ? (last == 0 ? List.of() : headers.subList(0, last))
                        : headers.stream()
                                .filter(header -> !NAME.equals(header.key()))
                                .toList());
        return true;
    }

    private static void takeValue(Row row, Origin origin) {
        origin.setSourceValue(null);
        for (Header header : row.headers()) {
            if (VALUE.equals(header.key())) {
                origin.setSourceValue(Field.of(header.value(), StandardCodecs.BYTE_ARRAY));
                row.setHeaders(row.headers().stream()
                        .filter(each -> !VALUE.equals(each.key()))
                        .toList());
            }
        }
    }

    private TopicPartition partition(int number, Header header) {
        byte[] value = header.value();
        Source source = sources.get(number);
        if (source == null || !source.hasTopicOf(value)) {
            String topic = new String(value, TOPIC_AT, value.length - TOPIC_AT, UTF_8);
            source = new Source(new TopicPartition(topic, number), header);
            sources.put(number, source);
        }
        return source.partition;
    }
}
