package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowTimestampExtractor;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.kstream.internals.EventTimes;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Converts the bytes of a record to the row that the operators of a task receive.
 *
 * <p>Owned by the thread that runs the task.
 */
final class RecordDecoder {
    private final @Nullable RowTimestampExtractor extractor;

    /** False if keys and values are deserialized only when an operator needs them. */
    private final boolean isEager;

    /** True if a producer may have written other bytes for a key than the serde does (docs/internals/order.md#where-keys-are). */
    private final boolean rewritesKeys;

    /** True if records are forwarded with the headers that they had before a serde has read them. */
    private final boolean isSender;

    private final boolean hasSourceRecords;

    /** True if only the timestamp -1 drops a record. In Kafka Streams, each time before 1970 does. */
    private final boolean refusesEarlyTimes;

    /** The last record with its extracted timestamp. */
    private @Nullable Row timed;

    /** @param hasSourceRecords true if the records are those of a source topic, even if they have passed an exchange */
    RecordDecoder(SourceNode node, RecordFormat format, boolean hasSourceRecords, FailurePolicy policy) {
        this.extractor = node.timestampExtractor() instanceof RowTimestampExtractor times ? times.forTask() : null;
        this.isEager = policy.isDeserializingEagerly() || extractor != null || format.usesHeaders();
        this.rewritesKeys = hasSourceRecords && !Codecs.isStandard(format.key());
        this.hasSourceRecords = hasSourceRecords;
        this.refusesEarlyTimes = policy.isSupervised();
        this.isSender = node.route() instanceof KeyRoute.Sent;
    }

    boolean hasExtractor() {
        return extractor != null;
    }

    /** Returns a reader that finds the timestamps of the extractor without deserializing the records, or null. */
    @Nullable
    TimeReader timeReader(RecordFormat format) {
        boolean isPlain = format.hasValues() && !format.hasChanges() && !format.usesHeaders();
        return extractor != null && isPlain ? extractor.timeReader(format.value()) : null;
    }

    boolean isEager() {
        return isEager;
    }

    boolean isSender() {
        return isSender;
    }

    /** Returns true if {@link #decode} calls serdes or a timestamp extractor for each record. */
    boolean callsUserCode() {
        return isEager || rewritesKeys;
    }

    /** Returns a record with its objects and its timestamp, or null if it is to be dropped. */
    @Nullable
    Row decode(Row raw, RecordFormat format, Origin origin, long partitionTimeMs) {
        if (format.hasChanges() && raw.value().isNull()) {
            // A change always has a value. Records without one were written by someone else.
            return null;
        }
        if (hasSourceRecords && origin.hasAmbiguousNumber() && format.hasValues()) {
            expectUnambiguousNumbers(raw.value(), format.value());
        }
        Row row = format.changes() instanceof ChangeCodec changes ? changes.decode(raw) : raw;
        row = isEager ? deserialize(row, format) : row;
        if (rewritesKeys) {
            // A field that has been read is serialized again instead of copied.
            row.key().get();
        }
        row.key().detectNull();
        row.value().detectNull();
        if (origin.offset() == Origin.NO_OFFSET || format.hasChanges()) {
            return row;
        }
        if (extractor != null) {
            long timestampMs = extractor.timeMs(origin, row, partitionTimeMs);
            if (timestampMs < -1 && refusesEarlyTimes) {
                throw EventTimes.tooEarly(timestampMs);
            }
            return timestampMs < 0 ? null : withTimestamp(row, timestampMs);
        }
        if (row.timestampMs() < 0) {
            throw new IllegalArgumentException("A record of " + origin.topic() + " has the negative timestamp "
                    + row.timestampMs()
                    + ". Its producer is older than version 0.10, or has set this timestamp. Choose an extractor with"
                    + " Consumed.withTimestampExtractor, for example LogAndSkipOnInvalidTimestamp or"
                    + " UsePartitionTimeOnInvalidTimestamp");
        }
        return row;
    }

    // A reusable row keeps its fields.
    @SuppressWarnings("ReferenceEquality")
    private Row withTimestamp(Row row, long timestampMs) {
        if (timed == null || timed.key() != row.key() || timed.value() != row.value()) {
            timed = row.withTimestamp(timestampMs);
        }
        return timed.reuse(timestampMs, row.headers(), row.origin());
    }

    /** Returns the key that {@link #decode} gives a record of a source topic, without reading the value. */
    Field decodeKey(Row raw, RecordFormat format) {
        Headers headers = format.usesHeaders() ? new RecordHeaders(raw.headers()) : null;
        Field key = isEager ? deserialize(raw.key(), format.key(), headers) : raw.key();
        if (rewritesKeys) {
            key.get();
        }
        key.detectNull();
        return key;
    }

    private static void expectUnambiguousNumbers(Field value, Codec<?> codec) {
        try {
            if (value.length() >= 0) {
                codec.format().expectUnambiguousNumbers(value.bytes(), value.at(), value.length());
            }
        } catch (SerializationException e) {
            throw new UnreadableRecord(codec, value.length(), e);
        }
    }

    /** Deserializes a record. Serdes receive its headers, and their changes of them are kept. */
    Row deserialize(Row row, RecordFormat format) {
        Headers headers = format.usesHeaders() ? new RecordHeaders(row.headers()) : null;
        Field old = row.oldValue();
        Field key = deserialize(row.key(), format.key(), headers);
        // In a change, null means that the value is absent, so the serde is not asked.
        boolean isValueRead = format.hasValues() && (old == null || !row.value().isNull());
        Field value = isValueRead ? deserialize(row.value(), format.value(), headers) : row.value();
        if (old != null && !old.isNull()) {
            // A deserializer may have removed the headers that it has read.
            old = deserialize(old, format.value(), new RecordHeaders(row.headers()));
        }
        return headers == null
                ? row
                : new Row(
                        key,
                        value,
                        old,
                        row.timestampMs(),
                        isSender ? row.headers() : List.of(headers.toArray()),
                        row.origin(),
                        false);
    }

    private static Field deserialize(Field field, Codec<?> codec, @Nullable Headers headers) {
        codec.setHeaders(headers);
        try {
            if (field.isNull()) {
                return Field.of(codec.deserializeNull());
            }
            field.get();
            return field;
        } catch (Exception e) {
            throw e instanceof UnreadableRecord unreadable ? unreadable : new UnreadableRecord(codec, 0, e);
        } finally {
            codec.setHeaders(null);
        }
    }
}
