package io.splashdam.console.errors;

import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.console.http.Permission;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Summarizes the open dead letters of a topic.
 *
 * @param ends for each partition, the offset up to which it has been examined
 * @param unexamined the number of offsets after those
 * @param problem why the summary may be incomplete, or empty
 */
record TopicErrors(
        String topic,
        UUID topicId,
        int count,
        List<Group> groups,
        Map<Integer, Long> ends,
        long unexamined,
        String problem) {
    private static final int MAX_EXAMPLES = 20;

    /** Describes the letters with the same cause. The times are the timestamps of the records. */
    record Group(String id, Cause cause, int count, long firstMs, long lastMs, List<Position> examples) {
        static Group of(Cause cause, List<Letter> letters) {
            var times = letters.stream().mapToLong(Letter::timestampMs).summaryStatistics();
            List<Position> examples =
                    letters.stream().limit(MAX_EXAMPLES).map(Letter::position).toList();
            return new Group(cause.id(), cause, letters.size(), times.getMin(), times.getMax(), examples);
        }
    }

    /** Returns the entry for the attention list. It requires READ, because the messages of errors contain data. */
    Finding finding() {
        Group largest =
                groups.stream().max(Comparator.comparingInt(Group::count)).orElseThrow();
        String how = groups.size() > 1
                ? " with "
                        + (groups.size() > LetterIndex.MAX_CAUSES
                                ? "more than " + LetterIndex.MAX_CAUSES
                                : groups.size())
                        + " different errors, most often"
                : count > 1 ? " with the same error" : "";
        String text = (unexamined > 0 ? "At least " : "") + Words.count(count, "record") + " failed" + how + ": "
                + largest.cause().summary();
        var subject =
                new Subject(topic, "errors/" + topic, new Permission(AclOperation.READ, ResourceType.TOPIC, topic));
        return Finding.bad(subject, "records.failed", text).withCount(count);
    }

    /** Returns the large groups first. Only the magnitude counts, so that new letters rarely change the order. */
    static List<Group> group(List<Letter> letters) {
        Map<Cause, List<Letter>> byCause = new LinkedHashMap<>();
        letters.forEach(letter -> byCause.computeIfAbsent(letter.cause(), cause -> new ArrayList<>())
                .add(letter));
        return byCause.entrySet().stream()
                .map(each -> Group.of(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingInt(group -> -(int) Math.log10(group.count())))
                .toList();
    }
}
