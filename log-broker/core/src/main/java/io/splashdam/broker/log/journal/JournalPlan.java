package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.WrittenBatches;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which batches of a group are written to the journal entry, and which the entry only refers to. Does no I/O.
 *
 * <p>Inline batches are written twice, but only the journal must be forced. A reference avoids the second write, but
 * the segment must be forced as well. Above a certain size per log and group, a reference writes less; see
 * docs/internals/design/journal.md. Two rules take precedence:
 * <ul>
 * <li>Batches of topics with {@code durability=os} are inline, because earlier batches in their segment need not be on
 * the disk. They are in the journal only as part of a transaction.
 * <li>Batches that do not fit into the entry are referenced.
 * </ul>
 */
final class JournalPlan {
    private final int referenceBytes;
    private final int maxEntryBytes;
    private boolean[] isReference = new boolean[16];
    private int count;
    private int references;
    private long entryBytes;

    JournalPlan(int referenceBytes, int maxEntryBytes) {
        this.referenceBytes = referenceBytes;
        this.maxEntryBytes = maxEntryBytes;
    }

    /** Makes the decision for a group. The results of the other methods refer to this group until the next call. */
    JournalPlan choose(List<WrittenBatches> group) {
        count = group.size();
        references = 0;
        if (count > isReference.length) {
            isReference = new boolean[count * 2];
        }
        entryBytes = JournalEntry.HEADER_BYTES + (long) count * JournalEntry.PART_BYTES;
        Map<PartitionLog, Long> bytesOfLogs = new IdentityHashMap<>(count);
        for (WrittenBatches part : group) {
            bytesOfLogs.merge(part.log(), (long) part.bytes(), Long::sum);
        }
        choose(group, bytesOfLogs, true);
        choose(group, bytesOfLogs, false);
        return this;
    }

    private void choose(List<WrittenBatches> group, Map<PartitionLog, Long> bytesOfLogs, boolean ofOs) {
        for (int i = 0; i < count; i++) {
            WrittenBatches part = group.get(i);
            boolean isOs = part.log().config().durability() == Durability.OS;
            if (isOs == ofOs) {
                boolean isLarge = !isOs && bytesOfLogs.getOrDefault(part.log(), 0L) >= referenceBytes;
                boolean refer = isLarge || entryBytes + part.bytes() > maxEntryBytes;
                isReference[i] = refer;
                references += refer ? 1 : 0;
                entryBytes += refer ? 0 : part.bytes();
            }
        }
    }

    boolean isReference(int part) {
        return isReference[part];
    }

    /** Returns the size of the whole entry, including its headers. */
    long entryBytes() {
        return entryBytes;
    }
}
