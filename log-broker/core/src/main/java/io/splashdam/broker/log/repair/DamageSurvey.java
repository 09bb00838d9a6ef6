package io.splashdam.broker.log.repair;

import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.SkipRequest;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.JournalEntry;
import io.splashdam.broker.log.journal.JournalScan;
import io.splashdam.broker.log.recovery.Recovery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the damage in the data directory of a stopped broker, and what skipping it would lose. It changes no log. */
public final class DamageSurvey {
    private final Disk disk;
    private final Map<CheckpointEntry.Key, CheckpointEntry> checkpointed = new HashMap<>();

    /** The offsets that the journal has acknowledged, and those of them that it can restore. */
    private final Map<CheckpointEntry.Key, Long> journalEnds = new HashMap<>();

    private final Map<CheckpointEntry.Key, NavigableMap<Long, Long>> restorable = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private final List<Loss> losses = new ArrayList<>();
    private final Map<String, SkipRequest.Range> damaged = new TreeMap<>();

    /**
     * Describes records that would be lost.
     *
     * @param offsets the number of offsets from {@code from} on, or null if the log may lack any number of records
     */
    public record Loss(
            String topic,
            int partition,
            long from,
            @Nullable Long offsets,
            String reason) {}

    /** Reads the checkpoint, the journal and the logs with the selected names. The caller must hold the lock. */
    public DamageSurvey(Disk disk, Predicate<String> isSelected) throws IOException {
        this.disk = disk;
        readCheckpoint();
        for (String name : disk.list(LogFiles.LOGS)) {
            int dash = name.lastIndexOf('-');
            if (Recovery.isNamedLikeALog(name) && isSelected.test(name)) {
                UUID topicId = PartitionMetadata.read(disk, LogFiles.LOGS + '/' + name);
                int partition = Integer.parseInt(name.substring(dash + 1));
                survey(new TopicIdPartition(
                        topicId == null ? new UUID(0, 0) : topicId, name.substring(0, dash), partition));
            }
        }
    }

    private void readCheckpoint() throws IOException {
        CheckpointFile checkpoint;
        try {
            checkpoint = CheckpointFile.read(disk);
        } catch (CorruptLogException e) {
            problems.add(e.getMessage()
                    + ". Unless the broker was stopped cleanly, the last records of any partition may be lost");
            return;
        }
        checkpoint.entries().forEach(each -> checkpointed.put(each.key(), each));
        if (!checkpoint.isClean()) {
            var origin = new JournalEntry.Origin(JournalScan.findJournalId(disk, 0), checkpoint.generation());
            readJournal(JournalScan.read(disk, origin, checkpoint.covered()), checkpoint.covered());
        }
    }

    private void readJournal(JournalScan journal, long covered) throws IOException {
        long expected = covered + 1;
        for (JournalScan.ScannedEntry each : journal.entries()) {
            JournalEntry entry = journal.load(each);
            if (entry.sequence() != expected) {
                problems.add("Entry " + expected
                        + " of the journal is lost, and with it the last records of any partition may be");
            }
            expected = entry.sequence() + 1;
            for (JournalEntry.Part part : entry.parts()) {
                CheckpointEntry known = checkpointed.get(part.key());
                if ((known == null || known.sequence() < entry.sequence()) && journal.isForced(entry.sequence())) {
                    journalEnds.put(part.key(), part.nextOffset());
                    if (entry.intactBytesOf(part) != null) {
                        restorableOf(part.key()).put(part.baseOffset(), part.nextOffset());
                    }
                }
            }
        }
    }

    private NavigableMap<Long, Long> restorableOf(CheckpointEntry.Key key) {
        return restorable.computeIfAbsent(key, any -> new TreeMap<>());
    }

    private void survey(TopicIdPartition id) throws IOException {
        CheckpointEntry.Key key = CheckpointEntry.Key.of(id);
        CheckpointEntry checkpoint = checkpointed.getOrDefault(key, CheckpointEntry.ofEmpty(id));
        long endOffset = Math.max(checkpoint.offset(), journalEnds.getOrDefault(key, 0L));
        List<Loss> found = new LogSurvey(disk, id, checkpoint, restorableOf(key)).losses(endOffset);
        if (!found.isEmpty()) {
            losses.addAll(found);
            long first = found.stream().mapToLong(Loss::from).min().orElseThrow();
            damaged.put(id.directoryName(), new SkipRequest.Range(checkpoint.startOffset(), first, endOffset));
        }
    }

    /** Returns the damage of the checkpoint and the journal, which may concern all partitions. */
    public List<String> problems() {
        return problems;
    }

    /** Returns the damage of the logs. */
    public List<Loss> losses() {
        return losses;
    }

    /** Returns the permission to skip this damage. */
    public SkipRequest toRequest() {
        return new SkipRequest(damaged);
    }
}
