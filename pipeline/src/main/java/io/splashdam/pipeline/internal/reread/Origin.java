package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.task.SourceTopic;
import io.splashdam.pipeline.internal.task.TopicHistory;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Reads the files or the table of a source outside its task, and writes nothing to the log. Immutable.
 */
public record Origin(ConnectorDefinition source, SourceTopic use, TopicHistory history) {
    private static final long BYTES_PER_POLL = 1 << 20;

    /** Returns the parameters for reading the input that follows some offsets to its end. */
    public SourceConnector.Context context(Map<String, String> offsets) {
        return use.context(source.name(), offsets, true, history, () -> {});
    }

    /** Passes the records that follow some offsets to a receiver. Input that cannot be parsed is left out. */
    void read(Map<String, String> offsets, Consumer<SourceRecord> receiver) throws IOException {
        read(offsets, new DryReading(receiver));
    }

    void read(Map<String, String> offsets, DryReading output) throws IOException {
        try (Source open = Objects.requireNonNull(source.source()).open(context(offsets))) {
            boolean hasBacklog = true;
            while (hasBacklog) {
                hasBacklog = open.poll(output, BYTES_PER_POLL);
            }
        }
    }

    /** Returns true if records follow some offsets. */
    public boolean hasRecords(Map<String, String> offsets) throws IOException {
        var count = new LongAdder();
        read(offsets, any -> count.increment());
        return count.sum() > 0;
    }
}
