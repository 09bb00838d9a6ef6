package io.splashdam.broker.coordinator.group.consumer;

/**
 * Describes the state of a group with the consumer protocol. It is computed from the members and epochs, and not
 * stored.
 */
public enum ConsumerGroupState {
    /** The group has no members. It may still have committed offsets. */
    EMPTY("Empty"),
    /** The target assignment does not include the latest changes yet. */
    ASSIGNING("Assigning"),
    /** The target assignment is complete. Some members have not reached it yet. */
    RECONCILING("Reconciling"),
    /** All members have their target assignment. */
    STABLE("Stable"),
    /** The group does not exist. */
    DEAD("Dead");

    private final String kafkaName;

    ConsumerGroupState(String kafkaName) {
        this.kafkaName = kafkaName;
    }

    /** Returns the name of the state in ConsumerGroupDescribe and ListGroups. */
    public String kafkaName() {
        return kafkaName;
    }
}
