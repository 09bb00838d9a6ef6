package io.splashdam.broker.log.recovery;

import java.util.List;

/**
 * Describes the result of a recovery.
 *
 * @param isClean whether the last shutdown was clean, so that nothing had to be recovered
 * @param logs the number of logs
 * @param journalEntries the number of journal entries that were replayed
 * @param rewrittenBytes the size of the batches that were written to segments again
 * @param truncatedBytes the size of unacknowledged batches that were removed
 * @param strayDirectories directories in {@code logs/} that belong to no known topic; they are ignored
 */
public record RecoveryReport(
        boolean isClean,
        int logs,
        int journalEntries,
        long rewrittenBytes,
        long truncatedBytes,
        List<String> strayDirectories) {}
