package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.config.GroupConfig;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.group.classic.ClassicGroup;
import io.splashdam.broker.coordinator.group.classic.ClassicGroupState;
import io.splashdam.broker.coordinator.group.classic.ConsumerSubscription;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import io.splashdam.broker.coordinator.group.offset.GroupStore.Stored;
import io.splashdam.broker.coordinator.group.offset.GroupStore.StoredOffset;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a committed offset expires (KIP-211).
 *
 * <p>An offset expires after {@code offsets.retention.minutes}. The start of this period depends on the group:
 *
 * <ul>
 * <li>empty classic group: when the last member left, or at the commit if that is later;
 * <li>stable consumer group: at the commit, for topics that no member subscribes to;
 * <li>group with the consumer or streams protocol, empty or not: at the commit, for topics that no member subscribes to;
 * <li>group that only has committed offsets: at the commit;
 * <li>group in a rebalance, or group of another protocol type with members: offsets do not expire.
 * </ul>
 *
 * <p>Times are measured on the monotonic clock, so that a change of the system time does not delete all offsets.
 */
final class OffsetRetention {
    private final GroupConfig config;

    OffsetRetention(GroupConfig config) {
        this.config = config;
    }

    /** Returns whether an offset of a group with the consumer or streams protocol has expired. */
    boolean isExpired(EpochGroup group, String topic, StoredOffset offset, ClockReading now) {
        return !group.isSubscribedTo(topic) && leftMs(null, offset, now.nowMs()) <= 0;
    }

    /** Returns the retention time that the client has requested, or the broker's default. */
    private long lifetimeMs(CommittedOffset committed) {
        return committed.expireTimestampMs() == CommittedOffset.NO_EXPIRY
                ? config.offsetsRetentionMs()
                : committed.expireTimestampMs() - committed.commitTimestampMs();
    }

    /** Returns a test for the topics whose offsets do not expire in a classic group. */
    static Predicate<String> keptTopics(ClassicGroup group) {
        boolean isInUse = !group.isIn(ClassicGroupState.EMPTY)
                && (!group.isIn(ClassicGroupState.STABLE) || !group.isConsumerGroup());
        return isInUse ? topic -> true : ConsumerSubscription.topicsOf(group);
    }

    /** Returns whether an offset of a classic group has expired, if its topic is not among {@link #keptTopics}. */
    boolean isExpired(ClassicGroup group, GroupStore store, StoredOffset offset, ClockReading now) {
        return leftMs(group.isIn(ClassicGroupState.EMPTY) ? store.group(group.groupId()) : null, offset, now.nowMs())
                <= 0;
    }

    /**
     * Returns the time until an offset expires, if no member subscribes to its topic.
     *
     * @param empty the stored state of an empty classic group; null for other groups
     */
    long leftMs(@Nullable Stored empty, StoredOffset offset, long nowMs) {
        long sinceMs = offset.committedAtMs();
        if (empty != null
                && empty.group().members().isEmpty()
                && offset.offset().expireTimestampMs() == CommittedOffset.NO_EXPIRY) {
            sinceMs = Math.max(sinceMs, empty.sinceMs());
        }
        return Math.max(0, lifetimeMs(offset.offset())) - (nowMs - sinceMs);
    }
}
