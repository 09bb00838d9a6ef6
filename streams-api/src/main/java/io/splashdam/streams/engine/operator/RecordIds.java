package io.splashdam.streams.engine.operator;

import io.splashdam.broker.cluster.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Defines the ids that asynchronous calls receive. An id names a record of the log, and the way on which a row was derived
 * from it. Only rows on the way to a call have one.
 *
 * <pre>
 *   orders-3-1024-TOPIC_ID          the record, and the first result of each operator
 *   orders-3-1024-TOPIC_ID-2.1      the second result on edge 2
 * </pre>
 *
 * <p>A header carries the id through repartitionings and stores. Functions never see that header.
 */
public final class RecordIds {
    private static final String HEADER = "splashdam.id";

    private RecordIds() {}

    static String of(TopicPartition partition, long offset, String topicId) {
        return partition + "-" + offset + (topicId.isEmpty() ? "" : "-" + topicId);
    }

    /** Returns the id of the result with this index among those that one row has caused on an edge. */
    public static String derive(String id, int edge, int index) {
        return id + "-" + edge + "." + index;
    }

    /** Returns the headers of a row together with its id. */
    public static List<Header> headersWithId(Row row) {
        Origin origin = row.origin();
        String id = origin == null ? null : origin.id();
        List<Header> headers = without(row.headers());
        if (id == null) {
            return headers;
        }
        List<Header> all = new ArrayList<>(headers);
        all.add(new RecordHeader(HEADER, id.getBytes(StandardCharsets.UTF_8)));
        return all;
    }

    /** Returns the id among some headers, or null. */
    public static @Nullable String find(List<Header> headers) {
        for (Header header : headers) {
            if (HEADER.equals(header.key()) && header.value() != null) {
                return new String(header.value(), StandardCharsets.UTF_8);
            }
        }
        return null;
    }

    /** Returns the headers without that of an id. */
    public static List<Header> without(List<Header> headers) {
        return find(headers) == null
                ? headers
                : headers.stream()
                        .filter(header -> !HEADER.equals(header.key()))
                        .toList();
    }
}
