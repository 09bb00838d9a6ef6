package io.splashdam.engine.async;

import io.splashdam.engine.async.CallOrder.QueuedCall;
import io.splashdam.engine.operator.DerivedRecordNumbers.ParentRecord;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.serde.Codec;
import io.splashdam.streams.kstream.AsyncCall;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Holds a record during its call, with the context that is needed to forward the result later.
 *
 * <p>Owned by the task's thread.
 */
final class Call {
    final @Nullable Object key;
    final @Nullable Object value;
    final long timestampMs;
    final List<Header> headers;
    final String topic;
    final int partition;
    final long offset;
    final ParentRecord parent;
    final String part;
    // The original bytes are kept, because serializing the key again may give different ones.
    private final byte @Nullable [] keyBytes;
    private final @Nullable Codec<?> keySerde;
    private final byte @Nullable [] readKey;
    private final byte @Nullable [] readValue;
    private final boolean wasRead;

    private @Nullable QueuedCall<Call> place;

    // The running attempt, or the last one.
    @Nullable
    Attempt attempt;

    long retryMs;
    int attempts;

    @Nullable
    Object result;

    @Nullable
    RuntimeException failure;

    /**
     * Copies a row and its context.
     *
     * @param keepsRead whether to keep the bytes of the input record for the exception handler
     */
    Call(RecordBatch in, int row, TaskProgress taskProgress, String part, boolean keepsRead) {
        RecordBatch source = taskProgress.currentBatch();
        int read = source == null ? -1 : source.rowOf(in.origin(row));
        this.key = in.keys().get(row);
        this.value = in.values().get(row);
        this.keyBytes = in.keys().copyOfBytes(row);
        this.keySerde = in.keys().serde();
        this.timestampMs = in.timestampMs(row);
        this.headers = in.headers(row);
        this.topic = taskProgress.topic();
        this.partition = taskProgress.partition();
        // A record that does not come from a topic has no offset.
        this.offset = source == null ? TaskProgress.NONE : taskProgress.offset(in.origin(row));
        this.parent = taskProgress.parentRecord();
        this.part = part;
        this.wasRead = read >= 0;
        this.readKey = keepsRead && source != null && read >= 0 ? source.keys().copyOfBytes(read) : null;
        this.readValue =
                keepsRead && source != null && read >= 0 ? source.values().copyOfBytes(read) : null;
    }

    void at(QueuedCall<Call> in) {
        place = in;
    }

    QueuedCall<Call> place() {
        QueuedCall<Call> in = place;
        if (in == null) {
            throw new IllegalStateException("Expected a call to have a place in the order, but it has none");
        }
        return in;
    }

    AsyncCall toAsyncCall() {
        return new AsyncCall(topic, partition, offset, part, timestampMs, new RecordHeaders(headers), attempts);
    }

    /** Restores the position that the task had when the record arrived. */
    void restoreProgress(TaskProgress taskProgress, RecordBatch read) {
        taskProgress.beginBatch(topic, partition, offset);
        taskProgress.currentBatch(null);
        if (wasRead) {
            read.clear();
            read.keys().addBytesOrNull(readKey);
            read.values().addBytesOrNull(readValue);
            read.endRow(timestampMs, 0);
            taskProgress.currentBatch(read);
        }
    }

    /** Replaces the content of the batch with this record and a new value. */
    void fill(RecordBatch batch, @Nullable Object newValue) {
        batch.clear();
        byte[] bytes = keyBytes;
        if (bytes == null) {
            batch.keys().addObject(key);
        } else {
            batch.keys().serde(keySerde);
            batch.keys().addBytes(bytes, 0, bytes.length);
        }
        batch.values().addObject(newValue);
        batch.endRow(timestampMs, 0);
        batch.setLastHeaders(headers);
    }
}
