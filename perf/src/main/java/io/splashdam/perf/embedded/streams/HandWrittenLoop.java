package io.splashdam.perf.embedded.streams;

import io.splashdam.perf.workload.Inputs;
import io.splashdam.perf.workload.ShopLoop;
import io.splashdam.perf.workload.Workload;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The workloads written by hand: one thread, inputs in memory, HashMaps, and no log. The difference to this throughput
 * is the cost of the streams engine.
 */
final class HandWrittenLoop {
    private static final int ROUNDS = 3;
    private static final long WINDOW_MS = 10_000;
    private static final long GAP_MS = 5_000;
    private static final int TABLE = 1;

    private final Map<String, long[]> counts = new HashMap<>();
    private final Map<String, String> rows = new HashMap<>();
    private final Map<String, String> unmatched = new HashMap<>();
    private final Map<String, List<long[]>> sessions = new HashMap<>();
    private long outputs;

    private HandWrittenLoop() {}

    private record Input(int topic, long timestampMs, byte[] key, byte[] value) {}

    /** Holds the rate of a round, and the CPU time of its thread. */
    record Round(double perS, double cpuSPerMillion) {}

    /** Returns the median of several rounds with the same inputs. */
    static Round measure(Workload workload, long count, long seed) {
        List<Input> inputs = new ArrayList<>();
        Inputs.generate(
                workload,
                count,
                seed,
                (topic, timestampMs, key, value) ->
                        inputs.add(new Input(topic, timestampMs, key == null ? new byte[0] : key, value)));
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        List<Round> rounds = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            long startNs = System.nanoTime();
            long startCpuNs = threads.getCurrentThreadCpuTime();
            HandWrittenLoop loop = new HandWrittenLoop();
            loop.run(workload, inputs);
            rounds.add(new Round(
                    count / ((System.nanoTime() - startNs) / 1e9),
                    (threads.getCurrentThreadCpuTime() - startCpuNs) / 1e3 / count));
            if (!workload.isJson()) {
                loop.expect(workload, count);
            }
        }
        rounds.sort(Comparator.comparingDouble(Round::perS));
        return rounds.get(ROUNDS / 2);
    }

    private void run(Workload workload, List<Input> inputs) {
        if (workload.isJson()) {
            ShopLoop.run(
                    workload,
                    loop -> inputs.forEach(in -> loop.append(in.topic(), in.timestampMs(), in.key(), in.value())),
                    (key, value) -> outputs += key.length + value.length);
        } else {
            inputs.forEach(input -> accept(workload, input));
        }
    }

    private void accept(Workload workload, Input in) {
        switch (workload) {
            case WORDCOUNT -> {
                for (String word : text(in.value()).split(" ", -1)) {
                    increment(word);
                }
            }
            case MAP -> map(text(in.value()));
            case COUNT, LARGESTATE -> increment(text(in.key()));
            case WINDOW -> increment(text(in.key()) + '@' + in.timestampMs() / WINDOW_MS);
            case SESSIONS -> session(text(in.key()), in.timestampMs());
            case TABLEJOIN -> join(in);
            case STREAMJOIN -> meet(text(in.key()), text(in.value()));
            default -> throw new IllegalArgumentException("Expected a workload of texts, but got " + workload);
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private void increment(String key) {
        counts.computeIfAbsent(key, any -> new long[1])[0]++;
    }

    private void map(String value) {
        if ((value.charAt(0) & 1) == 0) {
            emit(value.toUpperCase(Locale.ROOT));
        }
    }

    private void emit(String value) {
        outputs += value.isEmpty() ? 0 : 1;
    }

    /** Adds a record to a session. Timestamps only grow here, so only the last session of a key can be extended. */
    private void session(String key, long timestampMs) {
        List<long[]> known = sessions.computeIfAbsent(key, any -> new ArrayList<>());
        long[] last = known.isEmpty() ? null : known.getLast();
        if (last == null || timestampMs - last[0] > GAP_MS) {
            known.add(new long[] {timestampMs, 1});
        } else {
            last[0] = timestampMs;
            last[1]++;
        }
    }

    private void join(Input in) {
        if (in.topic() == TABLE) {
            rows.put(text(in.key()), text(in.value()));
        } else {
            emit(text(in.value()) + rows.get(text(in.key())));
        }
    }

    private void meet(String key, String value) {
        String other = unmatched.remove(key);
        if (other == null) {
            unmatched.put(key, value);
        } else {
            emit(other + value);
        }
    }

    private void expect(Workload workload, long inputs) {
        long found = outputs
                + counts.values().stream().mapToLong(count -> count[0]).sum()
                + sessions.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(session -> session[1])
                        .sum();
        if (found != workload.target(inputs)) {
            throw new IllegalStateException("Expected the hand-written loop to account for " + workload.target(inputs)
                    + " of " + workload + ", but it found " + found);
        }
    }
}
