package io.splashdam.broker.cluster;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the topics that a broker must look at to apply an image.
 *
 * @param changed the topics that are new, or whose partitions or settings have changed
 * @param deleted the topics that no longer exist
 */
public record TopicChanges(List<TopicImage> changed, List<TopicImage> deleted) {
    /**
     * Compares two images. If the settings of this broker differ, all topics count as changed, because they inherit defaults
     * from them. Images share their unchanged topics, so the partitions of those are not visited.
     */
    public static TopicChanges between(ClusterImage before, ClusterImage after) {
        boolean hasSameDefaults = after.hasSameBrokerConfigs(before);
        List<TopicImage> changed = new ArrayList<>();
        int keptCount = 0;
        for (TopicImage topic : after.topics()) {
            TopicImage old = before.topic(topic.id());
            keptCount += old == null ? 0 : 1;
            if (!hasSameDefaults || !isSame(old, topic)) {
                changed.add(topic);
            }
        }
        List<TopicImage> deleted = keptCount == before.topics().size()
                ? List.of()
                : before.topics().stream()
                        .filter(topic -> after.topic(topic.id()) == null)
                        .toList();
        return new TopicChanges(changed, deleted);
    }

    private static boolean isSame(@Nullable TopicImage old, TopicImage topic) {
        // A single node avoids the method equals of the record, whose first call takes tens of milliseconds
        // (TopicChangesBenchmark).
        return old != null
                && old.partitions() == topic.partitions()
                && old.configs().equals(topic.configs())
                && old.assignment().equals(topic.assignment());
    }
}
