package io.splashdam.broker.coordinator.share;

/**
 * Holds a change of a share partition, as in a record of the state topic.
 *
 * @param snapshotEpoch the epoch of the snapshot that it follows
 * @param change its state epoch is not stored. Its start offset is {@link ShareState#UNKNOWN} if that stays the same
 */
public record ShareUpdate(int snapshotEpoch, int leaderEpoch, ShareState change) {}
