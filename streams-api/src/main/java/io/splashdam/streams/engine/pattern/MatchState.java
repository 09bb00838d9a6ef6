package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.StoredRow;
import io.splashdam.streams.engine.topology.RecordHolder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * Holds the entry of a key with partial matches, which the console and queries can show. The events of a key have consecutive numbers.
 *
 * <pre>
 *   first block:8  first:8  first recent:8  incomplete up to:8  partial matches:4  length:4  awaited step  event*
 * </pre>
 *
 * @param firstBlock the number of the first event of the oldest block, or {@code firstRecent} if there is no block
 * @param first the number of the first event that is needed
 * @param firstRecent the number of the first of the {@code recent} events
 * @param partialMatches only for people, like {@code awaitedStep}
 */
public record MatchState(
        long firstBlock,
        long first,
        long firstRecent,
        long incompleteUpTo,
        int partialMatches,
        String awaitedStep,
        List<KeptEvent> recent) {
    /**
     * Reads and writes the store of the states.
     *
     * @param storeOfRecords the store whose serde writes the values of the events
     * @param pattern describes the pattern for which the events were kept
     */
    public record StoreSerde(String storeOfRecords, String pattern) implements Serde<MatchState>, RecordHolder {
        @Override
        public Serializer<MatchState> serializer() {
            return (topic, state) -> {
                ByteSink into = new ByteSink(256);
                state.write(into);
                return Arrays.copyOf(into.array(), into.size());
            };
        }

        @Override
        public Deserializer<MatchState> deserializer() {
            return (topic, bytes) -> read(bytes);
        }
    }

    static MatchState read(byte[] bytes) {
        ByteBuffer from = ByteBuffer.wrap(bytes);
        return new MatchState(
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getLong(),
                from.getInt(),
                new String(Objects.requireNonNull(StoredRow.readSized(from)), StandardCharsets.UTF_8),
                KeptEvent.readAll(from));
    }

    void write(ByteSink into) {
        into.writeLong(firstBlock);
        into.writeLong(first);
        into.writeLong(firstRecent);
        into.writeLong(incompleteUpTo);
        into.writeInt(partialMatches);
        StoredRow.writeSized(awaitedStep.getBytes(StandardCharsets.UTF_8), into);
        KeptEvent.writeAll(recent, into);
    }

    /** Returns the number of needed events before the {@link #recent} ones. */
    public long earlierEvents() {
        return firstRecent - first;
    }
}
