package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.CleanerCheckpoint;
import io.splashdam.broker.log.journal.DurabilitySteps;
import io.splashdam.broker.log.journal.JournalEntry;
import io.splashdam.broker.log.journal.JournalFiles;
import io.splashdam.broker.log.journal.JournalScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restores the logs of a data directory at startup, from the checkpoint and the journal entries after it. Used once, by
 * one thread.
 *
 * <p>New journal entries are written only after recovery has ended with a checkpoint on the disk. A crash during
 * recovery is therefore harmless: the next start repeats it.
 */
public final class Recovery {
    private final LogServices services;
    private final Disk disk;
    private final DurabilitySteps durabilitySteps;
    private final JournalEntry.Origin origin;
    private final long nowMs;
    private final Predicate<UUID> isDeleted;
    private final CheckpointFile checkpoint;
    private final Map<CheckpointEntry.Key, CheckpointEntry> checkpointed = new HashMap<>();
    private final Map<CheckpointEntry.Key, LogRecovery> recoveries = new LinkedHashMap<>();
    private final List<PartitionLog> logs = new ArrayList<>();
    private long sequence;
    private int entries;
    private final List<CheckpointEntry> finished = new ArrayList<>();

    /** Reads the checkpoint in preparation for {@link #run}. */
    public Recovery(
            LogServices services,
            DurabilitySteps durabilitySteps,
            long journalId,
            long nowMs,
            Predicate<UUID> isDeleted)
            throws IOException {
        this.services = services;
        this.disk = services.disk();
        this.durabilitySteps = durabilitySteps;
        this.nowMs = nowMs;
        this.isDeleted = isDeleted;
        this.checkpoint = CheckpointFile.read(disk);
        this.origin = new JournalEntry.Origin(journalId, checkpoint.generation());
        this.sequence = checkpoint.covered();
        for (CheckpointEntry entry : checkpoint.entries()) {
            checkpointed.put(entry.key(), entry);
        }
    }

    /** Opens the expected logs, and replays the journal if the last shutdown was not clean. */
    public RecoveryReport run(Map<TopicIdPartition, LogConfig> expected) throws IOException {
        for (Map.Entry<TopicIdPartition, LogConfig> each : expected.entrySet()) {
            open(each.getKey(), each.getValue());
        }
        if (!checkpoint.isClean()) {
            replay();
        }
        long rewrittenBytes = 0;
        long cutBytes = 0;
        for (LogRecovery recovery : recoveries.values()) {
            PartitionLog log = recovery.finish();
            logs.add(log);
            rewrittenBytes += recovery.rewrittenBytes();
            cutBytes += recovery.truncatedBytes();
            finished.add(CheckpointEntry.of(log, sequence, log.end()));
            log.coverage().covered(sequence, log.endOffset(), nowMs);
        }
        if (!recoveries.isEmpty()) {
            disk.forceDirectory(LogFiles.LOGS);
        }
        new CheckpointFile(false, generation(), sequence, finished).write(disk);
        return new RecoveryReport(
                checkpoint.isClean(), logs.size(), entries, rewrittenBytes, cutBytes, strays(expected));
    }

    private void open(TopicIdPartition id, LogConfig config) throws IOException {
        CheckpointEntry.Key key = CheckpointEntry.Key.of(id);
        PartitionMetadata.requireOwned(disk, services.directoryOf(id), id, isDeleted);
        recoveries.put(
                key,
                new LogRecovery(
                                id,
                                config,
                                services,
                                durabilitySteps,
                                checkpointed.get(key),
                                checkpoint.isClean(),
                                nowMs)
                        .open());
    }

    private void replay() throws IOException {
        List<JournalScan.ScannedEntry> found = JournalScan.read(disk, origin, checkpoint.covered());
        for (int i = 0; i < found.size(); i++) {
            JournalScan.ScannedEntry each = found.get(i);
            JournalEntry entry = JournalScan.load(disk, origin, each);
            // The next entry was written only after all forces of this one had succeeded.
            boolean isSureToBeForced = i + 1 < found.size();
            JournalEntry.Part damaged = firstDamagedReference(entry);
            if (damaged != null) {
                if (isSureToBeForced) {
                    throw new CorruptLogException(
                            JournalFiles.path(each.place().file()),
                            each.place().position(),
                            "entry " + entry.sequence() + " refers to offsets " + damaged.baseOffset() + " to "
                                    + (damaged.nextOffset() - 1) + " of partition " + damaged.partition()
                                    + " of topic id " + damaged.topicId()
                                    + ", which had been forced to the disk, but are missing or damaged");
                }
                return;
            }
            apply(entry, isSureToBeForced);
            sequence = entry.sequence();
            entries++;
        }
    }

    /** Returns the first part that refers to damaged or missing batches in a segment, or null if there is none. */
    private JournalEntry.@Nullable Part firstDamagedReference(JournalEntry entry) throws IOException {
        for (JournalEntry.Part part : entry.parts()) {
            if (!part.isInline() && !isSkipped(part, entry)) {
                LogRecovery recovery = recoveries.get(part.key());
                if (recovery != null
                        && !recovery.isCovered(part, entry.sequence())
                        && durabilitySteps.checksReferences()
                        && !recovery.isValid(part)) {
                    return part;
                }
            }
        }
        return null;
    }

    /** Returns whether a part belongs to a deleted topic. A part of an unknown topic is reported as damage. */
    private boolean isSkipped(JournalEntry.Part part, JournalEntry entry) throws CorruptLogException {
        if (recoveries.containsKey(part.key())) {
            return false;
        }
        if (isDeleted.test(part.topicId())) {
            return true;
        }
        throw new CorruptLogException(
                JournalFiles.DIRECTORY,
                0,
                "entry " + entry.sequence() + " has batches of partition " + part.partition() + " of topic id "
                        + part.topicId() + ", but there is no such topic");
    }

    private void apply(JournalEntry entry, boolean isSureToBeForced) throws IOException {
        for (JournalEntry.Part part : entry.parts()) {
            LogRecovery recovery = isSkipped(part, entry) ? null : recoveries.get(part.key());
            if (recovery == null || recovery.isCovered(part, entry.sequence())) {
                continue;
            }
            if (part.isInline()) {
                recovery.rewrite(part, entry.bytesOf(part));
            } else {
                recovery.accept(part, isSureToBeForced);
            }
        }
    }

    private List<String> strays(Map<TopicIdPartition, LogConfig> expected) throws IOException {
        List<String> strays = new ArrayList<>(disk.list(LogFiles.LOGS));
        for (TopicIdPartition id : expected.keySet()) {
            strays.remove(id.directoryName());
        }
        strays.remove(CleanerCheckpoint.NAME);
        strays.remove(CleanerCheckpoint.NAME + LogFiles.TEMPORARY);
        for (String name : List.copyOf(strays)) {
            String directory = LogFiles.LOGS + '/' + name;
            UUID owner = PartitionMetadata.read(disk, directory);
            if (name.endsWith(PartitionMetadata.DELETED)) {
                disk.deleteTree(directory);
                strays.remove(name);
            } else if (owner != null && isDeleted.test(owner) && isNamedLikeALog(name)) {
                // Renamed first, because a new log would take over the segments that a crash leaves without an owner.
                disk.deleteTree(PartitionMetadata.renameDeleted(disk, directory, owner));
                strays.remove(name);
            }
        }
        return strays;
    }

    /** Returns false for a copy that an operator has made, such as {@code orders-0.bak}, which is never deleted. */
    public static boolean isNamedLikeALog(String name) {
        return name.matches(".+-\\d+");
    }

    /** Returns the logs that {@link #run} has recovered. */
    public List<PartitionLog> logs() {
        return logs;
    }

    /** Returns the state of each log that is now on the disk. */
    public List<CheckpointEntry> checkpoint() {
        return finished;
    }

    /** Returns the generation of new journal entries. Older entries after {@link #sequence} are no longer valid. */
    public long generation() {
        return checkpoint.generation() + 1;
    }

    /** Returns the last journal entry whose batches are in the segments. */
    public long sequence() {
        return sequence;
    }
}
