package io.splashdam.connect.internal.table;

import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.source.LineHeader;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Tells the records of a source from those of other writers of its topic (docs/internals/design/files.md). The id is
 * random, is one of the source offsets, and begins the {@linkplain LineHeader#markOf mark} of each record. Owned by one
 * thread.
 */
public final class WriterId {
    /** The source partition whose offset is the id. */
    public static final String KEY = "#writer";

    /** Each record has the id, so it is short. These characters have 36 bits. */
    private static final int LENGTH = 6;

    private final String id;
    private final Header header;
    private boolean isStored;
    private boolean hasMarkedRow;

    /** Takes the id from the offsets, or chooses one if they have none. */
    public WriterId(Map<String, String> committed) {
        String stored = committed.get(KEY);
        this.id = stored != null ? stored : choose();
        this.header = LineHeader.ofMark(id);
        this.isStored = stored != null;
    }

    private static String choose() {
        byte[] bytes = new byte[LENGTH];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes).substring(0, LENGTH);
    }

    public String id() {
        return id;
    }

    /** Returns the offsets with which a source starts from its beginning, and keeps its id. */
    public Map<String, String> offsets() {
        return isStored ? Map.of(KEY, id) : Map.of();
    }

    /** Passes the id to the next commit, unless it has been stored. */
    public void store(SourceOutput output) {
        if (!isStored) {
            output.setOffset(KEY, id);
            isStored = true;
        }
    }

    public boolean hasWritten(SourceRecord record) {
        return restOfMark(record) != null;
    }

    /** Returns what follows the id in the mark of a record, or null if the record is from another writer. */
    public @Nullable String restOfMark(SourceRecord record) {
        String mark = LineHeader.markOf(record.headers());
        return mark != null && mark.startsWith(id) ? mark.substring(id.length()) : null;
    }

    /**
     * Returns an output that marks records which have no {@link LineHeader} yet, and stores the id with the first of them. Readers compare
     * the columns of the first row since the source was opened with their classes.
     */
    public SourceOutput marking(SourceOutput target) {
        return new Marking(target);
    }

    private final class Marking implements SourceOutput {
        private final SourceOutput target;

        Marking(SourceOutput target) {
            this.target = target;
        }

        @Override
        public void beginSnapshot() {
            target.beginSnapshot();
        }

        @Override
        public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
            store(target);
            boolean isFirstRow = !hasMarkedRow && record.value() != null;
            boolean isAccepted = target.offer(
                    sourcePartition, record.with(isFirstRow ? LineHeader.asFirstRow(header) : header), place);
            hasMarkedRow |= isFirstRow && isAccepted;
            return isAccepted;
        }

        @Override
        public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
            target.reject(sourcePartition, place, bytes, reason);
        }

        @Override
        public void setOffset(String sourcePartition, @Nullable String offset) {
            target.setOffset(sourcePartition, offset);
        }
    }
}
