package io.splashdam.broker.coordinator.group.classic;

/**
 * Holds the deadlines of a group with the classic protocol, on the monotonic clock. {@link ClassicMember#NEVER} means
 * that a timer is not set.
 *
 * <p>Owned by its {@link ClassicGroup}.
 */
public final class ClassicTimers {
    /** When the join phase ends, even if some members have not rejoined. */
    long joinDeadlineMs = ClassicMember.NEVER;

    /**
     * Whether this is the first join phase of an empty group. It is extended while new members join ({@code
     * group.initial.rebalance.delay.ms}).
     */
    boolean isInitialDelay;

    /** The remaining time by which the first join phase of an empty group can be extended. */
    long initialDelayLeftMs;

    /** Whether a member has joined since the first join phase was last extended. */
    boolean hasNewMember;

    /** When members that have not sent SyncGroup are removed. */
    long syncDeadlineMs = ClassicMember.NEVER;
}
