package io.splashdam.kraft.storage;

import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;

/** Reads the batches of a segment or snapshot of the metadata, as long as their checksums match. Not thread-safe. */
final class BatchFile implements AutoCloseable {
    private static final int HEADER_BYTES = 61;
    private static final int MAX_BATCH_BYTES = 2 * KafkaRaftClient.MAX_BATCH_SIZE_BYTES;

    private final FileChannel channel;
    private final long size;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowPosition;
    private long position;

    BatchFile(Path file) throws IOException {
        channel = FileChannel.open(file);
        size = channel.size();
    }

    /** Returns the segments of a directory by their base offsets. */
    static NavigableMap<Long, Path> segments(Path directory) throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        for (Path file : list(directory)) {
            segments.put(LogFiles.offsetOf(file.getFileName().toString(), LogFiles.LOG), file);
        }
        return segments.tailMap(0L, true);
    }

    /** Returns the completed snapshots of a directory, the oldest first. */
    static NavigableMap<OffsetAndEpoch, Path> snapshots(Path directory) throws IOException {
        NavigableMap<OffsetAndEpoch, Path> snapshots = new TreeMap<>();
        for (Path file : list(directory)) {
            if (file.toString().endsWith(Snapshots.SUFFIX)) {
                Snapshots.parse(file).ifPresent(snapshot -> snapshots.put(snapshot.snapshotId(), file));
            }
        }
        return snapshots;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Returns whether a snapshot has all its batches, up to the footer. */
    static boolean isSoundSnapshot(Path snapshot, OffsetAndEpoch id) throws IOException {
        try (var file = new BatchFile(snapshot)) {
            long offset = 0;
            for (RecordBatch batch = file.next(); batch != null; batch = file.next()) {
                if (batch.baseOffset() != offset || batch.partitionLeaderEpoch() != id.epoch()) {
                    return false;
                }
                if (file.isAtEnd()) {
                    return beginsWith(batch, ControlRecordType.SNAPSHOT_FOOTER);
                }
                offset = batch.nextOffset();
            }
            return false;
        }
    }

    static boolean beginsWith(RecordBatch batch, ControlRecordType type) {
        return batch.isControlBatch()
                && ControlRecordType.parse(batch.iterator().next().key()) == type;
    }

    /** Returns the batch at a position of a buffer, or null if it is incomplete or its checksum does not match. */
    static @Nullable RecordBatch batchAt(ByteBuffer bytes, int at) {
        int batchBytes = bytes.limit() - at < HEADER_BYTES ? 0 : sizeAt(bytes, at);
        if (batchBytes < HEADER_BYTES
                || batchBytes > bytes.limit() - at
                || bytes.get(at + Records.MAGIC_OFFSET) != RecordBatch.MAGIC_VALUE_V2) {
            return null;
        }
        RecordBatch batch =
                MemoryRecords.readableRecords(bytes.slice(at, batchBytes)).firstBatch();
        return batch.isValid() ? batch : null;
    }

    private static int sizeAt(ByteBuffer bytes, int at) {
        return Records.LOG_OVERHEAD + bytes.getInt(at + Records.SIZE_OFFSET);
    }

    /** Returns the next batch, or null at the end of the file and at bytes that are not a valid batch. */
    @Nullable
    RecordBatch next() {
        RecordBatch batch = peek();
        if (batch != null) {
            position += batch.sizeInBytes();
        }
        return batch;
    }

    /** Moves to the valid batch with a base offset, also across damaged bytes, or else to the end. */
    void skipTo(long offset) {
        for (; !isAtEnd(); position++) {
            if (load(HEADER_BYTES) && window.getLong(at()) == offset && peek() != null) {
                return;
            }
        }
    }

    private @Nullable RecordBatch peek() {
        return load(HEADER_BYTES) && load(sizeAt(window, at())) ? batchAt(window, at()) : null;
    }

    /** Returns whether so many bytes from the position on could be read into the window. */
    private boolean load(int bytes) {
        if (bytes > Math.min(MAX_BATCH_BYTES, size - position)) {
            return false;
        }
        if (bytes > window.limit() - at()) {
            window = ByteBuffer.allocate((int) Math.min(Math.max(bytes, 64 << 10), size - position));
            windowPosition = position;
            try {
                Utils.readFully(channel, window, position);
            } catch (IOException unreadableSector) {
                // The bytes that are missing in the window count as damaged.
            }
            window.flip();
        }
        return bytes <= window.limit() - at();
    }

    private int at() {
        return (int) (position - windowPosition);
    }

    long position() {
        return position;
    }

    boolean isAtEnd() {
        return position == size;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
