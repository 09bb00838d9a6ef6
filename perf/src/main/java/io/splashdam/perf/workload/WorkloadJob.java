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

/** Combines a workload with an input, and computes its exact results. */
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
        return workload.topology(inputs, output);
    }

    @Override
    public boolean emitsUpdates() {
        return workload.emitsUpdates();
    }

    @Override
    public int numberedKeys() {
        return workload == Workload.LARGESTATE ? (int) Inputs.keysOfLargeState(records) : 0;
    }

    /** Holds little in memory, because the resident memory of this process may be measured afterwards. */
    @Override
    public void computeResults(BiConsumer<byte[], byte[]> results) {
        switch (workload) {
            case ORDERS, ENRICHMENT, FOREIGNKEY, CLEANUP -> ShopLoop.run(workload, this::generate, results);
            case WORDCOUNT -> countWords(results);
            case COUNT -> countKeys(Inputs.rows(records), results);
            case LARGESTATE -> countKeys(numberedKeys(), results);
            case WINDOW, SESSIONS -> countWindows(results);
            case MAP ->
                generate((topic, timestampMs, key, value) -> map(wrap(key).array(), value, results));
            case TABLEJOIN -> generate(tableJoin(results));
            case STREAMJOIN -> generate(streamJoin(results));
        }
    }

    private void countWords(BiConsumer<byte[], byte[]> results) {
        Map<String, Long> counts = new HashMap<>();
        generate((topic, timestampMs, key, line) -> {
            for (String word : new String(line, StandardCharsets.UTF_8).split(" ", -1)) {
                counts.merge(word, 1L, Long::sum);
            }
        });
        counts.forEach((word, count) -> results.accept(word.getBytes(StandardCharsets.UTF_8), bytes(count)));
    }

    private void countKeys(long keys, BiConsumer<byte[], byte[]> results) {
        int[] counts = new int[(int) keys];
        generate((topic, timestampMs, key, value) ->
                counts[Inputs.numberOf(Objects.requireNonNull(key), 0, key.length)]++);
        for (int number = 0; number < counts.length; number++) {
            if (counts[number] > 0) {
                results.accept(Inputs.key(number), bytes(counts[number]));
            }
        }
    }

    /** The records of one key in one window or session. */
    private record Window(long firstMs, long lastMs, long count) {}

    /** Timestamps only grow, so only the last window of a key can get more records. */
    private void countWindows(BiConsumer<byte[], byte[]> results) {
        Map<ByteBuffer, Window> lastWindows = new HashMap<>();
        BiConsumer<ByteBuffer, Window> emit =
                (key, window) -> results.accept(windowedKey(key.array(), window), bytes(window.count()));
        generate((topic, timestampMs, key, value) -> {
            Window last = lastWindows.get(wrap(key));
            if (last != null && contains(last, timestampMs)) {
                lastWindows.put(wrap(key), new Window(last.firstMs(), timestampMs, last.count() + 1));
                return;
            }
            if (last != null) {
                emit.accept(wrap(key), last);
            }
            lastWindows.put(wrap(key), new Window(timestampMs, timestampMs, 1));
        });
        lastWindows.forEach(emit);
    }

    private boolean contains(Window window, long timestampMs) {
        return workload == Workload.SESSIONS
                ? timestampMs - window.lastMs() <= Workload.SESSION_GAP.toMillis()
                : windowStartMs(timestampMs) == windowStartMs(window.firstMs());
    }

    /** Returns a key in the format of Kafka's windowed serdes. */
    private byte[] windowedKey(byte[] key, Window window) {
        return workload == Workload.SESSIONS
                ? concat(key, concat(bytes(window.lastMs()), bytes(window.firstMs())))
                : concat(key, bytes(windowStartMs(window.firstMs())));
    }

    private static long windowStartMs(long timestampMs) {
        return timestampMs - timestampMs % Workload.WINDOW_SIZE.toMillis();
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

    private static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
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
