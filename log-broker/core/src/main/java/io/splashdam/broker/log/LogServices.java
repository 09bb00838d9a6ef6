package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.OpenFiles;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Provides the services of the data directory that a log uses. Thread-safe, except {@link #jitterMs}, which only the
 * append thread may call.
 */
public final class LogServices {
    private final OpenFiles files;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final LogCheckpoint checkpoint;
    private final boolean isReplicated;
    private final boolean toleratesDamage;

    /** Creates the services that all logs of a data directory share. */
    public LogServices(
            OpenFiles files,
            InstantSource clock,
            RandomGenerator random,
            LogCheckpoint checkpoint,
            boolean isReplicated) {
        this.isReplicated = isReplicated;
        toleratesDamage = isReplicated || files.disk().exists(SkipRequest.FILE);
        this.files = files;
        this.clock = clock;
        this.random = random;
        this.checkpoint = checkpoint;
    }

    /** Returns whether logs may be copies from other brokers. Their offsets may then have gaps anywhere. */
    public boolean isReplicated() {
        return isReplicated;
    }

    /** Returns whether a log is opened despite damage, because a cluster repairs it or an operator has given it up. */
    public boolean toleratesDamage() {
        return toleratesDamage;
    }

    /** Returns the disk of the data directory. */
    public Disk disk() {
        return files.disk();
    }

    /** Returns the pool of open segment files. */
    public OpenFiles files() {
        return files;
    }

    /** Returns the path of the log's directory, relative to the data directory. */
    public String directoryOf(TopicIdPartition id) {
        return LogFiles.LOGS + '/' + id.directoryName();
    }

    /**
     * Returns a random part of {@code segment.jitter.ms}. A new segment is rolled earlier by this time, so that not all
     * partitions roll at once.
     */
    public long jitterMs(LogConfig config) {
        long most = Math.min(config.segmentJitterMs(), config.segmentMs());
        return most == 0 ? 0 : random.nextLong(most);
    }

    long nowMs() {
        return clock.millis();
    }

    /** Tells the checkpointer that the log has data to force. */
    void noteDirty(PartitionLog log) {
        checkpoint.noteDirty(log);
    }

    /** Tells the checkpointer that batches have been written to the log. */
    void noteWritten(PartitionLog log) {
        checkpoint.noteDirty(log);
        if (log.config().durability() == Durability.OS && disk().isDurable()) {
            checkpoint.noteEnd(log);
        }
    }

    void checkpoint(PartitionLog log) throws IOException {
        checkpoint.checkpoint(log);
    }

    void truncate(PartitionLog log, LogCheckpoint.TruncationFinder finder) throws IOException {
        checkpoint.truncate(Map.of(log, finder));
    }

    /**
     * Deletes a segment's files when the checkpoint on the disk begins after it and {@code file.delete.delay.ms} has
     * passed.
     */
    void deleteLater(PartitionLog log, Segment segment, long nextOffset) {
        checkpoint.deleteLater(log, segment, nextOffset);
    }

    /** Deletes a segment's files immediately. The caller must force the directory. */
    public void discard(Segment segment) throws IOException {
        segment.deleteFiles();
    }
}
