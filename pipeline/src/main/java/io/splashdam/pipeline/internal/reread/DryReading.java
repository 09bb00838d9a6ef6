package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes records to a receiver instead of a topic, and ignores offsets. Used by one thread.
 *
 * @param rejections receives the place and the reason of each record that cannot be parsed
 */
public record DryReading(Consumer<SourceRecord> receiver, BiConsumer<String, String> rejections)
        implements SourceOutput {
    /** Creates a reading that ignores the records that cannot be parsed. */
    public DryReading(Consumer<SourceRecord> receiver) {
        this(receiver, (_, _) -> {});
    }

    @Override
    public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
        receiver.accept(record);
        return true;
    }

    @Override
    public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
        rejections.accept(place, reason);
    }

    @Override
    public void setOffset(String sourcePartition, @Nullable String offset) {}
}
