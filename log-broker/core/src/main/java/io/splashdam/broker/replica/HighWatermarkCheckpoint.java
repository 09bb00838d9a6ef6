package io.splashdam.broker.replica;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.CheckedText;
import io.splashdam.broker.replication.Watermarks;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the high watermark and the last stable offset of each replica, so that a restarted leader can serve committed
 * records before its followers are back. Logs are never truncated to these offsets, so offsets that are too low are harmless.
 *
 * <p>The file has a line "topic-id partition high-watermark last-stable-offset" for each replica, followed by
 * "synced" if the log has ever been in sync, and a checksum. Not thread-safe.
 */
final class HighWatermarkCheckpoint {
    private static final Logger log = LoggerFactory.getLogger(HighWatermarkCheckpoint.class);
    private static final String PATH = "high-watermarks";
    private static final Pattern LINE =
            Pattern.compile("^(\\S+ \\d+) (\\d{1,18}) (\\d{1,18})( synced)?$", Pattern.MULTILINE);

    private final Disk disk;
    private final Map<String, MatchResult> loaded = new HashMap<>();
    private String written;

    HighWatermarkCheckpoint(Disk disk) throws IOException {
        this.disk = disk;
        written = LogFiles.readDerived(disk, PATH);
        LINE.matcher(written).results().forEach(line -> loaded.put(line.group(1), line));
    }

    /** Returns the offsets of a recovered log, and tells the log whether it has been in sync. */
    Watermarks.Committed restore(PartitionLog opened) {
        MatchResult line = loaded.remove(key(opened.id()));
        if (line == null) {
            return new Watermarks.Committed(0, 0);
        }
        if (line.group(4) != null) {
            opened.damage().markInSync();
        }
        return new Watermarks.Committed(Long.parseLong(line.group(2)), Long.parseLong(line.group(3)));
    }

    /** Replaces the file if an offset has changed. */
    void write(List<Partition> replicas) {
        StringBuilder text = new StringBuilder();
        for (Partition each : replicas) {
            Watermarks.Committed committed = each.committed();
            text.append(key(each.log().id()) + ' ' + committed.highWatermark() + ' ' + committed.lastStableOffset());
            text.append(each.log().damage().hasBeenInSync() ? " synced\n" : "\n");
        }
        try {
            if (!written.contentEquals(text)) {
                LogFiles.replace(disk, PATH, CheckedText.encode(text.toString()));
                disk.forceDirectory("");
                written = text.toString();
            }
        } catch (IOException e) {
            // Appends and checkpoints report a full or failed disk.
            log.debug("Could not write {}: {}", PATH, FailureText.of(e));
        }
    }

    private static String key(TopicIdPartition id) {
        return PartitionMetadata.encode(id.topicId()) + ' ' + id.partition();
    }
}
