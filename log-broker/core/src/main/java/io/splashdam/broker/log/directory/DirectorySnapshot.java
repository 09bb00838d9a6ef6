package io.splashdam.broker.log.directory;

import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.Checkpointer;
import io.splashdam.broker.log.journal.CleanerCheckpoint;
import io.splashdam.broker.log.journal.Journal;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Captures all logs of a directory at one point in time, as hard links to their files.
 *
 * <pre>
 *  open ─► no segment is replaced, renamed or deleted ─► take ─► … all is flushed … ─► link ─► close
 * </pre>
 *
 * Later appends change only what lies behind the sampled ends, and a backup does not copy that. The snapshot has a
 * checkpoint file of its own, which covers everything, so it needs no journal.
 *
 * <p>The metadata must not change while it is open.
 */
public final class DirectorySnapshot implements AutoCloseable {
    /** Files of a partition that a start can do without, or that never change. */
    private static final List<String> SIDE_FILES = List.of(
            LogFiles.SNAPSHOT,
            LogFiles.TXN_INDEX,
            LogFiles.INDEX,
            LogFiles.TIME_INDEX,
            LogFiles.DIGESTS,
            SegmentList.FILE,
            LeaderEpochs.FILE,
            PartitionMetadata.FILE);

    private final Disk disk;
    private final Path root;
    private final Journal journal;
    private final Checkpointer checkpointer;
    private final Collection<PartitionLog> logs;
    private final List<LogState> samples = new ArrayList<>();
    private final List<BackupFile> files = new ArrayList<>();
    private final Map<String, Integer> digests = new HashMap<>();
    private boolean isClosed;

    /**
     * One log at the moment of the snapshot. A later log start offset could exclude records that the groups in the
     * snapshot have not consumed yet.
     */
    private record LogState(PartitionLog log, Segment[] segments, long startOffset, LogEnd end) {}

    DirectorySnapshot(Disk disk, Path root, Journal journal, Checkpointer checkpointer, Collection<PartitionLog> logs) {
        this.disk = disk;
        this.root = root;
        this.journal = journal;
        this.checkpointer = checkpointer;
        this.logs = logs;
        checkpointer.keepFiles(true);
    }

    /** Samples the ends of all logs. Append thread, while nothing is staged. */
    public void take() {
        take(logs);
    }

    /** Samples only some logs, under the same conditions. */
    public void take(Collection<PartitionLog> selected) {
        for (PartitionLog each : selected) {
            samples.add(new LogState(each, each.segments().all(), each.startOffset(), each.end()));
        }
    }

    /**
     * Links the files into {@code target}. To be called when all batches before {@link #take} have been flushed.
     *
     * @return the files, with the number of bytes that belong to the snapshot
     */
    public List<BackupFile> link(Path target) throws IOException {
        // Writes the epochs and the aborted transactions that recovery expects below a checkpoint.
        checkpointer.checkpointNow();
        long sequence = journal.lastCommitted();
        List<CheckpointEntry> entries = new ArrayList<>();
        for (LogState each : samples) {
            if (each.log().coverage().checkpointOffset() < each.end().offset()) {
                throw new IOException("the disk did not take the checkpoint of " + each.log());
            }
            link(each, target);
            entries.add(CheckpointEntry.of(each.log(), sequence, each.startOffset(), each.end()));
        }
        linkOptional(LogFiles.LOGS + '/' + CleanerCheckpoint.NAME, target);
        ByteBuffer checkpoint = new CheckpointFile(false, 0, sequence, entries).encode();
        files.add(new BackupFile(CheckpointFile.PATH, checkpoint.remaining()));
        try (FileChannel file = FileChannel.open(
                target.resolve(CheckpointFile.PATH), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            file.write(checkpoint);
        }
        return files;
    }

    private void link(LogState sample, Path target) throws IOException {
        String directory = sample.log().directory();
        Files.createDirectories(target.resolve(directory));
        long endBase = sample.end().segment().baseOffset();
        for (Segment segment : sample.segments()) {
            int bytes = segment.baseOffset() == endBase ? sample.end().position() : segment.sizeBytes();
            String path = directory + '/' + LogFiles.name(segment.baseOffset()) + LogFiles.LOG;
            // A new segment has no file yet. One that compaction has emptied has a file, which recovery requires.
            if (bytes > 0 || disk.exists(path)) {
                link(path, bytes, target);
                digests.put(path, segment.baseOffset() == endBase ? sample.end().digest() : segment.digest());
            }
        }
        for (String name : disk.list(directory)) {
            if (SIDE_FILES.stream().anyMatch(name::endsWith)
                    && !isIndexBeyond(name, endBase)
                    && !isBelow(name, sample.segments()[0].baseOffset())) {
                linkOptional(directory + '/' + name, target);
            }
        }
    }

    /** The side files of a deleted segment remain for {@code file.delete.delay.ms}. */
    private static boolean isBelow(String name, long firstBase) {
        return SIDE_FILES.stream()
                .mapToLong(ending -> LogFiles.offsetOf(name, ending))
                .anyMatch(offset -> offset >= 0 && offset < firstBase);
    }

    /** The indexes of the last segment may point behind the sampled end. A start rebuilds them. */
    private static boolean isIndexBeyond(String name, long endBase) {
        return LogFiles.offsetOf(name, LogFiles.INDEX) >= endBase
                || LogFiles.offsetOf(name, LogFiles.TIME_INDEX) >= endBase
                || LogFiles.offsetOf(name, LogFiles.DIGESTS) >= endBase;
    }

    /** Links a file that may be deleted at any time, because a start can do without it. */
    private void linkOptional(String path, Path target) throws IOException {
        try {
            if (disk.exists(path)) {
                // The size is read from the link, because the original may be replaced at any time.
                files.add(new BackupFile(path, Files.size(createLink(path, target))));
            }
        } catch (NoSuchFileException e) {
            // It was deleted after the look.
        }
    }

    /** Links a file whose first {@code bytes} bytes never change. */
    public void link(String path, long bytes, Path target) throws IOException {
        createLink(path, target);
        files.add(new BackupFile(path, bytes));
    }

    private Path createLink(String path, Path target) throws IOException {
        Files.createDirectories(target.resolve(path).getParent());
        return Files.createLink(target.resolve(path), root.resolve(path));
    }

    /** Returns the digest of the sampled part of a linked segment, or 0 for any other file. */
    public int digest(String path) {
        return digests.getOrDefault(path, 0);
    }

    /** Lets retention and compaction continue. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            checkpointer.keepFiles(false);
        }
    }
}
