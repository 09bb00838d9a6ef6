package io.splashdam.pipeline.reread;

import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a source to its end, and writes nothing to the log. Used by one thread. */
public final class DryReading implements SourceOutput {

    private static final long BYTES_PER_POLL = 1 << 20;

    private final Consumer<SourceRecord> receiver;

    private DryReading(Consumer<SourceRecord> receiver) {
        this.receiver = receiver;
    }

    /** Passes the records that follow some offsets to a receiver. Input that cannot be parsed is left out. */
    static void read(SourceConnector connector, Map<String, String> offsets, Consumer<SourceRecord> receiver)
            throws IOException {
        var output = new DryReading(receiver);
        try (Source source = connector.once().open(offsets)) {
            while (!source.isExhausted()) {
                source.poll(output, BYTES_PER_POLL);
            }
        }
    }

    /** Returns true if a source has records that follow some offsets. */
    public static boolean hasRecords(SourceConnector connector, Map<String, String> offsets) throws IOException {
        var count = new LongAdder();
        read(connector, offsets, any -> count.increment());
        return count.sum() > 0;
    }

    @Override
    public void add(String sourcePartition, SourceRecord record) {
        receiver.accept(record);
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {}

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {}
}
