package io.splashdam.streams.engine.operator;

import io.splashdam.state.RawStore;
import io.splashdam.streams.engine.time.CombinedWatermark;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Follows a source with watermarks. Forwards its records and tracks the latest timestamp of each topic. These
 * timestamps are kept in a store, so that a restarted task knows the progress of a partition before it has read any
 * records.
 *
 * <pre>
 *   topic ─► latest timestamp:8
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
public final class WatermarkSource implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final RawStore store;
    private final Map<String, Long> kept = new HashMap<>();

    private WatermarkSource(OperatorContext context, String store) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.store = context.store(store);
    }

    /** Returns a factory for an operator that keeps the latest timestamps in {@code store}. */
    public static OperatorFactory of(String store) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return new WatermarkSource(context, store);
            }

            @Override
            public boolean emitsWatermarks() {
                return true;
            }

            @Override
            public boolean runsUserCode() {
                return false;
            }

            @Override
            public OrderUse orderUse() {
                return OrderUse.NONE;
            }
        };
    }

    /** Restores the latest timestamp of a topic from an earlier run. Called when the task begins to read the topic. */
    public void restore(String topic, CombinedWatermark inputs) {
        byte[] value = store.get(topic.getBytes(StandardCharsets.UTF_8));
        if (value != null) {
            long latestMs = ByteBuffer.wrap(value).getLong();
            kept.put(topic, latestMs);
            inputs.restore(topic, latestMs);
        }
    }

    @Override
    public void process(Row in) {
        output.forward(in);
        String topic = Objects.requireNonNull(in.origin()).topic();
        taskProgress.watermarks().onRecordsRead(topic, in.timestampMs(), taskProgress.wallClockMs());
        kept.putIfAbsent(topic, TaskProgress.NONE);
    }

    @Override
    public void readAhead(NextKeys keys) {
        output.readAhead(keys);
    }

    @Override
    public void flush() {
        kept.replaceAll((topic, before) -> {
            long latestMs = taskProgress.watermarks().latestMs(topic);
            if (latestMs > before) {
                store.put(
                        topic.getBytes(StandardCharsets.UTF_8),
                        ByteBuffer.allocate(Long.BYTES).putLong(latestMs).array());
            }
            return Math.max(before, latestMs);
        });
    }
}
