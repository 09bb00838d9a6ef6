package io.splashdam.broker.simulation.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Provides the time and the random numbers of a simulation, and runs its steps in the order of their times. */
public final class Timeline {
    private static final boolean IS_TRACING = Boolean.getBoolean("simulation.trace");

    /** More steps within one millisecond are taken as an endless loop. */
    private static final int MAX_STEPS_AT_ONCE = 50_000;

    private final Random random;
    private final Queue<Scheduled> queue = new PriorityQueue<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private long nowMs;
    private long scheduled;
    private int stepsAtOnce;
    private long digest;

    /** Represents a piece of work that nothing else interrupts, except a crash. */
    public interface Step {
        void run() throws IOException;
    }

    private record Scheduled(long dueMs, long number, Step step) implements Comparable<Scheduled> {
        @Override
        public int compareTo(Scheduled other) {
            return dueMs == other.dueMs ? Long.compare(number, other.number) : Long.compare(dueMs, other.dueMs);
        }
    }

    Timeline(long seed) {
        // The first numbers of Random are similar for consecutive seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    public long nowMs() {
        return nowMs;
    }

    public Random random() {
        return random;
    }

    public boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    /** Returns a random number. Both limits are included. */
    public int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }

    public <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public void after(long delayMs, Step step) {
        queue.add(new Scheduled(nowMs + delayMs, scheduled++, step));
    }

    void runFor(long durationMs) {
        long endMs = nowMs + durationMs;
        while (!queue.isEmpty() && queue.element().dueMs() <= endMs) {
            run(queue.remove());
        }
        nowMs = endMs;
    }

    private void run(Scheduled next) {
        stepsAtOnce = next.dueMs() == nowMs ? stepsAtOnce + 1 : 0;
        if (stepsAtOnce > MAX_STEPS_AT_ONCE) {
            throw new AssertionError("Expected time to pass, but it stays at " + nowMs);
        }
        nowMs = next.dueMs();
        digest = 31 * (31 * digest + nowMs) + next.number();
        try {
            next.step().run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Counts an event, so that tests can verify what the seeds have covered. */
    public void count(String event, Object subject) {
        counts.merge(event, 1L, Long::sum);
        trace(() -> event + ": " + subject);
    }

    /** Prints a line if the property {@code simulation.trace} is set. */
    public void trace(Supplier<String> line) {
        if (IS_TRACING) {
            System.out.println(nowMs + " " + line.get());
        }
    }

    Map<String, Long> counts() {
        return counts;
    }

    /** Returns a hash of the order and the times of all steps so far. */
    long digest() {
        return digest;
    }
}
