package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Orders the records of several partitions: the next record always comes from the partition whose next record is the
 * oldest. Records that exist in the log are always waited for. For records that have not been written yet, the others
 * wait until their partition has been empty for {@code max.task.idle.ms} (KIP-695).
 *
 * <pre>
 *   a  5 7 9      ─► 5 (a)  6 (b)  7 (a)     9 (a) follows only when b has been read to its end
 *   b  6          ─┘
 * </pre>
 *
 * <p>Owned by the stream thread. Reads no clock.
 */
final class InputOrder {
    /** With this value of {@code max.task.idle.ms}, only the records that have been read are ordered. */
    static final long NEVER_WAIT = -1;

    private static final long NOT_EMPTY = Long.MIN_VALUE;

    private final long maxIdleMs;
    private final Predicate<TopicPartition> isReadToEnd;

    // Each input is in one of these three places.
    private final PriorityQueue<Input> ready = new PriorityQueue<>();
    private final List<Input> empty = new ArrayList<>();
    private @Nullable Input current;

    private final int inputCount;
    private boolean isWaiting;
    private long nowMs;

    private static final class Input implements Comparable<Input> {
        final InputQueue queue;
        final int rank;
        long emptySinceMs = NOT_EMPTY;

        Input(InputQueue queue, int rank) {
            this.queue = queue;
            this.rank = rank;
        }

        @Override
        public int compareTo(Input other) {
            int order = Long.compare(queue.nextTimestampMs(), other.queue.nextTimestampMs());
            return order != 0 ? order : Integer.compare(rank, other.rank);
        }
    }

    /**
     * @param queues if timestamps are equal, the records of an earlier queue come first
     * @param isReadToEnd returns false if the log may have records of a partition that are not in its queue yet
     */
    InputOrder(List<InputQueue> queues, long maxIdleMs, Predicate<TopicPartition> isReadToEnd) {
        this.maxIdleMs = maxIdleMs;
        this.isReadToEnd = isReadToEnd;
        this.inputCount = queues.size();
        queues.forEach(queue -> empty.add(new Input(queue, empty.size())));
    }

    /**
     * Looks at the empty queues again. Must be called before {@link #next} if records were added or time has passed.
     */
    void refresh(long timeMs) {
        nowMs = timeMs;
        putBackCurrent();
        for (int i = empty.size() - 1; i >= 0; i--) {
            Input input = empty.get(i);
            if (input.queue.hasNext()) {
                input.emptySinceMs = NOT_EMPTY;
                ready.add(empty.remove(i));
            } else if (input.emptySinceMs == NOT_EMPTY) {
                input.emptySinceMs = nowMs;
            }
        }
        isWaiting = false;
        for (int i = 0; i < empty.size() && !ready.isEmpty() && !isWaiting; i++) {
            isWaiting = isAwaited(empty.get(i));
        }
    }

    /** Returns the queue whose record is next, or null if there is none or an older one may still arrive. */
    @Nullable
    InputQueue next() {
        Input last = current;
        if (last != null && last.queue.hasNext() && (inputCount == 1 || isOldest(last))) {
            return last.queue;
        }
        putBackCurrent();
        current = isWaiting ? null : ready.poll();
        return current == null ? null : current.queue;
    }

    private boolean isOldest(Input input) {
        Input other = ready.peek();
        return other == null || input.compareTo(other) < 0;
    }

    private void putBackCurrent() {
        Input last = current;
        current = null;
        if (last != null && last.queue.hasNext()) {
            ready.add(last);
        } else if (last != null) {
            last.emptySinceMs = nowMs;
            empty.add(last);
            isWaiting = !ready.isEmpty() && isAwaited(last);
        }
    }

    private boolean isAwaited(Input input) {
        return maxIdleMs != NEVER_WAIT
                && (!input.queue.isEmpty() || isIdling(input) || !isReadToEnd.test(input.queue.partition()));
    }

    private boolean isIdling(Input input) {
        return maxIdleMs > 0 && nowMs - input.emptySinceMs < maxIdleMs;
    }

    /** Returns the queues whose records wait for a partition that has not been empty for long enough. */
    Stream<InputQueue> idling() {
        return isWaiting && empty.stream().anyMatch(this::isIdling)
                ? ready.stream().map(input -> input.queue)
                : Stream.empty();
    }
}
