package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Holds requests of one partition that wait for an offset, in the order of their arrival. They hold no records, and the
 * limits of their connections and coordinators also limit them here. Guarded by the {@link Leadership}.
 */
final class Purgatory {
    private final Deque<Delayed> waiting = new ArrayDeque<>(2);

    private record Delayed(long offset, long sinceMs, long timeoutMs, CommitCallback callback) {}

    void add(long offset, long sinceMs, long timeoutMs, CommitCallback callback) {
        waiting.add(new Delayed(offset, sinceMs, timeoutMs, callback));
    }

    void completeUpTo(long offset) {
        while (!waiting.isEmpty() && waiting.element().offset() <= offset) {
            waiting.remove().callback().onCommitted();
        }
    }

    /**
     * Fails the requests whose timeout has passed. That of a producer begins again at {@code progressMs}. That of a marker does
     * not, because the markers of other partitions wait behind it.
     */
    void expire(long progressMs, long nowMs, ErrorCode error, Supplier<String> message) {
        failIf(
                each -> nowMs
                                - Math.max(
                                        each.sinceMs(),
                                        each.callback().waitsBelowMinIsr() ? progressMs : Long.MIN_VALUE)
                        >= each.timeoutMs(),
                error,
                message);
    }

    /** Fails the requests that do not wait for enough in-sync replicas. */
    void onBelowMinIsr(Supplier<String> message) {
        failIf(each -> !each.callback().waitsBelowMinIsr(), ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, message);
    }

    private void failIf(Predicate<Delayed> condition, ErrorCode error, Supplier<String> message) {
        if (waiting.isEmpty()) {
            return;
        }
        List<Delayed> failed = waiting.stream().filter(condition).toList();
        waiting.removeIf(condition);
        failed.forEach(each -> each.callback().onNotCommitted(error, message.get()));
    }

    void failAll(ErrorCode error, String message) {
        while (!waiting.isEmpty()) {
            waiting.remove().callback().onNotCommitted(error, message);
        }
    }

    int size() {
        return waiting.size();
    }
}
