package io.splashdam.broker.log;

import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.util.Map;

/** Defines what a log needs of the checkpoint of its data directory. */
public interface LogCheckpoint {
    /**
     * Describes a truncation that has been prepared but not carried out.
     *
     * @param startOffset where the log will start
     * @param end where the log will end
     * @param finish carries it out, after the checkpoint on the disk has the new end
     */
    record Truncation(long startOffset, LogEnd end, FileAction finish) {}

    /** Prepares a truncation. Called while no checkpoint is being written. */
    interface TruncationFinder {
        /** Determines where the log is truncated. */
        Truncation find() throws IOException;
    }

    /** Represents the last step of an operation that the checkpoint must know of first. */
    interface FileAction {
        /** Changes the files of the log. */
        void run() throws IOException;
    }

    /** Marks the log as having data that the next checkpoint must force. */
    void noteDirty(PartitionLog log);

    /** Notes the end of a log after a write that gets no journal entry. */
    void noteEnd(PartitionLog log);

    /** Writes a checkpoint for one log. */
    void checkpoint(PartitionLog log) throws IOException;

    /** Truncates logs. Returns when one checkpoint on the disk has all new ends and the logs have been cut. */
    void truncate(Map<PartitionLog, TruncationFinder> finders) throws IOException;

    /**
     * Deletes the files of a segment below the log's start offset, once the checkpoint on the disk has that start offset and {@code
     * file.delete.delay.ms} have passed.
     *
     * @param nextOffset the offset after the last record of the segment
     */
    void deleteLater(PartitionLog log, Segment segment, long nextOffset);
}
