package io.splashdam.kraft.simulation;

import io.splashdam.broker.simulation.cluster.SimulatedProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.queue.EventQueue;

/** Runs the events of Kafka's controller as steps of its process. See {@link DeterministicClasses}. */
public final class SimulatedEventQueue implements EventQueue {
    private final SimulatedProcess process;
    private final Deque<EventQueue.Event> ready = new ArrayDeque<>();
    private final Map<String, Long> deadlinesNs = new HashMap<>();
    private final Map<String, EventQueue.Event> deferred = new HashMap<>();

    /** Has the parameters that the controller passes to Kafka's queue. */
    public SimulatedEventQueue(
            Time time, LogContext context, String threadName, EventQueue.Event cleanup, BiConsumer<Long, Long> onIdle) {
        process = ((SimulatedTime) time).process();
    }

    @Override
    public void enqueue(
            EventInsertionType type, String tag, UnaryOperator<OptionalLong> deadline, EventQueue.Event event) {
        switch (type) {
            case PREPEND -> ready.addFirst(event);
            case APPEND -> ready.addLast(event);
            case DEFERRED -> defer(tag, deadline, event);
        }
        if (type != EventInsertionType.DEFERRED) {
            process.after(0, () -> run(ready.remove()));
        }
    }

    private void defer(String tag, UnaryOperator<OptionalLong> deadline, EventQueue.Event event) {
        long dueNs = deadline.apply(
                        deferred.containsKey(tag) ? OptionalLong.of(deadlinesNs.get(tag)) : OptionalLong.empty())
                .orElseThrow();
        deadlinesNs.put(tag, dueNs);
        deferred.put(tag, event);
        process.after(Math.max(0, TimeUnit.NANOSECONDS.toMillis(dueNs) + 1 - process.nowMs()), () -> {
            if (deferred.remove(tag, event)) {
                append(event);
            }
        });
    }

    private static void run(EventQueue.Event event) {
        try {
            event.run();
        } catch (Exception e) {
            event.handleException(e);
        }
    }

    @Override
    public void cancelDeferred(String tag) {
        deferred.remove(tag);
    }

    @Override
    public int size() {
        return ready.size() + deferred.size();
    }

    @Override
    public void beginShutdown(String source) {
        process.end();
    }

    @Override
    public void close() {
        process.end();
    }
}
