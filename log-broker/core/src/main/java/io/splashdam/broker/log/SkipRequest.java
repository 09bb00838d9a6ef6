package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds an operator's permission to give up damaged records. It is kept in the file {@code skip-damage} until the next
 * start has carried it out. While the file exists, a single node starts despite damage, as a node of a cluster does.
 *
 * @param logs the damaged logs, by the names of their directories
 */
public record SkipRequest(Map<String, Range> logs) {
    /** The name of the file in the data directory. */
    public static final String FILE = "skip-damage";

    /**
     * Holds the part of a log that is written again.
     *
     * @param startOffset the log start offset, which is lower for a while if it is within a batch
     * @param offset where the damage begins
     * @param endOffset the log end offset, which must not decrease if the last batch is lost
     */
    public record Range(long startOffset, long offset, long endOffset) {}

    /** Reads the file. Returns null if there is none. */
    public static @Nullable SkipRequest read(Disk disk) throws IOException {
        if (!disk.exists(FILE)) {
            return null;
        }
        Map<String, Range> logs = new TreeMap<>();
        LogFiles.readDerived(disk, FILE)
                .lines()
                .map(line -> line.split(" ", -1))
                .forEach(words -> logs.put(
                        words[0],
                        new Range(Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]))));
        return new SkipRequest(logs);
    }

    /** Writes the file. Returns when it is on the disk. */
    public void write(Disk disk) throws IOException {
        StringBuilder lines = new StringBuilder();
        logs.forEach((name, range) ->
                lines.append(name + ' ' + range.startOffset() + ' ' + range.offset() + ' ' + range.endOffset() + '\n'));
        LogFiles.replace(disk, FILE, CheckedText.encode(lines.toString()));
        disk.forceDirectory("");
    }
}
