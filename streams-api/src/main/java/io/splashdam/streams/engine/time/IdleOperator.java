package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.plan.order.Observers;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Advances the stream time of an operator that holds time and gets no records, because later windows would wait for it
 * indefinitely. It takes the time that its other tasks and the later windows had a minute ago, so a producer may lag by
 * that minute (docs/internals/order.md#holds).
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class IdleOperator {
    static final long IDLE_AFTER_MS = 60_000;

    private final EventClock clock;
    private final Map<String, Set<String>> entries;
    private PendingTime time = new PendingTime();

    /** The times of the others since the last record, for up to {@link #IDLE_AFTER_MS}. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    private List<EventClock> followers = List.of();
    private long received;
    private boolean wasActive = true;

    /** The number of the task, or -1 if the operator does not commit what it has taken. */
    private int task = -1;

    /** The greatest time that the operator has taken from the others, also in earlier runs. */
    private long takenMs = WatermarkInput.NONE;

    private record Sample(long timeMs, long readAtMs) {}

    /** @param entries see {@link Observers#awaitingEntries} */
    IdleOperator(EventClock clock, Map<String, Set<String>> entries) {
        this.clock = clock;
        this.entries = entries;
    }

    String node() {
        return clock.node;
    }

    /** Commits the time that the operator has taken. It depends on the wall clock, so a replay has to repeat it. */
    void keepIn(OperatorTimes kept, String store, int ofTask) {
        task = ofTask;
        kept.keepAside(
                store + OperatorTimes.FOLLOWED, () -> takenMs, committedMs -> takenMs = Math.max(takenMs, committedMs));
    }

    /** Returns false while a replay has yet to reach the time that the operator had taken before. */
    boolean hasRepeated(ApplicationClock application) {
        return takenMs >= application.earlierIdleMs(task);
    }

    /** Returns the applications whose commits are needed: none if a record has arrived since the last call. */
    public Set<String> takeNeededApplications() {
        boolean isQuiet = !wasActive && holdsTime();
        wasActive = false;
        return isQuiet ? entries.keySet() : Set.of();
    }

    /** Notes the times in the commits of an application, but none after {@code maxMs}. */
    public void onCommits(String applicationId, List<CommitMetadata> commits, long nowMs, long maxMs) {
        Set<String> awaiting = entries.getOrDefault(applicationId, Set.of());
        commits.stream()
                .flatMap(commit -> commit.emittedMs().entrySet().stream())
                .filter(entry -> awaiting.contains(
                        entry.getKey().substring(Math.max(0, entry.getKey().indexOf(OperatorTimes.PREFIX)))))
                .mapToLong(entry -> Math.min(maxMs, entry.getValue()))
                .filter(timeMs -> timeMs > clock.passedMs && holdsTime())
                .filter(timeMs -> samples.isEmpty() || timeMs > samples.getLast().timeMs)
                .max()
                .ifPresent(timeMs -> samples.add(new Sample(timeMs, nowMs)));
    }

    /** Returns true if the time still waits for the inputs; see {@link PendingTime}. */
    boolean advance(ApplicationClock application, long nowMs, long nextRound, LongUnaryOperator lowerBoundMs) {
        List<EventClock> slowest = slowest();
        long count = clock.received;
        for (EventClock each : slowest) {
            count += each.received;
        }
        if (count != received || !slowest.equals(followers)) {
            followers = slowest;
            received = count;
            wasActive = true;
            samples.clear();
            time = new PendingTime();
        }
        long dueMs = hasRepeated(application) ? WatermarkInput.NONE : application.earlierIdleMs(task);
        while (!time.isPending()
                && !samples.isEmpty()
                && Math.abs(nowMs - samples.getFirst().readAtMs) >= IDLE_AFTER_MS) {
            dueMs = Math.max(dueMs, samples.remove().timeMs);
        }
        time.offer(dueMs, nextRound);
        time.advance(lowerBoundMs);
        takenMs = Math.max(takenMs, time.reachedMs());
        followers.forEach(each -> each.followedMs = Math.max(each.followedMs, time.reachedMs()));
        return time.isPending();
    }

    /** Restored records hold time even if the operator has none, as after a takeover from Kafka Streams. */
    private boolean holdsTime() {
        return clock.ownHoldMs() != HeldTimes.NOTHING;
    }

    /** Returns the clocks that keep the operator back. A window has to close before suppress forwards it. */
    private List<EventClock> slowest() {
        return clock.windows.isEmpty()
                ? List.of(clock)
                : clock.windows.stream()
                        .filter(each -> each.unheldMs() <= clock.passedMs)
                        .toList();
    }
}
