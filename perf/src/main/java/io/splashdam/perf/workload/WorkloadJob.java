package io.splashdam.perf.workload;

import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.streams.Topology;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Combines a workload with an input, and computes its exact results. Sessions are not supported. */
public record WorkloadJob(Workload workload, long records, long seed) implements Job {
    @Override
    public String name() {
        return workload.toString();
    }

    @Override
    public List<String> topics() {
        return Inputs.topics(workload, records);
    }

    @Override
    public void generate(InputReceiver receiver) {
        Inputs.generate(workload, records, seed, receiver);
    }

    @Override
    public Topology topology(List<String> inputs, String output) {
        return workload.topology(inputs, output, null);
    }

    @Override
    public boolean emitsUpdates() {
        return workload.emitsCounts();
    }

    @Override
    public void computeResults(BiConsumer<byte[], byte[]> results) {
        Map<ByteBuffer, Long> counts = new HashMap<>();
        generate(
                switch (workload) {
                    case WORDCOUNT -> (topic, timestampMs, key, line) -> countWords(line, counts);
                    case COUNT, LARGESTATE ->
                        (topic, timestampMs, key, value) -> counts.merge(wrap(key), 1L, Long::sum);
                    case WINDOW ->
                        (topic, timestampMs, key, value) -> counts.merge(windowed(key, timestampMs), 1L, Long::sum);
                    case MAP ->
                        (topic, timestampMs, key, value) -> map(wrap(key).array(), value, results);
                    case TABLEJOIN -> tableJoin(results);
                    case STREAMJOIN -> streamJoin(results);
                    default -> throw new IllegalStateException("Expected a workload with a reference, but got " + this);
                });
        counts.forEach((key, count) -> results.accept(
                key.array(), ByteBuffer.allocate(Long.BYTES).putLong(count).array()));
    }

    private static void countWords(byte[] line, Map<ByteBuffer, Long> counts) {
        for (String word : new String(line, StandardCharsets.UTF_8).split(" ", -1)) {
            counts.merge(wrap(word.getBytes(StandardCharsets.UTF_8)), 1L, Long::sum);
        }
    }

    /** Returns the key followed by the start of its window, which is the format of Kafka's windowed serde. */
    private static ByteBuffer windowed(byte @Nullable [] key, long timestampMs) {
        long startMs = timestampMs - timestampMs % Workload.WINDOW_SIZE.toMillis();
        return wrap(concat(
                wrap(key).array(),
                ByteBuffer.allocate(Long.BYTES).putLong(startMs).array()));
    }

    private static void map(byte[] key, byte[] value, BiConsumer<byte[], byte[]> results) {
        if (value[0] % 2 == 0) {
            String upper = new String(value, StandardCharsets.UTF_8).toUpperCase(Locale.ROOT);
            results.accept(key, upper.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** All rows are generated before the stream. */
    private static InputReceiver tableJoin(BiConsumer<byte[], byte[]> results) {
        Map<ByteBuffer, byte[]> rows = new HashMap<>();
        return (topic, timestampMs, key, value) -> {
            if (topic == 1) {
                rows.put(wrap(key), value);
            } else {
                results.accept(wrap(key).array(), concat(value, Objects.requireNonNull(rows.get(wrap(key)))));
            }
        };
    }

    /** Each key occurs once on the left, and then once on the right within the window of the join. */
    private static InputReceiver streamJoin(BiConsumer<byte[], byte[]> results) {
        Map<ByteBuffer, byte[]> lefts = new HashMap<>();
        return (topic, timestampMs, key, value) -> {
            if (topic == 0) {
                lefts.put(wrap(key), value);
            } else {
                results.accept(wrap(key).array(), concat(Objects.requireNonNull(lefts.remove(wrap(key))), value));
            }
        };
    }

    private static ByteBuffer wrap(byte @Nullable [] key) {
        return ByteBuffer.wrap(Objects.requireNonNull(key));
    }

    private static byte[] concat(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
