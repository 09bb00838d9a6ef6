package io.splashdam.broker.coordinator;

/** Receives events of groups, for metrics and logs. Called by the coordinator's thread; must not block. */
public interface GroupListener {
    /** A listener that ignores all events. */
    GroupListener NONE = new GroupListener() {};

    /**
     * Called when a rebalance starts.
     *
     * @param reason explains the rebalance to operators
     */
    default void onRebalanceStarted(String groupId, int oldGeneration, String reason) {}

    /** Called when a new generation has started. With 0 members, the group is now empty. */
    default void onGeneration(String groupId, int generation, int members) {}

    /** Called when a member is removed because it did not send a request in time. */
    default void onMemberExpired(String groupId, String memberId) {}

    /**
     * Called when offsets of a group have expired.
     *
     * @param offsets the number of deleted offsets
     */
    default void onOffsetsExpired(String groupId, int offsets) {}

    /** Called when idle groups stay on the heap, because their swap file cannot be written. */
    default void onSwapFailed(String reason) {}
}
