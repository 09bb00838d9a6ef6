package io.splashdam.broker.backup.remote;

import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.backup.remote.BackupRequest.Step;
import io.splashdam.broker.backup.remote.Brokers.RetriableException;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.Digests;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Upload;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the files of a cut, and reuses those of an interrupted or an earlier backup if their content is right. A file may be
 * shared with other backups, so it is replaced but never changed.
 */
final class Download {
    private final Cut cut;
    private final Location folder;
    private final List<Location> candidates;
    private final LongConsumer progress;
    private final Map<String, BackupFile> files = new TreeMap<>();
    private long doneBytes;
    private long reusedBytes;

    /** The digest of the current segment, as far as it has been scanned. */
    private int digest;

    Download(Cut cut, Location folder, @Nullable Location base, LongConsumer progress) {
        this.cut = cut;
        this.folder = folder;
        this.candidates = base == null ? List.of(folder) : List.of(folder, base);
        this.progress = progress;
    }

    /** Returns the files in the order in which a restore joins them. */
    Collection<BackupFile> files() {
        return files.values();
    }

    long reusedBytes() {
        return reusedBytes;
    }

    /** Adds a file, unless another broker has provided it. */
    void add(int broker, BackupFile file) throws IOException {
        if (!files.containsKey(file.path())) {

            if (file.bytes() > 0
                    && file.path().startsWith(LogFiles.LOGS)
                    && file.path().endsWith(LogFiles.LOG)) {
                addSegment(broker, file);
            } else {
                files.put(file.path(), new BackupFile(file.path(), file.bytes(), addWhole(broker, file)));
            }
        }
        advance(file.bytes());
        doneBytes += file.bytes();
    }

    /** Returns the checksum. */
    private int addWhole(int broker, BackupFile file) throws IOException {
        for (Location candidate : candidates) {
            Location old = candidate.resolve(file.path());
            if (sizeOf(old) == file.bytes()) {
                int crc = DurableFiles.crc(old, bytes -> {});
                if (crc
                        == ByteBuffer.wrap(cut.call(broker, Step.CHECKSUM, file.path(), 0))
                                .getInt()) {
                    share(candidate, file.path());
                    reusedBytes += file.bytes();
                    return crc;
                }
            }
        }
        return fetch(broker, file, 0);
    }

    private void addSegment(int broker, BackupFile segment) throws IOException {
        for (Location candidate : candidates) {
            if (candidate.resolve(segment.path()).isFile() && trySegment(broker, segment, candidate)) {
                return;
            }
        }
        if (!trySegment(broker, segment, null)) {
            throw new RetriableException(
                    "broker " + broker + ": " + segment.path() + " is damaged or has been truncated");
        }
    }

    /** Takes the intact pieces of a candidate, and fetches the rest. Returns whether the result is the broker's segment. */
    private boolean trySegment(int broker, BackupFile segment, @Nullable Location candidate) throws IOException {
        List<BackupFile> pieces = new ArrayList<>();
        digest = Digests.NONE;
        long position = 0;
        BackupFile piece;
        while (candidate != null && (piece = scan(candidate, segment, position)) != null) {
            share(candidate, piece.path());
            pieces.add(piece);
            position += piece.bytes();
        }
        if (position < segment.bytes()) {
            fetch(broker, segment, position);
            pieces.add(scan(folder, segment, position));
        }
        if (pieces.contains(null) || digest != segment.crc()) {
            return false;
        }
        pieces.forEach(each -> files.put(each.path(), each));
        reusedBytes += position;
        return true;
    }

    /** Adds the piece at a position to the digest. Returns null if it is missing, too long or damaged. */
    private @Nullable BackupFile scan(Location directory, BackupFile segment, long position) throws IOException {
        String name = BackupFile.piece(segment.path(), position);
        Location path = directory.resolve(name);
        long size = sizeOf(path);
        if (size <= 0 || position + size > segment.bytes()) {
            return null;
        }
        int sum = digest;
        var crc = new CRC32C();
        var header = new BatchView().wrap(ByteBuffer.allocate(BatchView.HEADER_BYTES), 0);
        byte[] buffer = new byte[1 << 16];
        try (var in = new DataInputStream(
                new CheckedInputStream(new BufferedInputStream(path.newInputStream(), buffer.length), crc))) {
            for (long at = 0; at < size; at += header.sizeBytes()) {
                if (!readBatch(in, header, buffer)) {
                    return null;
                }
                sum = Digests.add(sum, header);
                advance(position + at);
            }
        } catch (EOFException e) {
            return null;
        }
        digest = sum;
        return new BackupFile(name, size, (int) crc.getValue());
    }

    /** Returns whether the checksum matches. The batch is not held in memory, because a wrong length can be huge. */
    private static boolean readBatch(DataInputStream in, BatchView header, byte[] buffer) throws IOException {
        in.readFully(header.buffer().array());
        var crc = new CRC32C();
        crc.update(header.buffer().array(), BatchView.ATTRIBUTES, BatchView.HEADER_BYTES - BatchView.ATTRIBUTES);
        for (int left = header.sizeBytes() - BatchView.HEADER_BYTES; left > 0; left -= buffer.length) {
            in.readFully(buffer, 0, Math.min(left, buffer.length));
            crc.update(buffer, 0, Math.min(left, buffer.length));
        }
        return header.sizeBytes() >= BatchView.HEADER_BYTES && (int) crc.getValue() == header.crc();
    }

    /** Copies a file from a position on, and returns the checksum of these bytes. */
    int fetch(int broker, BackupFile file, long from) throws IOException {

        var crc = new CRC32C();
        try (Upload out = folder.resolve(BackupFile.piece(file.path(), from)).create()) {
            for (long position = from; position < file.bytes(); ) {
                byte[] bytes = cut.call(broker, Step.READ, file.path(), position);
                out.write(bytes);
                crc.update(bytes);
                position += bytes.length;
                advance(position);
            }
            out.publish();
        }
        return (int) crc.getValue();
    }

    private void share(Location candidate, String name) throws IOException {
        if (!candidate.equals(folder)) {
            candidate.resolve(name).copyTo(folder.resolve(name));
        }
    }

    /** Returns -1 if there is no such file. */
    private static long sizeOf(Location file) throws IOException {
        FileStamp stamp = file.stamp();
        return stamp == null ? -1 : stamp.size();
    }

    private void advance(long position) throws RetriableException {
        progress.accept(doneBytes + position);
        cut.renew();
    }
}
