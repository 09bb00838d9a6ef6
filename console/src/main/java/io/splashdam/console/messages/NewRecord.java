package io.splashdam.console.messages;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.console.read.Topics;
import io.splashdam.console.read.UnavailableException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds a record that the console is about to write. */
@SuppressWarnings("ArrayRecordComponent")
public record NewRecord(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<RecordHeader> headers) {
    /** Limits the headers that are copied. Empty ones take 40 times as much memory as they take in a batch. */
    public static final int MAX_HEADERS = 10_000;

    /** Copies a record. */
    public static NewRecord copyOf(RecordView record) {
        if (record.headerCount() > MAX_HEADERS) {
            throw new UnavailableException("the message has more than " + MAX_HEADERS + " headers");
        }
        return new NewRecord(record.timestampMs(), record.keyCopy(), record.valueCopy(), record.headers());
    }

    /** Returns a batch with only this record. */
    public ByteBuffer toBatch() {
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(BatchView.HEADER_BYTES));
        batch.append(timestampMs, key, value, headers);
        return batch.build();
    }

    /** Returns a sentence that says why this record must not be written to a partition, or null if it may be. */
    public @Nullable String obstacle(Topics.Limits limits, TopicImage topic, int partition) {
        if (topic.name().startsWith("__")) {
            return "The console does not write to the internal topic " + topic.name() + ".";
        }
        if (partition < 0 || partition >= topic.partitions()) {
            return "The topic " + topic.name() + " has no partition " + partition + ".";
        }
        if (key == null && limits.isCompacted()) {
            return "The topic " + topic.name() + " is compacted, so a message requires a key.";
        }
        int maxBytes = limits.maxMessageBytes();
        return toBatch().remaining() > maxBytes
                ? "The message exceeds max.message.bytes=" + maxBytes + " of " + topic.name() + "."
                : null;
    }
}
