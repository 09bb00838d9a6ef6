package io.splashdam.kraft.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * Reads the metadata records in the files of a node without a Raft client, up to the first batch whose checksum does
 * not match. Used once, by one thread.
 */
public final class StoredRecords {
    private final Path directory;
    private final Consumer<ApiMessage> consumer;
    private OffsetAndEpoch end = VoterState.EMPTY;
    private long lastTimestampMs = -1;

    /** Creates a reader that passes the records of a log's directory to the consumer. */
    public StoredRecords(Path directory, Consumer<ApiMessage> consumer) {
        this.directory = directory;
        this.consumer = consumer;
    }

    /** Reads the latest sound snapshot, and the segments after it. */
    public void readAll() throws IOException {
        for (var snapshot : BatchFile.snapshots(directory).descendingMap().entrySet()) {
            if (BatchFile.isSoundSnapshot(snapshot.getValue(), snapshot.getKey())) {
                try (var file = new BatchFile(snapshot.getValue())) {
                    for (RecordBatch batch = file.next(); batch != null; batch = file.next()) {
                        decode(batch);
                    }
                }
                end = snapshot.getKey();
                break;
            }
        }
        readSegments(end, Long.MAX_VALUE);
    }

    /** Reads the records that the segments still have, up to and including an offset. */
    public void readSegments(long lastOffset) throws IOException {
        NavigableMap<Long, Path> segments = BatchFile.segments(directory);
        if (!segments.isEmpty()) {
            readSegments(new OffsetAndEpoch(segments.firstKey(), 0), lastOffset);
        }
    }

    /** Counts the offsets itself, so that a damaged base offset loses nothing. */
    private void readSegments(OffsetAndEpoch from, long lastOffset) throws IOException {
        end = from;
        NavigableMap<Long, Path> segments = BatchFile.segments(directory);
        for (var segment = segments.floorEntry(from.offset()); segment != null; ) {
            try (var file = new BatchFile(segment.getValue())) {
                if (segment.getKey() < from.offset()) {
                    file.skipTo(from.offset());
                }
                for (RecordBatch batch = file.next(); batch != null; batch = file.next()) {
                    // A follower that has fetched a snapshot may still have records of an epoch that it replaces.
                    if (end.offset() > lastOffset || batch.partitionLeaderEpoch() < from.epoch()) {
                        return;
                    }
                    decode(batch);
                    long count = batch.nextOffset() - batch.baseOffset();
                    end = new OffsetAndEpoch(end.offset() + count, batch.partitionLeaderEpoch());
                }
            }
            segment = segments.higherEntry(segment.getKey());
            if (segment != null && segment.getKey() != end.offset()) {
                return;
            }
        }
    }

    private void decode(RecordBatch batch) {
        lastTimestampMs = batch.maxTimestamp();
        if (!batch.isControlBatch()) {
            batch.forEach(record -> consumer.accept(MetadataRecordSerde.INSTANCE
                    .read(new ByteBufferAccessor(record.value()), record.valueSize())
                    .message()));
        }
    }

    /** Returns the end of what has been read. */
    public OffsetAndEpoch end() {
        return end;
    }

    /** Returns the time at which the last batch was written, or -1. */
    public long lastTimestampMs() {
        return lastTimestampMs;
    }
}
