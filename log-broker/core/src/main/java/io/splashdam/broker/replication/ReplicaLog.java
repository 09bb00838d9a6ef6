package io.splashdam.broker.replication;

import io.splashdam.broker.log.LeaderEpochs;
import java.nio.ByteBuffer;

/**
 * Describes the log of a replica, so that another broker can compare it with its own (KIP-966).
 *
 * @param state whether the log may have lost records
 * @param highWatermark the records below it are known to be committed
 * @param endOffset the log end offset
 * @param epochs the leader epochs of the records
 */
public record ReplicaLog(State state, long highWatermark, long endOffset, LeaderEpochs epochs) {
    /** Stands for the log of a broker that does not describe it, like Apache Kafka. */
    public static final ReplicaLog UNKNOWN = new ReplicaLog(State.INCOMPLETE, -1, -1, LeaderEpochs.NONE);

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
        return agreesWith(other, endOffset);
    }

    private boolean agreesWith(ReplicaLog other, long end) {
        int epoch = epochs.at(end - 1);
        int othersEpoch = other.epochs.at(end - 1);
        return end <= other.endOffset && (epoch == othersEpoch || epoch < 0 || othersEpoch < 0);
    }

    /**
     * Returns whether another log is preferable. If the two have diverged, the later epoch only decides after the high
     * watermarks, because a leader can commit records of earlier epochs without writing any.
     */
    boolean isBehind(ReplicaLog other) {
        if (isPrefixOf(other) || other.isPrefixOf(this)) {
            return endOffset < other.endOffset;
        }
        boolean hasOthersCommitted = other.agreesWith(this, other.highWatermark);
        return hasOthersCommitted == agreesWith(other, highWatermark)
                ? lastEpoch() < other.lastEpoch()
                : !hasOthersCommitted;
    }

    private int lastEpoch() {
        return epochs.at(endOffset - 1);
    }

    /** Returns the state, both offsets, and each epoch with its start offset. */
    public byte[] encode() {
        int count = epochs.epochs().length;
        ByteBuffer bytes = ByteBuffer.allocate(1 + 2 * Long.BYTES + count * (Integer.BYTES + Long.BYTES));
        bytes.put((byte) state.ordinal()).putLong(highWatermark).putLong(endOffset);
        for (int i = 0; i < count; i++) {
            bytes.putInt(epochs.epochs()[i]).putLong(epochs.startOffsets()[i]);
        }
        return bytes.array();
    }

    /** Reverses {@link #encode}. */
    public static ReplicaLog decode(byte[] encoded) {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        State state = State.values()[bytes.get()];
        long highWatermark = bytes.getLong();
        long endOffset = bytes.getLong();
        LeaderEpochs epochs = LeaderEpochs.NONE;
        while (bytes.hasRemaining()) {
            epochs = epochs.assign(bytes.getInt(), bytes.getLong());
        }
        return new ReplicaLog(state, highWatermark, endOffset, epochs);
    }

    @Override
    public String toString() {
        return endOffset < 0
                ? "unknown"
                : "end " + endOffset + " in epoch " + lastEpoch() + (state == State.INCOMPLETE ? ", cannot lead" : "");
    }
}
