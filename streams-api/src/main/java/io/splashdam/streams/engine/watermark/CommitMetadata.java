package io.splashdam.streams.engine.watermark;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.errors.StreamsException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The metadata of a committed offset, in the format of Kafka Streams, so that either library can continue a task of
 * the other.
 *
 * <pre>
 *   Base64 of   version 2:1  partition time:8  [ count:4 ( length:4 store time:8 )*  order ]
 * </pre>
 *
 * @param partitionTimeMs the largest timestamp of the partition's processed records, or -1
 * @param emittedMs for each store of an aggregation that emits final results, the time up to which it has done so.
 *     Our own entries begin with {@code #}, {@code @} or {@code ~}, and Kafka Streams ignores them
 * @param order an encoded {@code MergeState}, which Kafka Streams does not read. It must not be modified
 */
public record CommitMetadata(long partitionTimeMs, Map<String, Long> emittedMs, ByteBuffer order) {
    /** Metadata without times. */
    public static final CommitMetadata NONE = new CommitMetadata(WatermarkInput.NONE, Map.of());

    /** Marks the entries that describe the position in one input, and are not times of its task. */
    public static final String OF_INPUT = "#";

    /** The version of Kafka Streams. Our own version is an entry. */
    private static final byte VERSION = 2;

    /** Creates metadata without an order. */
    public CommitMetadata(long partitionTimeMs, Map<String, Long> emittedMs) {
        this(partitionTimeMs, emittedMs, ByteBuffer.allocate(0));
    }

    /** Parses metadata, and fails if its format is newer. Any other text, such as that of a tool, contains no times. */
    public static CommitMetadata decode(String text) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
            byte version = bytes.get();
            if (version < 1 || version > VERSION) {
                return NONE;
            }
            long partitionTimeMs = bytes.getLong();
            Map<String, Long> emittedMs = new TreeMap<>();
            for (int left = bytes.hasRemaining() ? bytes.getInt() : 0; left > 0; left--) {
                int length = bytes.getInt();
                String store = new String(bytes.array(), bytes.position(), length, StandardCharsets.UTF_8);
                emittedMs.put(store, bytes.position(bytes.position() + length).getLong());
            }
            String format = Objects.toString(emittedMs.remove(FormatVersion.KEY), null);
            FormatVersion.APPLICATION.check("The metadata of a committed offset", format, StreamsException::new);
            return new CommitMetadata(partitionTimeMs, emittedMs, bytes.slice());
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
            return NONE;
        }
    }

    /** Returns a copy with a further entry. */
    public CommitMetadata with(String name, long value) {
        Map<String, Long> entries = new TreeMap<>(emittedMs);
        entries.put(name, value);
        return withEntries(entries);
    }

    /** Returns a copy with other entries. */
    public CommitMetadata withEntries(Map<String, Long> entries) {
        return new CommitMetadata(partitionTimeMs, entries, order);
    }

    public CommitMetadata withOrder(ByteBuffer encoded) {
        return new CommitMetadata(partitionTimeMs, emittedMs, encoded);
    }

    /** Returns a copy without the order, and without the entries that begin with {@link #OF_INPUT}. */
    public CommitMetadata ofTask() {
        Map<String, Long> entries = new TreeMap<>(emittedMs);
        entries.keySet().removeIf(name -> name.startsWith(OF_INPUT));
        return new CommitMetadata(partitionTimeMs, entries);
    }

    public String encode() {
        ByteSink bytes = new ByteSink(16);
        bytes.writeByte(VERSION);
        bytes.writeLong(partitionTimeMs);
        if (!emittedMs.isEmpty() || order.hasRemaining()) {
            bytes.writeInt(emittedMs.size());
        }
        emittedMs.forEach((store, timeMs) -> {
            byte[] name = store.getBytes(StandardCharsets.UTF_8);
            bytes.writeInt(name.length);
            bytes.write(name, 0, name.length);
            bytes.writeLong(timeMs);
        });
        bytes.write(order.array(), order.arrayOffset() + order.position(), order.remaining());
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), bytes.size()));
    }
}
