package io.splashdam.streams.embedded;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogAdmin.OffsetWriter;
import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Appends records at chosen offsets. An empty batch covers each gap, as after compaction. Used by one thread. */
final class EmbeddedOffsetWriter implements OffsetWriter {
    private static final long MAX_BUFFERED_BYTES = 1 << 20;

    /** The offsets in a batch and in a segment are relative, and have 31 bits. */
    private static final long MAX_BUFFERED_OFFSETS = 1 << 30;

    private final LocalClient client;
    private final String topic;
    private final PartitionOutput buffered = new PartitionOutput(new OutputCompression());

    /** The partition of the buffered records. */
    private int partition = -1;

    /** The offset of the first buffered record. */
    private long written;

    EmbeddedOffsetWriter(LocalClient client, String topic) {
        this.client = client;
        this.topic = topic;
    }

    @Override
    public void append(int number, long offset, Row record) {
        moveTo(number, offset);
        buffered.append(record);
        if (buffered.bytes() >= MAX_BUFFERED_BYTES) {
            flush();
        }
    }

    @Override
    public void finish(List<Long> ends) {
        for (int number = 0; number < ends.size(); number++) {
            moveTo(number, ends.get(number));
        }
        flush();
    }

    private void moveTo(int number, long offset) {
        if (number != partition) {
            flush();
            partition = number;
            written = client.highWatermark(topic, number);
        }
        if (offset < nextOffset()) {
            throw new IllegalStateException("Expected an offset of " + topic + "-" + number + " from " + nextOffset()
                    + " on, but got " + offset);
        }
        while (nextOffset() < offset) {
            if (buffered.records() >= MAX_BUFFERED_OFFSETS) {
                flush();
            }
            buffered.skip(Math.min(offset, written + MAX_BUFFERED_OFFSETS) - nextOffset());
        }
    }

    private long nextOffset() {
        return written + buffered.records();
    }

    private void flush() {
        if (buffered.isEmpty()) {
            return;
        }
        try {
            client.appendBuilt(topic, partition, buffered.finish()).join();
        } catch (CompletionException e) {
            throw new LogAccessFailure(
                    "writing the copy of topic " + topic + " failed: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
        written = nextOffset();
        buffered.clear();
    }
}
