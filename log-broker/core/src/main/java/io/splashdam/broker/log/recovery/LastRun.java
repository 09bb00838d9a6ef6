package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.SkipRequest;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.JournalEntry;
import io.splashdam.broker.log.journal.JournalScan;
import io.splashdam.broker.log.journal.WrittenEnds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the checkpoint and the journal that the previous process has left. It changes no log, so a node of a cluster
 * can ask for its {@link #doubt} before it registers.
 */
public final class LastRun {
    final CheckpointFile checkpoint;

    /** The reason why the checkpoint is empty although there are logs, or null. */
    final @Nullable CorruptLogException checkpointDamage;

    /** Null if there is nothing to replay. */
    final @Nullable JournalScan journal;

    /** Whether the page cache has survived, so that only damage explains the loss of unforced batches. */
    boolean isCacheIntact;

    private final Disk disk;
    private final Map<CheckpointEntry.Key, CheckpointEntry> checkpointed = new HashMap<>();
    private final @Nullable String doubt;
    private final Map<CheckpointEntry.Key, List<WrittenEnds.End>> writtenEnds;

    /**
     * Reads the checkpoint and scans the journal.
     *
     * @throws CorruptLogException if the checkpoint of a single node is damaged
     */
    public LastRun(Disk disk, LogDirectoryConfig config, long journalId) throws IOException {
        this.disk = disk;
        CheckpointFile read = new CheckpointFile(false, 0, 0, List.of());
        CorruptLogException damage = null;
        try {
            read = CheckpointFile.read(disk);
        } catch (CorruptLogException e) {
            if (!config.isReplicated() && !disk.exists(SkipRequest.FILE)) {
                throw e;
            }
            damage = new CorruptLogException(CheckpointFile.PATH, 0, "the file is missing or has a wrong checksum");
        }
        checkpoint = read;
        checkpointDamage = damage;
        checkpoint.entries().forEach(each -> checkpointed.put(each.key(), each));
        // New and restored directories have generation 0, and no journal.
        if (checkpoint.isClean() || checkpoint.generation() == 0 || !disk.isDurable()) {
            journal = null;
            writtenEnds = Map.of();
            doubt = damage == null ? null : damage.getMessage();
        } else {
            var origin = new JournalEntry.Origin(journalId, checkpoint.generation());
            journal = JournalScan.read(disk, origin, checkpoint.covered());
            writtenEnds = WrittenEnds.read(disk, checkpoint.generation());
            String lostEnd = journal.findLostEnd(config);
            doubt = lostEnd == null ? findIncompleteLastEntry(journal) : lostEnd;
        }
    }

    /**
     * Returns why the last acknowledged records may be lost, or null. A write that a crash has torn was never
     * acknowledged, but damage to the last complete one looks the same.
     */
    public @Nullable String doubt() {
        return doubt;
    }

    /** Notes that the node has told its cluster that it still has all batches that it has written. */
    public void expectUnforcedBatches() {
        isCacheIntact = true;
    }

    List<WrittenEnds.End> writtenEndsOf(CheckpointEntry.Key key) {
        return writtenEnds.getOrDefault(key, List.of());
    }

    @Nullable
    CheckpointEntry checkpointOf(CheckpointEntry.Key key) {
        return checkpointed.get(key);
    }

    private @Nullable String findIncompleteLastEntry(JournalScan scan) throws IOException {
        List<JournalScan.ScannedEntry> entries = scan.entries();
        if (entries.isEmpty() || scan.isForced(entries.getLast().sequence())) {
            return null;
        }
        JournalEntry last = scan.load(entries.getLast());
        for (JournalEntry.Part part : last.parts()) {
            CheckpointEntry known = checkpointOf(part.key());
            boolean isCovered = known != null && known.sequence() >= last.sequence();
            String directory = isCovered || last.intactBytesOf(part) != null ? null : directoryOf(part);
            if (directory != null && !isInSegment(directory, part)) {
                return "the offsets " + part.baseOffset() + " to " + (part.nextOffset() - 1) + " of " + directory
                        + ", which are the last in the journal, are torn or damaged";
            }
        }
        return null;
    }

    /** The names of the topics are not known yet. */
    private String directoryOf(JournalEntry.Part part) throws IOException {
        for (String name : disk.list(LogFiles.LOGS)) {
            String directory = LogFiles.LOGS + '/' + name;
            if (name.endsWith("-" + part.partition())
                    && part.topicId().equals(PartitionMetadata.read(disk, directory))) {
                return directory;
            }
        }
        return "topic id " + PartitionMetadata.encode(part.topicId());
    }

    private boolean isInSegment(String directory, JournalEntry.Part part) throws IOException {
        String path = directory + '/' + LogFiles.name(part.segmentBase()) + LogFiles.LOG;
        if (!disk.exists(path)) {
            return false;
        }
        try (DiskFile file = disk.openBriefly(path)) {
            ByteBuffer bytes = ByteBuffer.allocate(part.bytes());
            file.readFully(part.position(), bytes);
            return part.matches(bytes.flip());
        }
    }
}
