package io.splashdam.console.topics;

import io.splashdam.broker.config.TopicConfig;
import io.splashdam.console.watch.Words;
import java.util.Optional;

/** Decides whether a change of one setting of a topic can lose records that would otherwise be kept. Pure. */
record RecordLoss(TopicConfig before, TopicConfig after) {
    /** Returns a sentence that says which records can be lost. */
    Optional<String> warning() {
        if (deletesMoreBy("retention.ms")) {
            return Optional.of("This change deletes the records that are older than "
                    + Words.duration((double) limit(after, "retention.ms")) + ".");
        }
        if (deletesMoreBy("retention.bytes")) {
            return Optional.of("This change deletes the oldest records of partitions with more than "
                    + Words.count(limit(after, "retention.bytes"), "byte") + ".");
        }
        if (after.isCompacted() && (!before.isCompacted() || falls("min.compaction.lag.ms"))) {
            return Optional.of("This change deletes records for whose key there is a later one.");
        }
        if (after.isCompacted() && falls("delete.retention.ms")) {
            return Optional.of("This change deletes tombstones earlier, so that slow consumers can miss deletions.");
        }
        if (becomes("unclean.leader.election.enable", "true")
                || becomes("durability", "os")
                || falls("min.insync.replicas")) {
            return Optional.of("With this change, a failure of brokers can lose acknowledged records.");
        }
        return Optional.empty();
    }

    private boolean deletesMoreBy(String name) {
        return after.isDeleted() && limit(after, name) < (before.isDeleted() ? limit(before, name) : Long.MAX_VALUE);
    }

    private boolean falls(String name) {
        return limit(after, name) < limit(before, name);
    }

    private boolean becomes(String name, String value) {
        return value(after, name).equals(value) && !value(before, name).equals(value);
    }

    /** A negative value means that there is no limit. */
    private static long limit(TopicConfig config, String name) {
        long limit = Long.parseLong(value(config, name));
        return limit < 0 ? Long.MAX_VALUE : limit;
    }

    private static String value(TopicConfig config, String name) {
        return config.describe().stream()
                .filter(each -> each.name().equals(name))
                .map(each -> String.valueOf(each.value()))
                .findFirst()
                .orElseThrow();
    }
}
