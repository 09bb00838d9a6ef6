package io.splashdam.console.watch;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides which findings have lasted long enough to be shown, and remembers since when. Pure; used by one thread at a time. */
final class Attention {
    /** A finding that needed patience comes from a measurement that varies, so it does not vanish at once. */
    private static final long LINGER_MS = 3_000;

    private Map<List<Object>, Entry> entries = Map.of();

    private record Entry(Finding finding, long firstMs, long lastMs) {
        boolean isShown() {
            return lastMs - firstMs >= finding.patienceMs();
        }
    }

    /** Returns what is shown: the most urgent level first, and within it the oldest. */
    List<Finding> update(long nowMs, List<Finding> found) {
        Map<List<Object>, Entry> next = new HashMap<>(entries);
        next.values()
                .removeIf(entry -> !entry.isShown()
                        || entry.finding().patienceMs() == 0
                        || Math.abs(nowMs - entry.lastMs()) > LINGER_MS);
        for (Finding finding : found) {
            List<Object> key = List.of(finding.subject(), finding.kind());
            Entry known = entries.getOrDefault(key, new Entry(finding, nowMs, nowMs));
            next.put(
                    key,
                    new Entry(
                            finding.since(Math.min(nowMs, known.finding().sinceMs())),
                            Math.min(nowMs, known.firstMs()),
                            nowMs));
        }
        entries = next;
        return next.values().stream()
                .filter(Entry::isShown)
                .map(Entry::finding)
                .sorted(Comparator.comparing(Finding::level)
                        .thenComparingLong(Finding::sinceMs)
                        .thenComparing(finding -> finding.subject().name()))
                .toList();
    }
}
