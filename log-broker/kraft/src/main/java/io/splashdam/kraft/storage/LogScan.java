package io.splashdam.kraft.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;

/**
 * Reads all segments and snapshots of the metadata, and finds out whether they contain everything that the node has
 * acknowledged. Changes no file. Used by one thread.
 *
 * <p>The checksum of a batch covers neither its base offset nor its epoch. Offsets must therefore have no gaps, and
 * exactly the batches with a leader change must begin a higher epoch.
 */
final class LogScan {
    /** Kafka's list of the first offset of each epoch. */
    static final String EPOCHS = "leader-epoch-checkpoint";

    /** The place where the sound part of the log ends. */
    record Flaw(Path segment, long position, String what) {}

    final NavigableMap<Long, Path> segments;
    final List<Path> damagedSnapshots = new ArrayList<>();

    /** The epochs of the sound batches by their first offsets. */
    final NavigableMap<Long, Integer> epochs = new TreeMap<>();

    /** The latest sound snapshot, or {@link VoterState#EMPTY}. */
    OffsetAndEpoch snapshot = VoterState.EMPTY;

    @Nullable
    Flaw flaw;

    private final VoterState state;
    private final List<String> listedEpochs;
    private final long startOffset;
    private long endOffset;
    private long lastBaseOffset;

    /** Whether a batch has an epoch that the node does not remember. A torn write cannot cause that. */
    private boolean hasUnknownEpoch;

    LogScan(Path directory, VoterState state) throws IOException {
        this.state = state;
        for (Map.Entry<OffsetAndEpoch, Path> each :
                BatchFile.snapshots(directory).entrySet()) {
            if (BatchFile.isSoundSnapshot(each.getValue(), each.getKey())) {
                snapshot = each.getKey();
            } else {
                damagedSnapshots.add(each.getValue());
            }
        }
        Path list = directory.resolve(EPOCHS);
        listedEpochs = Files.exists(list) ? Files.readAllLines(list, StandardCharsets.ISO_8859_1) : List.of();
        segments = BatchFile.segments(directory);
        startOffset = segments.isEmpty() ? 0 : segments.firstKey();
        endOffset = startOffset;
        for (Map.Entry<Long, Path> each : segments.entrySet()) {
            flaw = each.getKey() == endOffset
                    ? scan(each.getValue())
                    : new Flaw(each.getValue(), 0, "expected a segment that begins with offset " + endOffset);
            if (flaw != null) {
                break;
            }
        }
    }

    private @Nullable Flaw scan(Path segment) throws IOException {
        try (var file = new BatchFile(segment)) {
            while (!file.isAtEnd()) {
                long position = file.position();
                RecordBatch batch = file.next();
                if (batch == null || batch.baseOffset() != endOffset || !hasRightEpoch(batch)) {
                    return new Flaw(segment, position, "the batch with offset " + endOffset + " is invalid");
                }
                if (batch.partitionLeaderEpoch() != lastEpoch()) {
                    epochs.put(endOffset, batch.partitionLeaderEpoch());
                }
                lastBaseOffset = endOffset;
                endOffset = batch.nextOffset();
            }
            return null;
        }
    }

    private boolean hasRightEpoch(RecordBatch batch) {
        int epoch = batch.partitionLeaderEpoch();
        OffsetAndEpoch end = state.end();
        hasUnknownEpoch = epoch > state.election().epoch();
        if (epoch < 1
                || hasUnknownEpoch
                || (batch.nextOffset() == end.offset()
                        && epoch != end.epoch()
                        && end.epoch() != VoterState.UNKNOWN_EPOCH)) {
            return false;
        }
        return BatchFile.beginsWith(batch, ControlRecordType.LEADER_CHANGE)
                ? epoch > lastEpoch() && !isLastEpochDisputed(epoch)
                : epoch == lastEpoch() || epochs.isEmpty();
    }

    /**
     * No other batch confirms the epoch of a leader that has written only one. Kafka's list is the only other source.
     */
    private boolean isLastEpochDisputed(int nextEpoch) {
        if (!epochs.containsKey(lastBaseOffset)) {
            return false;
        }
        var before = epochs.lowerEntry(lastBaseOffset);
        String ending = " " + lastBaseOffset;
        return listedEpochs.stream()
                .filter(line -> line.endsWith(ending) && line.matches("\\d{1,9} \\d+"))
                .mapToInt(line -> Integer.parseInt(line.substring(0, line.indexOf(' '))))
                .anyMatch(listed ->
                        listed != lastEpoch() && listed < nextEpoch && (before == null || listed > before.getValue()));
    }

    private int lastEpoch() {
        return epochs.isEmpty() ? 0 : epochs.lastEntry().getValue();
    }

    /** Returns the end of the sound batches, or of the snapshot if that is later. */
    OffsetAndEpoch end() {
        return Collections.max(List.of(snapshot, new OffsetAndEpoch(endOffset, lastEpoch())));
    }

    /** Returns what is wrong if acknowledged metadata is missing, and null otherwise. */
    @Nullable
    String damage() {
        if (startOffset > snapshot.offset()) {
            return "the segments begin with offset " + startOffset + ", and no sound snapshot has the earlier records";
        }
        // A follower replaces its whole log by a snapshot of a later epoch, which may end at a lower offset.
        OffsetAndEpoch promised = state.end();
        boolean isComplete = Math.max(endOffset, snapshot.offset()) >= promised.offset()
                || (promised.epoch() != VoterState.UNKNOWN_EPOCH && snapshot.epoch() > promised.epoch());
        if (isComplete && !hasUnknownEpoch) {
            return null;
        }
        return flaw == null
                ? "the log ends at offset " + endOffset + ", but it was written up to " + promised.offset()
                : flaw.segment().getFileName() + " at position " + flaw.position() + ": " + flaw.what();
    }
}
