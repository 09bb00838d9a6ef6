package io.splashdam.streams.embedded;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import io.splashdam.state.changelog.ChangelogReader;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;

/** Reads one partition of a changelog to restore a store. Owned by a stream thread. */
final class EmbeddedChangelog implements ChangelogReader {
    private static final int READ_BYTES = 1 << 20;

    private final LocalClient client;
    private final LocalReader reader;
    private long beginningOffset;
    private long endOffset;
    private final long deleteRetentionMs;
    private final boolean deletesOldRecords;
    private final BatchView view = new BatchView();
    private final RecordCursor cursor = RecordCursor.skippingDamage();

    /** @param settings those of the topic, including the defaults of the broker */
    EmbeddedChangelog(LocalClient client, String topic, int partition, Map<String, String> settings) {
        this.client = client;
        this.deleteRetentionMs = Long.parseLong(settings.getOrDefault("delete.retention.ms", "0"));
        this.deletesOldRecords = settings.getOrDefault("cleanup.policy", "").contains("delete");
        this.reader = client.reader(topic, partition, 0);
        refreshOffsets();
    }

    private void refreshOffsets() {
        beginningOffset = client.beginningOffset(reader.topic(), reader.partition());
        endOffset = client.endOffset(reader.topic(), reader.partition());
    }

    @Override
    public long beginningOffset() {
        return beginningOffset;
    }

    @Override
    public long endOffset() {
        return endOffset;
    }

    @Override
    public long deleteRetentionMs() {
        return deleteRetentionMs;
    }

    @Override
    public boolean deletesOldRecords() {
        return deletesOldRecords;
    }

    @Override
    public long read(long fromOffset, RecordReceiver sink) {
        return read(fromOffset, Long.MAX_VALUE, sink);
    }

    @Override
    public long read(long fromOffset, long toOffset, RecordReceiver sink) {
        if (reader.position() != fromOffset) {
            reader.seek(fromOffset);
        }
        ByteBuffer batches;
        try {
            batches = reader.poll(READ_BYTES, 0);
        } catch (LocalException e) {
            refreshOffsets();
            if (e.error() != ErrorCode.OFFSET_OUT_OF_RANGE || beginningOffset <= fromOffset) {
                throw e;
            }
            return DELETED;
        }
        int at = batches.position();
        while (at < batches.limit()) {
            view.wrap(batches, at);
            at += view.sizeBytes();
            if (!view.isControl()) {
                readBatch(fromOffset, toOffset, sink);
            }
        }
        return Math.min(reader.position(), toOffset);
    }

    private void readBatch(long fromOffset, long toOffset, RecordReceiver sink) {
        cursor.open(view);
        RecordView record = cursor.record();
        while (cursor.next()) {
            if (record.offset() >= fromOffset && record.offset() < toOffset) {
                byte[] bytes = record.buffer().array();
                int shift = record.buffer().arrayOffset();
                if (!record.hasKey()) {
                    sink.acceptWithoutKey(bytes, record.valuePosition() + shift, record.valueBytes());
                    continue;
                }
                if (sink.needsHeaders()) {
                    record.headers().forEach(header -> sink.acceptHeader(header.key(), header.value()));
                }
                sink.accept(
                        record.timestampMs(),
                        bytes,
                        record.keyPosition() + shift,
                        record.keyBytes(),
                        bytes,
                        record.valuePosition() + shift,
                        record.valueBytes());
            }
        }
        SkippedRecords.report(reader.topic(), reader.partition(), view, cursor);
    }

    /**
     * Returns the offset of the first record with this timestamp or a later one. The broker's search by time is only the
     * beginning, because it also finds transaction markers, which have the time of the wall clock.
     */
    OptionalLong firstRecordFrom(long timestampMs) {
        reader.seek(client.offsetForTime(reader.topic(), reader.partition(), timestampMs));
        for (long before = -1; before < reader.position() && reader.position() < endOffset; ) {
            before = reader.position();
            ByteBuffer batches = reader.poll(READ_BYTES, 0);
            for (int at = batches.position(); at < batches.limit(); at += view.sizeBytes()) {
                view.wrap(batches, at);
                if (!view.isControl() && view.maxTimestamp() >= timestampMs) {
                    return OptionalLong.of(Math.max(before, firstInBatchFrom(timestampMs)));
                }
            }
        }
        return OptionalLong.empty();
    }

    private long firstInBatchFrom(long timestampMs) {
        cursor.open(view);
        while (cursor.next()) {
            if (cursor.record().timestampMs() >= timestampMs) {
                return cursor.record().offset();
            }
        }
        return view.baseOffset();
    }

    @Override
    public void close() {
        reader.close();
    }
}
