package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes records to a receiver instead of a topic, and ignores offsets and input that cannot be parsed. Used by one thread. */
public record DryReading(Consumer<SourceRecord> receiver) implements SourceOutput {
    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        receiver.accept(record);
        return true;
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {}

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {}
}
