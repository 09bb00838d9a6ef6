package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Holds requests of one partition that wait for an offset, in the order of their arrival. They hold no records, and the
 * limits of their connections and coordinators also limit them here. Guarded by the {@link Leadership}.
 */
final class Purgatory {
    private final Deque<Delayed> waiting = new ArrayDeque<>(2);

    private record Delayed(long offset, long deadlineMs, CommitCallback callback) {}

    void add(long offset, long deadlineMs, CommitCallback callback) {
        waiting.add(new Delayed(offset, deadlineMs, callback));
    }

    void completeUpTo(long offset) {
        while (!waiting.isEmpty() && waiting.element().offset() <= offset) {
            waiting.remove().callback().onCommitted();
        }
    }

    void expire(long nowMs) {
        if (waiting.isEmpty()) {
            return;
        }
        List<Delayed> expired =
                waiting.stream().filter(each -> each.deadlineMs() <= nowMs).toList();
        waiting.removeIf(each -> each.deadlineMs() <= nowMs);
        expired.forEach(each -> each.callback()
                .onNotCommitted(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "Not all followers reached offset " + each.offset()
                                + " in time. Check them with `splashdam cluster`, or raise request.timeout.ms."));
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
