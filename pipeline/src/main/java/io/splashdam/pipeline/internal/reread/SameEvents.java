package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.streams.engine.log.LogClient;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the events that a topic and a new reading have in common, by their ids. The ids count only if each record has one, and none
 * occurs twice on one side. All records are added before the first question. Used by one thread.
 */
final class SameEvents implements AutoCloseable {

    /** The columns have the partition of the stored and of the present record, plus 1. */
    private static final int STORED = 0;

    private static final int PRESENT = 1;

    private final Function<SourceRecord, byte @Nullable []> ids;
    private final int partitionCount;
    private final Digester digester = new Digester();
    private final DigestTable events = new DigestTable(2);
    private final long[] counts = new long[2];
    private long common;
    private long moved;
    private boolean hasIds = true;

    SameEvents(Function<SourceRecord, byte @Nullable []> ids, int partitionCount) {
        this.ids = ids;
        this.partitionCount = partitionCount;
    }

    void addStored(SourceRecord record) {
        add(record, STORED, PRESENT);
    }

    void addPresent(SourceRecord record) {
        add(record, PRESENT, STORED);
    }

    private void add(SourceRecord record, int side, int otherSide) {
        if (record.value() == null) {
            return;
        }
        Digest id = idOf(record);
        long slot = id == null ? DigestTable.MISSING : events.add(id);
        if (slot == DigestTable.MISSING || events.get(slot, side) != 0) {
            hasIds = false;
            return;
        }
        events.set(slot, side, partitionOf(record) + 1L);
        counts[side]++;
        if (events.get(slot, otherSide) != 0) {
            common++;
            moved += keepsPartition(slot) ? 0 : 1;
        }
    }

    private @Nullable Digest idOf(SourceRecord record) {
        byte[] id = hasIds ? ids.apply(record) : null;
        return id == null ? null : digester.add(id).finish();
    }

    /** A record without a key may be in any partition. */
    private int partitionOf(SourceRecord record) {
        byte[] key = record.key();
        return key == null ? partitionCount : LogClient.partitionOf(key, partitionCount);
    }

    private boolean keepsPartition(long slot) {
        return events.get(slot, STORED) == events.get(slot, PRESENT);
    }

    /** Returns true if the new reading has the id of a record. */
    boolean isPresent(SourceRecord record) {
        long slot = idOf(record) instanceof Digest id ? events.find(id) : DigestTable.MISSING;
        return slot != DigestTable.MISSING && events.get(slot, PRESENT) != 0;
    }

    boolean hasIds() {
        return hasIds;
    }

    /** Returns the number of events that cannot keep their place, because their corrected key belongs to another partition. */
    long moved() {
        return moved;
    }

    /** Returns the number of ids that are gone, or that of the new ids if it is smaller. */
    long exchanged() {
        return Math.min(counts[STORED], counts[PRESENT]) - common;
    }

    /** Returns a hash that the stored and the present record of an event share. */
    long hash(SourceRecord record, SameRecords content) {
        Digest id = idOf(record);
        long slot = id == null ? DigestTable.MISSING : events.find(id);
        return id != null && slot != DigestTable.MISSING && keepsPartition(slot) ? id.high() : content.hash(record);
    }

    @Override
    public void close() {
        events.close();
    }
}
