package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.ConsumerGroupConfig;
import io.splashdam.broker.config.ConsumerGroupTimes;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.coordinator.assignor.Assignment;
import io.splashdam.broker.coordinator.assignor.PartitionAssignor;
import io.splashdam.broker.coordinator.group.consumer.ConsumerGroup.ResolvedRegex;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements the steps of a rebalance in a group with the consumer protocol. They are the same for members of both
 * protocols.
 *
 * <pre>
 *  subscriptions, regular expressions, topics ─► group epoch ─► target assignment ─► reconciliation of each member
 * </pre>
 *
 * <p>Pure: all changes are appended to a {@link GroupDraft}.
 */
public final class ConsumerRebalance {
    private final ConsumerGroupConfig config;
    private final GroupListener listener;

    /** Creates the rebalance logic for one shard, which reports rebalances to the listener. */
    public ConsumerRebalance(ConsumerGroupConfig config, GroupListener listener) {
        this.config = config;
        this.listener = listener;
    }

    /**
     * The effect of a request on the group.
     *
     * @param isOtherSubscription whether the member subscribes to other topics than before
     * @param needsEpoch whether the group needs a new epoch, and thus a new target assignment
     */
    record Change(boolean isOtherSubscription, boolean needsEpoch) {}

    /**
     * Stores a member's subscription.
     *
     * @param former the member before the request; null if it is new
     * @param isVisible tells which topics the member may describe; null for the classic protocol, which has no regular expressions
     */
    Change subscribe(
            GroupDraft draft,
            @Nullable ConsumerMember former,
            ConsumerMember member,
            ConsumerTimers timers,
            ClusterImage image,
            @Nullable Predicate<String> isVisible,
            ClockReading now) {
        String groupId = draft.group().groupId();
        MemberSubscription before = former == null ? MemberSubscription.NONE : former.subscription();
        MemberSubscription after = member.subscription();
        if (former == null || !before.equals(after)) {
            draft.append(ConsumerGroupRecords.member(groupId, member.memberId(), after));
        }
        boolean isRegexNew = !before.regexOrEmpty().equals(after.regexOrEmpty());
        if (isRegexNew) {
            removeUnusedRegexes(draft);
        }
        boolean hasMatchesChanged =
                isVisible != null && after.hasRegex() && resolve(draft, timers, image, isVisible, now);
        boolean isOther = isRegexNew || !before.topicNames().equals(after.topicNames());
        return new Change(isOther || hasMatchesChanged && after.hasRegex(), isOther || hasMatchesChanged);
    }

    /** Removes regular expressions that no member uses any more. */
    public void removeUnusedRegexes(GroupDraft draft) {
        ConsumerGroup group = draft.group();
        if (group.resolvedRegexes().isEmpty()) {
            return;
        }
        SortedSet<String> unused = new TreeSet<>(group.resolvedRegexes().keySet());
        unused.removeAll(group.regexes());
        unused.forEach(regex -> draft.append(ConsumerGroupRecords.regexTombstone(group.groupId(), regex)));
    }

    /**
     * Evaluates new regular expressions, and all of them if the topics have changed. Returns whether the matches of any
     * expression have changed.
     *
     * <p>Matching one topic name takes about a microsecond. The next evaluation is delayed by a millisecond for each
     * name, so that evaluations use less than a thousandth of the shard's time.
     */
    private static boolean resolve(
            GroupDraft draft,
            ConsumerTimers timers,
            ClusterImage image,
            Predicate<String> isVisible,
            ClockReading now) {
        if (draft.group().resolvedRegexes().isEmpty() && draft.group().regexes().isEmpty()) {
            return false;
        }
        SortedSet<String> regexes = draft.group().regexes();
        boolean isDue = timers.isResolutionDue(image, now.nowMs());
        if (!isDue && draft.group().resolvedRegexes().keySet().containsAll(regexes)) {
            return false;
        }
        List<String> candidates = TopicRegexes.candidates(image, isVisible);
        boolean hasChanged = false;
        for (String regex : regexes) {
            ResolvedRegex former = draft.group().resolvedRegexes().get(regex);
            if (former != null && !isDue) {
                continue;
            }
            SortedSet<String> topics = TopicRegexes.resolve(regex, candidates);
            if (former == null || !former.topics().equals(topics)) {
                hasChanged = true;
                ResolvedRegex resolved = new ResolvedRegex(topics, 0, now.wallMs());
                draft.append(ConsumerGroupRecords.regex(draft.group().groupId(), regex, resolved));
            }
        }
        if (isDue) {
            timers.resolvedImage = new WeakReference<>(image);
            timers.resolveNotBeforeMs =
                    now.nowMs() + (long) regexes.size() * image.topics().size();
        }
        return hasChanged;
    }

    /**
     * Increases the group epoch if members or topics have changed. The topics are only checked if the cluster metadata
     * is new.
     */
    void increaseEpochIfChanged(
            GroupDraft draft, boolean hasChanged, String reason, ConsumerTimers timers, ClusterImage image) {
        ConsumerGroup group = draft.group();
        boolean isOtherAssignor = group != draft.original() && !assignor(group).equals(assignor(draft.original()));
        if (!hasChanged && !isOtherAssignor && timers.checkedImage.get() == image) {
            return;
        }
        long hash = GroupTopics.metadataHash(group.topics(), image);
        if (hasChanged || isOtherAssignor || hash != group.metadataHash()) {
            increaseEpoch(draft, hash, hasChanged || isOtherAssignor ? reason : "topics have changed");
        }
        if (group.hasPartitionMetadata()) {
            draft.append(ConsumerGroupRecords.partitionMetadataTombstone(group.groupId()));
        }
        timers.checkedImage = new WeakReference<>(image);
    }

    /** Increases the group epoch. */
    public void increaseEpoch(GroupDraft draft, long metadataHash, String reason) {
        ConsumerGroup group = draft.group();
        listener.onRebalanceStarted(group.groupId(), group.epoch(), reason);
        draft.append(ConsumerGroupRecords.group(group.groupId(), group.epoch() + 1, metadataHash));
    }

    private String assignor(ConsumerGroup group) {
        String preferred = group.preferredAssignor();
        return preferred == null ? config.assignors().get(0) : preferred;
    }

    /** Computes the target assignment for the current group epoch, unless the last one was computed too recently. */
    void assign(GroupDraft draft, ClusterImage image, ClockReading now) {
        ConsumerGroup group = draft.group();
        if (group.assignmentEpoch() >= group.epoch() || isTooEarly(group, image, now)) {
            return;
        }
        PartitionAssignor assignor =
                Objects.requireNonNullElse(PartitionAssignor.named(assignor(group)), PartitionAssignor.ALL.get(0));
        Map<String, Assignment> targets = assignor.assign(GroupTopics.spec(group, image));
        for (ConsumerMember member : group.members()) {
            String memberId = member.memberId();
            Assignment target = targets.getOrDefault(memberId, Assignment.EMPTY);
            if (!target.equals(group.targets().get(memberId))) {
                draft.append(ConsumerGroupRecords.targetMember(group.groupId(), memberId, target));
            }
        }
        draft.append(ConsumerGroupRecords.target(group.groupId(), group.epoch(), now.wallMs()));
        listener.onGeneration(group.groupId(), group.epoch(), group.size());
    }

    private boolean isTooEarly(ConsumerGroup group, ClusterImage image, ClockReading now) {
        int intervalMs = ConsumerGroupTimes.of(config, image.groupConfigs(group.groupId()))
                .assignmentIntervalMs();
        return group.assignmentTimestampMs() > 0 && now.isWithin(group.assignmentTimestampMs(), intervalMs);
    }

    /**
     * Reconciles the current assignment of one member with its target assignment. Returns null if the member must
     * rejoin.
     *
     * @param owned the partitions that the member reports as owned; null if they have not changed
     */
    @Nullable
    ConsumerMember reconcile(
            GroupDraft draft,
            ConsumerMember member,
            boolean hasSubscriptionChanged,
            @Nullable Assignment owned,
            ClusterImage image) {
        ConsumerGroup group = draft.group();
        if (!hasSubscriptionChanged && member.current().isReconciledTo(group.assignmentEpoch())) {
            return member;
        }
        CurrentAssignment next = new Reconciliation(
                        member,
                        group.assignmentEpoch(),
                        group.target(member.memberId()),
                        GroupTopics.ids(group.topicsOf(member.subscription()), image),
                        group::isOwned,
                        owned)
                .step(hasSubscriptionChanged);
        if (next == null) {
            return null;
        }
        if (!next.equals(member.current())) {
            draft.appendLast(ConsumerGroupRecords.current(group.groupId(), member.memberId(), next));
        }
        return member.with(next);
    }
}
