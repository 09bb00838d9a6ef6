package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the leader epochs of a log with their start offsets (KIP-101), both in ascending order. Immutable.
 *
 * <p>Stored in the format of Kafka's {@code leader-epoch-checkpoint}: a line with the version 0, a line with the number
 * of entries, and a line "epoch offset" for each entry. A line with a checksum follows.
 */
public record LeaderEpochs(int[] epochs, long[] startOffsets) {
    public static final LeaderEpochs NONE = new LeaderEpochs(new int[0], new long[0]);
    public static final String FILE = "leader-epoch-checkpoint";

    int earliest() {
        return epochs.length == 0 ? -1 : epochs[0];
    }

    int latest() {
        return epochs.length == 0 ? -1 : epochs[epochs.length - 1];
    }

    /**
     * Returns these epochs with {@code epoch} starting at {@code startOffset}. Epochs that start at or after this
     * offset are removed. Returns this object if the epoch is not newer than the latest one.
     */
    public LeaderEpochs assign(int epoch, long startOffset) {
        if (epoch <= latest() || epoch < 0) {
            return this;
        }
        int count = epochs.length;
        while (count > 0 && startOffsets[count - 1] >= startOffset) {
            count--;
        }
        int[] newEpochs = Arrays.copyOf(epochs, count + 1);
        long[] newOffsets = Arrays.copyOf(startOffsets, count + 1);
        newEpochs[count] = epoch;
        newOffsets[count] = startOffset;
        return new LeaderEpochs(newEpochs, newOffsets);
    }

    /** Returns these epochs without those that start at or after {@code endOffset}. */
    public LeaderEpochs truncatedTo(long endOffset) {
        int count = epochs.length;
        while (count > 0 && startOffsets[count - 1] >= endOffset) {
            count--;
        }
        return count == epochs.length
                ? this
                : new LeaderEpochs(Arrays.copyOf(epochs, count), Arrays.copyOf(startOffsets, count));
    }

    /**
     * Returns these epochs for a log that starts at {@code startOffset}: older epochs are removed, and the one that
     * contains this offset starts there.
     */
    LeaderEpochs startingAt(long startOffset) {
        int first = 0;
        while (first + 1 < epochs.length && startOffsets[first + 1] <= startOffset) {
            first++;
        }
        if (epochs.length == 0 || startOffsets[first] >= startOffset) {
            return this;
        }
        long[] newOffsets = Arrays.copyOfRange(startOffsets, first, epochs.length);
        newOffsets[0] = startOffset;
        return new LeaderEpochs(Arrays.copyOfRange(epochs, first, epochs.length), newOffsets);
    }

    /** Returns the end offset of {@code epoch}, or of the greatest known epoch below it. */
    EpochEnd endOf(int epoch, long logEndOffset) {
        if (epochs.length == 0 || epoch < 0 || epoch > latest()) {
            return EpochEnd.UNKNOWN;
        }
        if (epoch == latest()) {
            return new EpochEnd(epoch, logEndOffset);
        }
        int above = 0;
        while (epochs[above] <= epoch) {
            above++;
        }
        return new EpochEnd(above == 0 ? epoch : epochs[above - 1], startOffsets[above]);
    }

    /** Returns the epoch of the record at {@code offset}, or -1 if it is not known. */
    public int at(long offset) {
        int found = -1;
        for (int i = 0; i < epochs.length && startOffsets[i] <= offset; i++) {
            found = epochs[i];
        }
        return found;
    }

    ByteBuffer encode() {
        StringBuilder text = new StringBuilder("0\n").append(epochs.length).append('\n');
        for (int i = 0; i < epochs.length; i++) {
            text.append(epochs[i]).append(' ').append(startOffsets[i]).append('\n');
        }
        return CheckedText.encode(text.toString());
    }

    /** Reads the file. Returns null if it is missing or damaged; the epochs are then rebuilt from the batches. */
    public static @Nullable LeaderEpochs read(Disk disk, String directory) throws IOException {
        List<String> lines =
                LogFiles.readDerived(disk, directory + '/' + FILE).lines().toList();
        if (lines.isEmpty()) {
            return null;
        }
        LeaderEpochs epochs = NONE;
        for (String line : lines.subList(2, lines.size())) {
            String[] words = line.split(" ", -1);
            epochs = epochs.assign(Integer.parseInt(words[0]), Long.parseLong(words[1]));
        }
        return epochs;
    }
}
