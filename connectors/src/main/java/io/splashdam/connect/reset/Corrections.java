package io.splashdam.connect.reset;

import io.splashdam.connect.runtime.Withdrawal;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.time.PositionHeader;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives the keys of a saved output that have changed since a savepoint their saved values, or deletes them. The
 * saved records are read twice for each batch of keys. Used once.
 */
final class Corrections {
    private static final long MAX_BATCH_BYTES = 64 << 20;
    private static final int BYTES_PER_KEY = 150;

    private final Copier copier;
    private final String topic;
    private final Manifest.Part content;
    private final Map<ByteBuffer, Change> batch = new HashMap<>();
    private long batchBytes;

    /** @param saved the index of the last saved record with the key, or -1 */
    private record Change(int partition, long timestampMs, long saved) {}

    Corrections(Copier copier, String topic, Manifest.Part content) {
        this.copier = copier;
        this.topic = topic;
        this.content = content;
    }

    /** @param isSameTopic false if the topic has been created again, as by a reset */
    void write(List<Long> savedEnds, boolean isSameTopic, long savedAtMs) {
        List<Long> ends = copier.cluster().ends(topic);
        String keptMs = copier.cluster().logClient().topicSettings(topic).getOrDefault("delete.retention.ms", "0");
        // A later deletion may have left no trace.
        if (!isSameTopic || System.currentTimeMillis() - savedAtMs >= Long.parseLong(keptMs)) {
            copier.archive()
                    .read(
                            content,
                            (partition, index, row) -> add(
                                    ends.size() == savedEnds.size()
                                            ? partition
                                            : PartitionHash.partition(
                                                    row.key().bytes(),
                                                    row.key().at(),
                                                    row.key().length(),
                                                    ends.size()),
                                    index,
                                    row));
        }
        copier.read(
                topic, number -> isSameTopic && number < savedEnds.size() ? savedEnds.get(number) : 0, ends, this::add);
        flush();
    }

    private void add(int partition, long offset, Row row) {
        byte[] key = row.key().copyOfBytes();
        if (key != null && batch.put(ByteBuffer.wrap(key), new Change(partition, row.timestampMs(), -1)) == null) {
            batchBytes += BYTES_PER_KEY + key.length;
        }
        if (batchBytes > MAX_BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        copier.progress().accept("correcting " + batch.size() + " keys of " + topic);
        copier.archive()
                .read(
                        content,
                        (partition, index, row) -> batch.computeIfPresent(
                                keyOf(row), (key, old) -> new Change(old.partition, old.timestampMs, index)));
        if (copier.cluster().hasExpired(topic)) {
            // A key without a saved record may have an older row, which must not be deleted.
            batch.values().removeIf(change -> change.saved < 0);
        }
        try (Appender appender = new Appender(copier.cluster(), topic)) {
            Row deletion = Row.reusable();
            deletion.value().wrapBytes(null);
            batch.forEach((key, change) -> {
                if (change.saved < 0) {
                    deletion.key().wrapBytes(key.array());
                    appender.accept(
                            change.partition, 0, deletion.reuse(change.timestampMs, List.of(Withdrawal.HEADER), null));
                }
            });
            copier.archive().read(content, (partition, index, row) -> {
                Change change = batch.get(keyOf(row));
                if (change != null && change.saved == index) {
                    appender.accept(change.partition, 0, row.withHeaders(PositionHeader.remove(row.headers())));
                }
            });
            appender.finish();
        }
        batch.clear();
        batchBytes = 0;
    }

    private static ByteBuffer keyOf(Row row) {
        return row.key().isNull()
                ? ByteBuffer.allocate(0)
                : ByteBuffer.wrap(row.key().bytes(), row.key().at(), row.key().length());
    }
}
