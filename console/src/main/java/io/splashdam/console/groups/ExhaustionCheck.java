package io.splashdam.console.groups;

import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds share groups that have recently given up records after their last delivery. Used by one thread at a time. */
public final class ExhaustionCheck implements Check {
    /** The count never falls by itself, so the finding ends when it has not grown for this time. */
    static final long RECENT_MS = 3_600_000;

    private Map<String, Growth> growths = Map.of();

    /** Holds the count of a group, and when it was first seen. */
    private record Growth(long count, long sinceMs) {}

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        Map<String, Long> counts = new HashMap<>();
        Map<Subject, Set<String>> topics = new HashMap<>();
        for (GroupState group : snapshot.groups().values()) {
            if (group.exhausted() > 0) {
                counts.put(group.id(), group.exhausted());
                topics.put(Subject.ofGroup(group.id()), group.topicsWith(each -> each.exhausted() > 0));
            }
        }
        return findings(counts, snapshot.timeMs()).stream()
                .map(finding -> finding.withTopics(topics.getOrDefault(finding.subject(), Set.of())))
                .toList();
    }

    List<Finding> findings(Map<String, Long> counts, long nowMs) {
        Map<String, Growth> next = new HashMap<>();
        List<Finding> found = new ArrayList<>();
        counts.forEach((group, count) -> {
            Growth known = growths.get(group);
            Growth growth = known != null && known.count() == count ? known : new Growth(count, nowMs);
            next.put(group, growth);
            if (nowMs - growth.sinceMs() < RECENT_MS) {
                String text = "The group has given up " + Words.count(count, "record")
                        + " after the last allowed delivery. The broker's log names the offsets under share.records.exhausted.";
                found.add(Finding.slow(Subject.ofGroup(group), "group.exhausted", text));
            }
        });
        growths = next;
        return found;
    }
}
