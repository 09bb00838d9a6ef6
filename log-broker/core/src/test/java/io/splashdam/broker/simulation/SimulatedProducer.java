package io.splashdam.broker.simulation;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.Ring;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Simulates an idempotent producer for one partition. It has up to five batches in flight and retries them in order.
 *
 * <p>It restarts with a new producer id after a permitted loss: a truncation, or a power loss with
 * {@code durability=os}.
 */
final class SimulatedProducer {
    private static final int MAX_IN_FLIGHT = 5;

    private final History history;
    private final LongSource ids;
    private final Deque<Batch> unacknowledged = new ArrayDeque<>();
    private long producerId;
    private int nextSequence;
    private boolean hasReset;

    /**
     * Only one batch is in flight until the first acknowledgement, because an unknown producer may start with any
     * sequence.
     */
    private boolean isKnown;

    interface LongSource {
        long next(int count);
    }

    private static final class Batch {
        final long firstValue;
        final int count;
        final int valueBytes;
        final int sequence;
        boolean isOnItsWay;

        Batch(long firstValue, int count, int valueBytes, int sequence) {
            this.firstValue = firstValue;
            this.count = count;
            this.valueBytes = valueBytes;
            this.sequence = sequence;
        }
    }

    /** @param ids generates producer ids and record ids that are unique in the simulation */
    SimulatedProducer(History history, LongSource ids) {
        this.history = history;
        this.ids = ids;
        this.producerId = ids.next(1);
    }

    History history() {
        return history;
    }

    /** Sends a new batch unless the limit of batches in flight is reached. */
    void send(Ring ring, Partition partition, int count, int valueBytes, long nowMs) {
        if (unacknowledged.size() < MAX_IN_FLIGHT) {
            Batch batch = new Batch(ids.next(count), count, valueBytes, nextSequence);
            nextSequence += count;
            for (int i = 0; i < count; i++) {
                history.send(batch.firstValue + i, nowMs);
            }
            unacknowledged.add(batch);
        }
        sendAgain(ring, partition, nowMs);
    }

    /** Sends the batches that are not in flight. Waits for older batches first, to preserve the order. */
    void sendAgain(Ring ring, Partition partition, long nowMs) {
        boolean mustWait = false;
        for (Batch batch : unacknowledged) {
            if (batch.isOnItsWay) {
                mustWait = !isKnown;
            } else if (!mustWait) {
                batch.isOnItsWay = true;
                if (!ring.tryAppend(partition, encode(batch, nowMs), true, new Reply(batch))) {
                    batch.isOnItsWay = false;
                    return;
                }
                if (hasReset) {
                    hasReset = false;
                    return;
                }
                mustWait = !batch.isOnItsWay || !isKnown;
            }
        }
    }

    private ByteBuffer encode(Batch batch, long nowMs) {
        BatchBuilder builder = new BatchBuilder(Integer.MAX_VALUE).producer(producerId, (short) 0, batch.sequence);
        builder.begin(ByteBuffer.allocate(BatchView.HEADER_BYTES + batch.count * (batch.valueBytes + 40)));
        for (int i = 0; i < batch.count; i++) {
            byte[] value = new byte[Math.max(8, batch.valueBytes)];
            for (int at = 8; at < value.length; at++) {
                value[at] = (byte) (batch.firstValue * 31 + i * 7L + at);
            }
            ByteBuffer.wrap(value).putLong(batch.firstValue + i);
            if (history.config().compact()) {
                appendKeyed(builder, batch.firstValue + i, value, nowMs);
            } else {
                builder.append(nowMs, null, value);
            }
        }
        return builder.build();
    }

    private void appendKeyed(BatchBuilder builder, long id, byte[] value, long nowMs) {
        byte[] key = {(byte) History.keyOf(id)};
        if (history.isTombstone(id)) {
            builder.append(nowMs, key, null, List.of(new RecordHeader("id", Arrays.copyOf(value, 8))));
        } else {
            builder.append(nowMs, key, value);
        }
    }

    /** The number that a record was given when it was sent. */
    static long idOf(RecordView record) {
        ByteBuffer value = record.value();
        return value != null
                ? value.getLong(value.position())
                : ByteBuffer.wrap(record.headers().get(0).value()).getLong();
    }

    /** Returns whether a response is outstanding. */
    boolean isWaiting() {
        return unacknowledged.stream().anyMatch(batch -> batch.isOnItsWay);
    }

    /** Called when the broker has stopped. Batches in flight will not get a response. */
    void disconnect() {
        unacknowledged.forEach(batch -> batch.isOnItsWay = false);
    }

    /** What was sent under this id may be lost, in whole or in part. */
    void beginAnew() {
        unacknowledged.clear();
        producerId = ids.next(1);
        nextSequence = 0;
        hasReset = true;
        isKnown = false;
    }

    private final class Reply implements AppendCallback {
        private final Batch batch;
        private final long sentBy = producerId;

        Reply(Batch batch) {
            this.batch = batch;
        }

        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            history.acknowledge(baseOffset, batch.firstValue, batch.count);
            unacknowledged.remove(batch);
            isKnown |= sentBy == producerId;
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            batch.isOnItsWay = false;
            if (sentBy != producerId) {
                return;
            }
            switch (error) {
                case KAFKA_STORAGE_ERROR -> {}
                case OUT_OF_ORDER_SEQUENCE_NUMBER -> outOfOrder(message);
                default -> throw new AssertionError("Expected no " + error + " for " + history + ": " + message);
            }
        }

        private void outOfOrder(String message) {
            boolean isBehindARefusal = false;
            for (Batch older : unacknowledged) {
                if (older == batch) {
                    break;
                }
                isBehindARefusal |= !older.isOnItsWay;
            }
            if (!isBehindARefusal && history.config().durability() == Durability.FSYNC) {
                throw new AssertionError("Expected the sequence of " + history + " to continue, but: " + message);
            }
            if (!isBehindARefusal) {
                beginAnew();
            }
        }
    }
}
