package io.splashdam.broker.log;

import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a data directory.
 *
 * @param nodeId the setting {@code node.id}
 * @param clusterId the expected cluster id, or null to accept the one in the directory or generate one
 * @param journalBytes the setting {@code journal.bytes}: the size of all journal files, which are preallocated
 * @param journalFiles the number of journal files. An entry must fit into one of them
 * @param journalReferenceBytes if a group has at least this many bytes for one partition, the journal entry refers to
 *     the segment instead of containing the batches
 * @param osCheckpointIntervalMs how long data of a log with {@code durability=os} may wait for a checkpoint, which only
 *     makes the next start faster
 * @param maxOpenFiles how many segment files may be open at the same time. If more are needed, others are forced and
 *     closed first
 * @param forceThreads the number of threads that force segments and the journal in parallel, or 0 to force them one
 *     after the other on the calling thread
 * @param isReplicated whether the node belongs to a cluster, so that logs may be copies of compacted logs
 */
public record LogDirectoryConfig(
        int nodeId,
        @Nullable String clusterId,
        long journalBytes,
        int journalFiles,
        int journalReferenceBytes,
        long osCheckpointIntervalMs,
        int maxOpenFiles,
        int forceThreads,
        boolean isReplicated) {
    /** Validates the settings. */
    public LogDirectoryConfig {
        require(nodeId >= 0, "node.id", nodeId, "0 or more");
        require(journalFiles >= 2 && journalFiles <= 64, "journal.files", journalFiles, "2 to 64");
        long fileBytes = journalBytes / journalFiles;
        require(
                fileBytes >= 16 * 1024 && fileBytes <= 1 << 30,
                "journal.bytes",
                journalBytes,
                "16 KiB to 1 GiB per file");
        require(journalReferenceBytes >= 0, "journal.reference.bytes", journalReferenceBytes, "0 or more");
        require(osCheckpointIntervalMs >= 1, "os.checkpoint.interval.ms", osCheckpointIntervalMs, "1 or more");
        require(maxOpenFiles >= 1, "max.open.files", maxOpenFiles, "1 or more");
        require(forceThreads >= 0, "force.threads", forceThreads, "0 or more");
    }

    /** Creates the settings of a single node. */
    public LogDirectoryConfig(
            int nodeId,
            @Nullable String clusterId,
            long journalBytes,
            int journalFiles,
            int journalReferenceBytes,
            long osCheckpointIntervalMs,
            int maxOpenFiles,
            int forceThreads) {
        this(
                nodeId,
                clusterId,
                journalBytes,
                journalFiles,
                journalReferenceBytes,
                osCheckpointIntervalMs,
                maxOpenFiles,
                forceThreads,
                false);
    }

    /** Creates settings with the default values for everything else. */
    public LogDirectoryConfig(int nodeId, long journalBytes) {
        this(nodeId, null, journalBytes, 4, 128 * 1024, 2_000, 1_000, 4);
    }

    /** Returns a copy with another limit of open files. */
    public LogDirectoryConfig withMaxOpenFiles(int files) {
        return new LogDirectoryConfig(
                nodeId,
                clusterId,
                journalBytes,
                journalFiles,
                journalReferenceBytes,
                osCheckpointIntervalMs,
                files,
                forceThreads,
                isReplicated);
    }

    /** Returns a copy for a node of the given cluster. */
    public LogDirectoryConfig inCluster(String id) {
        return new LogDirectoryConfig(
                nodeId,
                id,
                journalBytes,
                journalFiles,
                journalReferenceBytes,
                osCheckpointIntervalMs,
                maxOpenFiles,
                forceThreads,
                true);
    }

    /** Returns the size of one journal file. */
    public int journalFileBytes() {
        return (int) (journalBytes / journalFiles);
    }

    private static void require(boolean holds, String property, long value, String expected) {
        if (!holds) {
            throw new IllegalArgumentException("Expected " + property + " to be " + expected + ", but it was " + value);
        }
    }
}
