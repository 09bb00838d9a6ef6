package io.splashdam.broker.replication;

import io.splashdam.broker.log.LeaderEpochs;
import java.nio.ByteBuffer;

/**
 * Describes the log of a replica, so that another broker can compare it with its own (KIP-966).
 *
 * @param state whether the log may have lost records
 * @param endOffset the log end offset
 * @param epochs the leader epochs of the records
 */
public record ReplicaLog(State state, long endOffset, LeaderEpochs epochs) {
    /** Stands for the log of a broker that does not describe it, like Apache Kafka. */
    public static final ReplicaLog UNKNOWN = new ReplicaLog(State.INCOMPLETE, -1, LeaderEpochs.NONE);

    /** Specifies whether a log has all records that its replica has ever acknowledged. The ordinal is sent to peers. */
    public enum State {
        /** It has them. */
        COMPLETE,
        /** It may have lost some with a replaced disk or with the page cache. */
        UNCERTAIN,
        /** It has lost some by damage, and must not lead. */
        INCOMPLETE
    }

    /** Returns whether another log has all records of this one, apart from deleted ones. */
    boolean isPrefixOf(ReplicaLog other) {
        int othersEpoch = other.epochs.at(endOffset - 1);
        return endOffset <= other.endOffset && (lastEpoch() == othersEpoch || lastEpoch() < 0 || othersEpoch < 0);
    }

    /** Returns whether another log continues this one, or differs from it and ends in a later leader epoch. */
    boolean isBehind(ReplicaLog other) {
        return !other.isPrefixOf(this) && (isPrefixOf(other) || lastEpoch() < other.lastEpoch());
    }

    private int lastEpoch() {
        return epochs.at(endOffset - 1);
    }

    /** Returns the state, the end offset, and each epoch with its start offset. */
    public byte[] encode() {
        int count = epochs.epochs().length;
        ByteBuffer bytes = ByteBuffer.allocate(1 + Long.BYTES + count * (Integer.BYTES + Long.BYTES));
        bytes.put((byte) state.ordinal()).putLong(endOffset);
        for (int i = 0; i < count; i++) {
            bytes.putInt(epochs.epochs()[i]).putLong(epochs.startOffsets()[i]);
        }
        return bytes.array();
    }

    /** Reverses {@link #encode}. */
    public static ReplicaLog decode(byte[] encoded) {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        State state = State.values()[bytes.get()];
        long endOffset = bytes.getLong();
        LeaderEpochs epochs = LeaderEpochs.NONE;
        while (bytes.hasRemaining()) {
            epochs = epochs.assign(bytes.getInt(), bytes.getLong());
        }
        return new ReplicaLog(state, endOffset, epochs);
    }

    @Override
    public String toString() {
        return endOffset < 0 ? "unknown" : "end " + endOffset + " in epoch " + lastEpoch() + " " + state;
    }
}
