package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.StoredRow;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Says where and with which record a dead letter enters its application again.
 *
 * <pre>
 *   version:1  source  partition:4  tasks:4  layout:4  step:4  time:8  headers  key  value  origin
 *   key, value    codec bytes
 * </pre>
 *
 * @param source a topic that the task reads, with its name in the topology
 * @param tasks the number of partitions over which a repartitioning has spread the keys, or 0
 * @param layout the {@link LetterPath#layout}, or {@link #ANY_LAYOUT}
 * @param step the index of the node that has failed
 * @param origin has been written by {@link Origin#writePosition}
 */
// Entries are never compared.
@SuppressWarnings("ArrayRecordComponent")
record LetterEntry(
        String source,
        int partition,
        int tasks,
        int layout,
        int step,
        long timestampMs,
        List<Header> headers,
        Part key,
        Part value,
        byte[] origin) {
    /** Marks a record that has had no effect in its task, so that it may pass other steps than the first time. */
    static final int ANY_LAYOUT = 0;

    private static final byte VERSION = 1;

    /**
     * Holds the key or the value.
     *
     * @param codec the name of the codec that has written it for the failed step, or null for the bytes that the source has read
     */
    record Part(@Nullable String codec, byte @Nullable [] bytes) {
        void write(ByteSink into) {
            StoredRow.writeText(codec, into);
            StoredRow.writeSized(bytes, into);
        }

        static Part read(ByteBuffer from) {
            return new Part(StoredRow.readText(from), StoredRow.readSized(from));
        }
    }

    boolean entersAtSource() {
        return key.codec() == null;
    }

    LetterEntry withValue(byte @Nullable [] bytes) {
        return new LetterEntry(
                source,
                partition,
                tasks,
                layout,
                step,
                timestampMs,
                headers,
                key,
                new Part(value.codec(), bytes),
                origin);
    }

    byte[] encode() {
        var into = new ByteSink(256);
        into.writeByte(VERSION);
        StoredRow.writeText(source, into);
        IntStream.of(partition, tasks, layout, step).forEach(into::writeInt);
        into.writeLong(timestampMs);
        StoredRow.writeHeaders(headers, into);
        key.write(into);
        value.write(into);
        StoredRow.writeSized(origin, into);
        return Arrays.copyOf(into.array(), into.size());
    }

    /** Returns null if the bytes are not an entry of this version. Anyone who can write dead letters chooses them. */
    static @Nullable LetterEntry decode(byte[] bytes) {
        try {
            ByteBuffer from = ByteBuffer.wrap(bytes);
            return from.get() == VERSION ? read(from) : null;
        } catch (RuntimeException e) {
            return null;
        }
    }

    private static LetterEntry read(ByteBuffer from) {
        var entry = new LetterEntry(
                Objects.requireNonNull(StoredRow.readText(from)),
                from.getInt(),
                from.getInt(),
                from.getInt(),
                from.getInt(),
                from.getLong(),
                StoredRow.readHeaders(from),
                Part.read(from),
                Part.read(from),
                Objects.requireNonNull(StoredRow.readSized(from)));
        // A damaged position must not fail the task that takes the letter.
        var _ = Origin.unknown().readPosition(ByteBuffer.wrap(entry.origin));
        return entry;
    }
}
