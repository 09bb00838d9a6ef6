package io.splashdam.streams.engine.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Reads the header of a copy that the console has appended to a topic, to replay a dead letter. It names the reader that has failed
 * at the original. Other readers pass over the copy (docs/internals/design/errors.md).
 *
 * <pre>
 *   splashdam.replay.for    the group of a sink, or "tables"
 * </pre>
 */
public final class RecipientHeader {
    public static final String KEY = "splashdam.replay.for";

    /** Stands for all tables of the topic. The group of a sink cannot have this name, because it contains a hyphen. */
    public static final String TABLES = "tables";

    private RecipientHeader() {}

    /** Returns null if the record is for all readers. */
    public static @Nullable String find(List<Header> headers) {
        for (int i = 0; i < headers.size(); i++) {
            Header header = headers.get(i);
            if (KEY.equals(header.key()) && header.value() != null) {
                return new String(header.value(), UTF_8);
            }
        }
        return null;
    }
}
