package io.splashdam.broker.producer;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes the abandoned transactional producers of a partition, oldest first, as far as their user has a
 * {@link Budget#surplus} (docs/internals/design/limits.md). Idle times start again when a partition is loaded, because
 * its producers may have waited for it.
 *
 * <p>Other producers stay, because some clients retry a batch without a time limit, which would then be written twice.
 */
final class IdleProducers {
    /** The coordinator rejects the batches of an ended transaction. This only covers delayed requests and markers. */
    private static final long AFTER_MARKER_MS = 300_000;

    private IdleProducers() {}

    static void expireEarly(ProducerTable producers, long nowMs) {
        Budget.Ledger ledger = producers.ledger();
        Map<Owner, Long> surpluses = ledger == null ? Map.of() : ledger.surpluses(true);
        List<ProducerEntry> abandoned = new ArrayList<>();
        producers.forEach(entry -> {
            entry.idleSinceMs = Math.min(entry.idleSinceMs, nowMs);
            if (surpluses.containsKey(entry.owner) && isAbandoned(entry, nowMs)) {
                abandoned.add(entry);
            }
        });
        if (abandoned.isEmpty()) {
            return;
        }
        // Recovery takes a snapshot without markers as proof that no aborted transaction precedes it.
        abandoned.stream()
                .max(Comparator.comparingLong(entry -> entry.lastTimestampMs))
                .ifPresent(abandoned::remove);
        abandoned.sort(Comparator.comparingLong(entry -> entry.idleSinceMs));
        Set<Long> expired = new HashSet<>();
        for (ProducerEntry entry : abandoned) {
            if (surpluses.merge(entry.owner, -1L, Long::sum) >= 0) {
                expired.add(entry.producerId);
            }
        }
        producers.removeIf(entry -> expired.contains(entry.producerId));
    }

    private static boolean isAbandoned(ProducerEntry entry, long nowMs) {
        return entry.hasMarker() && !entry.hasTransaction() && nowMs - entry.idleSinceMs >= AFTER_MARKER_MS;
    }
}
