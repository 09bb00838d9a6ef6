package io.splashdam.broker.log.recovery;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogRemoval;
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
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    private final LastRun lastRun;
    private final long nowMs;
    private final Unassigned unassigned;
    private final CheckpointFile checkpoint;
    private final Map<CheckpointEntry.Key, LogRecovery> recoveries = new LinkedHashMap<>();
    private final List<PartitionLog> logs = new ArrayList<>();
    private long sequence;
    private int entries;
    private final List<CheckpointEntry> finished = new ArrayList<>();

    /**
     * Decides what becomes of logs that the metadata does not assign to this node.
     *
     * @param isObsolete whether those of a topic id are removed. Other logs are left where they are
     * @param reasons a log that is removed without a reason is only set aside
     */
    public record Unassigned(Predicate<UUID> isObsolete, LogRemoval.Reasons reasons, LogRemoval removal) {
        /** Returns whether the log was removed. */
        boolean remove(String directory, @Nullable UUID owner) throws IOException {
            if (owner == null || !isObsolete.test(owner)) {
                return false;
            }
            removal.remove(directory, owner, reasons);
            return true;
        }
    }

    /** Prepares {@link #run}. */
    public Recovery(
            LogServices services, DurabilitySteps durabilitySteps, LastRun lastRun, long nowMs, Unassigned unassigned) {
        this.services = services;
        this.disk = services.disk();
        this.durabilitySteps = durabilitySteps;
        this.nowMs = nowMs;
        this.unassigned = unassigned;
        this.lastRun = lastRun;
        this.checkpoint = lastRun.checkpoint;
        this.sequence = checkpoint.covered();
    }

    /** Opens the expected logs, and replays the journal if the last shutdown was not clean. */
    public RecoveryReport run(Map<TopicIdPartition, LogConfig> expected) throws IOException {
        for (Map.Entry<TopicIdPartition, LogConfig> each : expected.entrySet()) {
            open(each.getKey(), each.getValue(), expected.keySet());
        }
        if (lastRun.journal != null) {
            replay(lastRun.journal);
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

    private void open(TopicIdPartition id, LogConfig config, Set<TopicIdPartition> expected) throws IOException {
        CheckpointEntry.Key key = CheckpointEntry.Key.of(id);
        String directory = services.directoryOf(id);
        UUID owner = PartitionMetadata.read(disk, directory);
        if (!id.topicId().equals(owner)) {
            // A log is only in the checkpoint while it has the directory, so an almost equal topic id there is damage.
            if (lastRun.checkpointOf(key) != null && (owner == null || isAlmostEqual(owner, id.topicId()))) {
                disk.delete(directory + '/' + PartitionMetadata.FILE);
            } else if (owner == null && disk.exists(directory) && hadOtherLog(id.partition(), expected)) {
                // The records may be those of a deleted topic with the same name.
                unassigned.removal().makeRoom(directory, id.topicId());
            } else {
                unassigned.remove(directory, owner);
            }
            PartitionMetadata.requireOwned(disk, directory, id);
        }
        recoveries.put(key, new LogRecovery(id, config, services, durabilitySteps, lastRun, nowMs));
    }

    /** Returns whether the checkpoint has a log with this partition number that is no longer expected. */
    private boolean hadOtherLog(int partition, Set<TopicIdPartition> expected) {
        Set<CheckpointEntry.Key> keys =
                expected.stream().map(CheckpointEntry.Key::of).collect(Collectors.toSet());
        return checkpoint.entries().stream()
                .anyMatch(each -> each.partition() == partition && !keys.contains(each.key()));
    }

    private static boolean isAlmostEqual(UUID one, UUID other) {
        return Long.bitCount(one.getMostSignificantBits() ^ other.getMostSignificantBits())
                        + Long.bitCount(one.getLeastSignificantBits() ^ other.getLeastSignificantBits())
                <= Byte.SIZE;
    }

    private void replay(JournalScan journal) throws IOException {
        Set<LogRecovery> unconfirmed = new LinkedHashSet<>();
        CorruptLogException gap = null;
        long lastLost = 0;
        for (JournalScan.ScannedEntry each : journal.entries()) {
            if (each.sequence() != sequence + 1) {
                lastLost = each.sequence() - 1;
                gap = damageAt(
                        each,
                        0,
                        "expected entry " + lastLost + " before this position, which had been forced"
                                + " to the disk, but it is missing or damaged");
                if (!services.toleratesDamage()) {
                    throw gap;
                }
                unconfirmed.addAll(recoveries.values());
                sequence = lastLost;
            }
            if (apply(journal.load(each), each, journal.isForced(each.sequence()), unconfirmed)) {
                sequence = each.sequence();
                entries++;
            }
        }
        for (LogRecovery recovery : unconfirmed) {
            recovery.onLostEntries(lastLost, Objects.requireNonNull(gap));
        }
    }

    private static CorruptLogException damageAt(JournalScan.ScannedEntry entry, long offset, String what) {
        return new CorruptLogException(
                JournalFiles.path(entry.place().file()), entry.place().position(), offset, what);
    }

    /**
     * Continues the logs with the batches of an entry, which it takes from the entry or else from their segment. Returns
     * false and changes nothing if the entry may have been torn.
     *
     * @param unconfirmed the logs that are continued are removed from this set
     */
    private boolean apply(
            JournalEntry entry,
            JournalScan.ScannedEntry scanned,
            boolean isSureToBeForced,
            Set<LogRecovery> unconfirmed)
            throws IOException {
        List<JournalEntry.Part> needed = new ArrayList<>();
        for (JournalEntry.Part part : entry.parts()) {
            if (!isSkipped(part, entry) && !recoveryOf(part).isCovered(part, entry.sequence())) {
                needed.add(part);
                if (!isSureToBeForced && batchesOf(entry, part) == null) {
                    return false;
                }
            }
        }
        for (JournalEntry.Part part : needed) {
            LogRecovery recovery = recoveryOf(part);
            ByteBuffer batches = batchesOf(entry, part);
            if (batches == null) {
                recovery.skip(
                        part,
                        damageAt(
                                scanned,
                                part.baseOffset(),
                                "entry " + entry.sequence() + " refers to offsets "
                                        + part.baseOffset() + " to " + (part.nextOffset() - 1) + " of partition "
                                        + part.partition()
                                        + " of topic id " + part.topicId()
                                        + ", which had been forced to the disk, but are missing or damaged"));
            } else if (isSureToBeForced && !part.isInline()) {
                recovery.accept(part, batches);
            } else {
                recovery.rewrite(part, batches);
            }
            unconfirmed.remove(recovery);
        }
        return true;
    }

    private LogRecovery recoveryOf(JournalEntry.Part part) {
        return Objects.requireNonNull(recoveries.get(part.key()));
    }

    private @Nullable ByteBuffer batchesOf(JournalEntry entry, JournalEntry.Part part) throws IOException {
        ByteBuffer inline = entry.intactBytesOf(part);
        return inline == null ? recoveryOf(part).readFromSegment(part) : inline;
    }

    /** Returns whether a part belongs to a deleted topic. A part of an unknown topic is reported as damage. */
    private boolean isSkipped(JournalEntry.Part part, JournalEntry entry) throws CorruptLogException {
        if (recoveries.containsKey(part.key())) {
            return false;
        }
        if (unassigned.isObsolete().test(part.topicId())) {
            return true;
        }
        throw new CorruptLogException(
                JournalFiles.DIRECTORY,
                0,
                "entry " + entry.sequence() + " has batches of partition " + part.partition() + " of topic id "
                        + part.topicId() + ", but there is no such topic");
    }

    private List<String> strays(Map<TopicIdPartition, LogConfig> expected) throws IOException {
        Set<String> strays = new LinkedHashSet<>(disk.list(LogFiles.LOGS));
        for (TopicIdPartition id : expected.keySet()) {
            strays.remove(id.directoryName());
        }
        strays.remove(CleanerCheckpoint.NAME);
        strays.remove(CleanerCheckpoint.NAME + LogFiles.TEMPORARY);
        for (String name : List.copyOf(strays)) {
            String directory = LogFiles.LOGS + '/' + name;
            UUID owner = PartitionMetadata.read(disk, directory);
            if (name.endsWith(PartitionMetadata.DELETED)) {
                unassigned.removal().delete(directory, directory, LogRemoval.Reason.DELETION_RESUMED);
                strays.remove(name);
            } else if (isNamedLikeALog(name) && unassigned.remove(directory, owner)) {
                strays.remove(name);
            }
        }
        return List.copyOf(strays);
    }

    /** Returns false for a copy that an operator has made, such as {@code orders-0.bak}, which is never deleted. */
    public static boolean isNamedLikeALog(String name) {
        return name.matches(".+-\\d{1,9}");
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
        // After the loss of a checkpoint, the time is a number that no entry in the journal has.
        return lastRun.checkpointDamage == null ? checkpoint.generation() + 1 : nowMs;
    }

    /** Returns the last journal entry whose batches are in the segments. */
    public long sequence() {
        return sequence;
    }
}
