package io.splashdam.broker.coordinator.group.classic;

/**
 * Describes the state of a group with the classic protocol.
 *
 * <pre>
 *             first member joins                all joined, or timeout               leader's SyncGroup
 *   ┌───────┐ ─────────────────► ┌───────────┐ ───────────────────────► ┌──────────┐ ──────────────► ┌────────┐
 *   │ Empty │                    │ Preparing │                          │Completing│                 │ Stable │
 *   └───────┘ ◄───────────────── │ Rebalance │ ◄─────────────────────── │ Rebalance│                 └────────┘
 *       │        no members left └───────────┘  join, leave, expiry     └──────────┘                     │
 *       │                              ▲────────────────────────────────────────────────────────────────┘
 *       ▼ offsets expired, or deleted    join of the leader or with a changed subscription, leave, expiry
 *     Dead
 * </pre>
 */
public enum ClassicGroupState {
    /**
     * The group has no members. It may still have committed offsets, which expire some time after the last member left.
     */
    EMPTY("Empty"),
    /**
     * A rebalance has started. Heartbeat responses tell the members to rejoin, and JoinGroup requests wait for the
     * other members.
     */
    PREPARING_REBALANCE("PreparingRebalance"),
    /** All members have joined the new generation. SyncGroup requests wait for the leader's assignment. */
    COMPLETING_REBALANCE("CompletingRebalance"),
    /** All members have their assignment. */
    STABLE("Stable"),
    /** The group does not exist, or was deleted. */
    DEAD("Dead");

    private final String kafkaName;

    ClassicGroupState(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** Returns the name of the state in DescribeGroups and ListGroups. */
    public String kafkaName() {
        return kafkaName;
    }
}
