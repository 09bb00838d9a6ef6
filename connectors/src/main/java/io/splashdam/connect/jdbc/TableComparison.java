package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.SourceOutput;
import io.splashdam.connect.SourceRecord;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * Compares one reading of a table with the previous one (ADR 158). Each row is a source partition, whose offset is a digest of
 * the row. Owned by the thread of the connector's task.
 *
 * <pre>
 *   =KEY       a row that the topic has
 *   !DIGEST    a row that has been rejected, and is not reported again
 * </pre>
 */
final class TableComparison {
    private static final String ROW = "=";
    private static final String REJECTED = "!";
    private static final int DIGEST_BYTES = 12;

    /** The approximate size of an offset, without its key. */
    private static final int OFFSET_BYTES = 100;

    private final MessageDigest sha256;

    /** The rows of the previous reading that this reading has not found so far. */
    private Map<String, String> unseen;

    private Map<String, String> seen = new HashMap<>();

    TableComparison(Map<String, String> committed) throws IOException {
        for (Map.Entry<String, String> offset : committed.entrySet()) {
            if (!isOwn(offset.getKey())) {
                throw JdbcPosition.ofAnotherMode(offset.getValue());
            }
        }
        this.unseen = new HashMap<>(committed);
        try {
            this.sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256, but this one does not", e);
        }
    }

    static boolean isOwn(String sourcePartition) {
        return sourcePartition.startsWith(ROW) || sourcePartition.startsWith(REJECTED);
    }

    /** Returns the number of different rows of this reading so far. */
    int count() {
        return seen.size();
    }

    /** Passes on a row if it is new or has changed. Returns the number of bytes that the output has received. */
    long onRow(String key, byte[] row, String place, SourceOutput output) {
        if (seen.containsKey(ROW + key)) {
            return onBadRow(row, place, "another row has the same key; set key to columns that identify a row", output);
        }
        if (!isChanged(ROW + key, digest(row), output)) {
            return 0;
        }
        output.offer(ROW + key, SourceRecord.of(key.getBytes(UTF_8), row), () -> place);
        return 2L * key.length() + row.length + OFFSET_BYTES;
    }

    /** Keeps the last value of a key whose row cannot be read now. */
    void keep(String key) {
        String digest = unseen.remove(ROW + key);
        if (digest != null) {
            seen.put(ROW + key, digest);
        }
    }

    /** Reports a row, unless the previous reading has reported it. Returns the bytes like {@link #onRow}. */
    long onBadRow(byte[] row, String place, String reason, SourceOutput output) {
        String partition = REJECTED + digest(row);
        if (seen.containsKey(partition) || !isChanged(partition, REJECTED, output)) {
            return 0;
        }
        output.reject(partition, place, row, reason);
        return row.length + OFFSET_BYTES;
    }

    private boolean isChanged(String partition, String offset, SourceOutput output) {
        seen.put(partition, offset);
        boolean isChanged = !offset.equals(unseen.remove(partition));
        if (isChanged) {
            output.setOffset(partition, offset);
        }
        return isChanged;
    }

    /** Writes tombstones for the rows that are gone. Returns true if all are written, so that the next reading can begin. */
    boolean finish(SourceOutput output, long maxBytes) {
        Iterator<String> gone = unseen.keySet().iterator();
        for (long bytes = 0; gone.hasNext() && bytes < maxBytes; gone.remove()) {
            String partition = gone.next();
            if (partition.startsWith(ROW)) {
                output.add(
                        partition,
                        SourceRecord.of(partition.substring(ROW.length()).getBytes(UTF_8), null));
            }
            output.setOffset(partition, null);
            bytes += 2L * partition.length() + OFFSET_BYTES;
        }
        if (!unseen.isEmpty()) {
            return false;
        }
        unseen = seen;
        seen = new HashMap<>();
        return true;
    }

    private String digest(byte[] row) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(sha256.digest(row), DIGEST_BYTES));
    }
}
