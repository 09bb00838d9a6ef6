package io.splashdam.connect;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.util.Map;

/** Opens a connector without a pipeline, with the parameters that a pipeline would give it. Immutable. */
public record TestSource(
        SourceConnector connector,
        boolean isOnce,
        boolean isTable,
        Repeats repeats,
        SourceHistory history,
        Runnable wakeUp)
        implements SourceConnector {
    /** Returns the source of a service with an empty topic, or the argument if that has its parameters already. */
    public static TestSource of(SourceConnector connector) {
        return connector instanceof TestSource given
                ? given
                : new TestSource(connector, false, false, Repeats.COUNT, (fromMs, receiver) -> {}, () -> {});
    }

    public TestSource once() {
        return new TestSource(connector, true, isTable, repeats, history, wakeUp);
    }

    public TestSource asTable() {
        return new TestSource(connector, isOnce, true, Repeats.REPLACE, history, wakeUp);
    }

    public TestSource withRepeats(Repeats readers) {
        return new TestSource(connector, isOnce, isTable, readers, history, wakeUp);
    }

    public TestSource withHistory(SourceHistory topic) {
        return new TestSource(connector, isOnce, isTable, repeats, topic, wakeUp);
    }

    public TestSource withWakeUp(Runnable action) {
        return new TestSource(connector, isOnce, isTable, repeats, history, action);
    }

    @Override
    public Polled open(Context context) throws IOException {
        return open(context.offsets());
    }

    public Polled open(Map<String, String> offsets) throws IOException {
        return new Polled(connector.open(context(offsets, isOnce)), isOnce);
    }

    /** Opens the source at the offsets of an output, which also stands for the topic. */
    public Polled open(CollectingOutput output) throws IOException {
        return withHistory(output).open(output.offsets);
    }

    public InputReview review(Map<String, String> offsets) throws IOException {
        return ((RereadableSourceConnector) connector).review(context(offsets, true));
    }

    public Map<String, String> accept(Map<String, String> offsets) throws IOException {
        return ((RereadableSourceConnector) connector).accept(context(offsets, true));
    }

    private Context context(Map<String, String> offsets, boolean ends) {
        return new Context("NAME", Map.copyOf(offsets), ends, isTable, repeats, history, wakeUp);
    }

    /** Remembers the result of the last poll, as a task does. */
    public static final class Polled implements Source {
        private final Source source;
        private final boolean isOnce;
        private boolean hasBacklog = true;

        private Polled(Source source, boolean isOnce) {
            this.source = source;
            this.isOnce = isOnce;
        }

        @Override
        public boolean poll(SourceOutput output, long maxBytes) throws IOException {
            hasBacklog = !isExhausted() && source.poll(output, maxBytes);
            return hasBacklog;
        }

        public boolean hasBacklog() {
            return hasBacklog;
        }

        public boolean isExhausted() {
            return isOnce && !hasBacklog;
        }

        @Override
        public void onCommitted() throws IOException {
            source.onCommitted();
        }

        @Override
        public void close() throws IOException {
            source.close();
        }
    }
}
