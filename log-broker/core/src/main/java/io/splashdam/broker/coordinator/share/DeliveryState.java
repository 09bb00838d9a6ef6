package io.splashdam.broker.coordinator.share;

/** Lists the states of a record in a share partition, with the numbers that Kafka stores. */
public enum DeliveryState {
    /** The record can be delivered. */
    AVAILABLE(0),

    /** A member holds the lock of the record. This state is not stored. */
    ACQUIRED(1),

    /** A member has processed the record. */
    ACKNOWLEDGED(2),

    /** The record waits to be written to a dead letter topic. Only Kafka's brokers store this state (KIP-1191). */
    ARCHIVING(3),

    /** The record is not delivered again: it was rejected, has used up its deliveries, or does not exist. */
    ARCHIVED(4);

    private final byte code;

    DeliveryState(int code) {
        this.code = (byte) code;
    }

    /**
     * Returns the state with this number.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static DeliveryState of(byte code) {
        for (DeliveryState state : values()) {
            if (state.code == code) {
                return state;
            }
        }
        throw new IllegalArgumentException("Expected a delivery state from 0 to 4, but found " + code);
    }

    /** Returns the number in requests and records. */
    public byte code() {
        return code;
    }
}
