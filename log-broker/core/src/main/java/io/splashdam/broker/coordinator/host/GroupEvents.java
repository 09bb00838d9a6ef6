package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.coordinator.GroupListener;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.RepeatLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs events of consumer groups that operators look for: rebalances with their reasons, and expired members and
 * offsets.
 */
public final class GroupEvents implements GroupListener {
    private static final Logger LOG = LoggerFactory.getLogger(GroupEvents.class);

    private final GroupListener counting;

    /**
     * Creates the listener.
     *
     * @param counting receives the same events
     */
    public GroupEvents(GroupListener counting) {
        this.counting = counting;
    }

    @Override
    public void onRebalanceStarted(String groupId, int oldGeneration, String reason) {
        counting.onRebalanceStarted(groupId, oldGeneration, reason);
        LOG.info(EventLine.of("group.rebalancing")
                .with("group", groupId)
                .with("generation", oldGeneration)
                .with("reason", reason)
                .toString());
    }

    @Override
    public void onGeneration(String groupId, int generation, int members) {
        counting.onGeneration(groupId, generation, members);
        LOG.info(EventLine.of("group.rebalanced")
                .with("group", groupId)
                .with("generation", generation)
                .with("members", members)
                .toString());
    }

    @Override
    public void onMemberExpired(String groupId, String memberId) {
        counting.onMemberExpired(groupId, memberId);
        LOG.info(EventLine.of("group.member.expired")
                .with("group", groupId)
                .with("member", memberId)
                .toString());
    }

    @Override
    public void onOffsetsExpired(String groupId, int offsets) {
        counting.onOffsetsExpired(groupId, offsets);
        LOG.info(EventLine.of("group.offsets.expired")
                .with("group", groupId)
                .with("offsets", offsets)
                .toString());
    }

    @Override
    public void onSwapFailed(String reason) {
        RepeatLog.of(GroupEvents.class)
                .warn(
                        "{}",
                        EventLine.of("group.swap.failed")
                                .with("reason", reason)
                                .with("remedy", "free space in the data directory, or new groups will be refused"));
    }
}
