package io.splashdam.broker.coordinator.group.streams;

/** Describes the state of a group with the streams protocol. It is computed from the members and epochs. */
public enum StreamsGroupState {
    /** The group has no members. It may still have committed offsets. */
    EMPTY("Empty"),
    /** Topics of the topology are missing or have the wrong number of partitions. */
    NOT_READY("NotReady"),
    /** The target assignment does not include the latest changes yet. */
    ASSIGNING("Assigning"),
    /** The target assignment is complete. Some members have not reached it yet. */
    RECONCILING("Reconciling"),
    /** All members have their target assignment. */
    STABLE("Stable"),
    /** The group does not exist. */
    DEAD("Dead");

    private final String kafkaName;

    StreamsGroupState(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** Returns the name of the state in StreamsGroupDescribe and ListGroups. */
    public String kafkaName() {
        return kafkaName;
    }
}
