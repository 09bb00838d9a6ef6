package io.splashdam.connect.internal.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares one reading of a table with the previous one (docs/internals/design/databases.md). Each row is a source
 * partition, whose offset is a digest of the row. Owned by the thread of the connector's task.
 *
 * <p>A first scan finds the rows that are gone, and a second one writes the others if any have changed. Deletions thus
 * precede the rows that replace them, as a unique constraint in a target requires.
 *
 * <p>A source whose keys are unique calls {@link #beginScan} and {@link #onRow} for both scans. If the last of several rows
 * of a key wins, the source calls {@link #beginAnnouncing} and {@link #announce}, and then {@link #writeIfAnnounced}.
 *
 * <pre>
 *   =KEY       a row that the topic has
 *   !DIGEST    a row that has been rejected, and is not reported again
 * </pre>
 */
public final class TableComparison {
    private static final String ROW = "=";
    private static final String REJECTED = "!";
    private static final int DIGEST_BYTES = 12;

    /** The approximate size of an offset, without its key. */
    private static final int OFFSET_BYTES = 100;

    private final MessageDigest sha256;

    private static final class Row {
        /** Null if the row has been announced, but the topic does not have it. */
        @Nullable
        String digest;

        /** The digest of the row that has to replace it, or null. */
        @Nullable
        String announced;

        /** The last scan that has found the row. */
        int scan;

        Row(@Nullable String digest) {
            this.digest = digest;
        }
    }

    private final Map<String, Row> rows = new HashMap<>();
    private int scan;

    /** False while a scan only looks for differences. */
    private boolean isWriting;

    private boolean hasChanges;

    private int announcedRows;

    /** Continues from those of the offsets that are {@linkplain #isOwn its own}. */
    public TableComparison(Map<String, String> committed) {
        committed.forEach((partition, offset) -> {
            if (isOwn(partition)) {
                rows.put(partition, new Row(offset));
            }
        });
        try {
            this.sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256, but this one does not", e);
        }
    }

    public static boolean isOwn(String sourcePartition) {
        return sourcePartition.startsWith(ROW) || sourcePartition.startsWith(REJECTED);
    }

    /** Returns the offsets with which the next reading writes all its rows, and still deletes those that are gone. */
    public static Map<String, String> withUnknownValues(Map<String, String> committed) {
        Map<String, String> offsets = new HashMap<>();
        committed.keySet().stream().filter(key -> key.startsWith(ROW)).forEach(key -> offsets.put(key, "unknown"));
        return offsets;
    }

    /** Applies a record that the topic has to the offsets that describe its rows. A null value deletes the row. */
    public void putOffset(String key, byte @Nullable [] value, Map<String, String> offsets) {
        offsets.compute(ROW + key, (partition, former) -> value == null ? null : digest(value));
    }

    /** Begins a scan. It writes the changes that the previous scan has noticed, or all rows if there have been none. */
    public void beginScan() {
        scan++;
        isWriting = hasChanges || rows.isEmpty();
        hasChanges = false;
    }

    /** Returns true if the topic has a row, or one has been rejected. */
    public boolean hasRows() {
        return !rows.isEmpty();
    }

    /** Returns true if the last scan has noticed new or changed rows, so that another one must follow at once. */
    public boolean hasChanges() {
        return hasChanges;
    }

    /** Passes on a row if it is new or has changed. Returns the number of bytes that the output has received. */
    public long onRow(String key, byte[] row, String place, SourceOutput output) {
        if (isSeen(ROW + key)) {
            return onBadRow(row, place, "another row has the same key; set key to columns that identify a row", output);
        }
        if (!mustWrite(ROW + key, digest(row), output)) {
            return 0;
        }
        output.offer(ROW + key, SourceRecord.of(key.getBytes(UTF_8), row), () -> place);
        return 2L * key.length() + row.length + OFFSET_BYTES;
    }

    /** Begins a scan that reports bad rows at once, and announces the other rows. */
    public void beginAnnouncing() {
        scan++;
        isWriting = true;
        announcedRows = 0;
        rows.values().forEach(row -> row.announced = null);
    }

    /** Notes the value that a key is to have, unless a later call gives it another one. */
    public void announce(String key, byte[] value) {
        Row row = rows.computeIfAbsent(ROW + key, partition -> new Row(null));
        String digest = digest(value);
        row.scan = scan;
        announcedRows -= row.announced == null ? 0 : 1;
        row.announced = digest.equals(row.digest) ? null : digest;
        announcedRows += row.announced == null ? 0 : 1;
    }

    /** Returns true if new or changed rows have been announced, and have not been written yet. */
    public boolean hasAnnouncedRows() {
        return announcedRows > 0;
    }

    /** Passes on a record if its value is the announced one, and the topic does not have it yet. */
    public void writeIfAnnounced(
            String key, byte[] value, SourceRecord record, Supplier<String> place, SourceOutput output) {
        String partition = ROW + key;
        Row row = rows.get(partition);
        if (row != null && row.announced != null && row.announced.equals(digest(value))) {
            row.digest = row.announced;
            row.announced = null;
            announcedRows--;
            output.offer(partition, record, place);
            output.setOffset(partition, row.digest);
        }
    }

    /** Keeps the last value of a key whose row cannot be read now. */
    public void keep(String key) {
        Row row = rows.get(ROW + key);
        if (row != null) {
            row.scan = scan;
        }
    }

    /** Reports a row, unless the previous reading has reported it. Returns the bytes like {@link #onRow}. */
    public long onBadRow(byte[] row, String place, String reason, SourceOutput output) {
        String partition = REJECTED + digest(row);
        if (isSeen(partition) || !mustWrite(partition, REJECTED, output)) {
            return 0;
        }
        output.reject(partition, place, row, reason);
        return row.length + OFFSET_BYTES;
    }

    private boolean isSeen(String partition) {
        Row row = rows.get(partition);
        return row != null && row.scan == scan;
    }

    private boolean mustWrite(String partition, String digest, SourceOutput output) {
        Row row = rows.get(partition);
        boolean isChanged = row == null || !digest.equals(row.digest);
        if (isChanged && isWriting) {
            row = new Row(digest);
            rows.put(partition, row);
            output.setOffset(partition, digest);
        }
        if (row != null) {
            row.scan = scan;
        }
        hasChanges |= isChanged && !isWriting;
        return isChanged && isWriting;
    }

    /** Writes tombstones for the rows that a complete scan has not found. Returns true if all are written. */
    public boolean deleteMissing(SourceOutput output, long maxBytes) {
        return removeMissing(output, maxBytes, true);
    }

    /** Deletes the offsets of the rows that a complete scan has not found, but leaves the rows in the topic. Returns true at the end. */
    public boolean forgetMissing(SourceOutput output, long maxBytes) {
        return removeMissing(output, maxBytes, false);
    }

    private boolean removeMissing(SourceOutput output, long maxBytes, boolean writesTombstones) {
        long bytes = 0;
        for (var all = rows.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, Row> row = all.next();
            String partition = row.getKey();
            if (row.getValue().scan != scan) {
                if (bytes >= maxBytes) {
                    return false;
                }
                if (writesTombstones && partition.startsWith(ROW) && row.getValue().digest != null) {
                    output.add(
                            partition,
                            SourceRecord.of(partition.substring(ROW.length()).getBytes(UTF_8), null));
                }
                output.setOffset(partition, null);
                bytes += 2L * partition.length() + OFFSET_BYTES;
                all.remove();
            }
        }
        return true;
    }

    private String digest(byte[] row) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(sha256.digest(row), DIGEST_BYTES));
    }
}
