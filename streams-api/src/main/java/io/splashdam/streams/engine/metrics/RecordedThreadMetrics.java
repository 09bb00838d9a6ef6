package io.splashdam.streams.engine.metrics;

import java.util.function.Supplier;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Rate;

/** Implements {@link ThreadMetrics} with sensors. Latencies are in milliseconds. */
final class RecordedThreadMetrics implements ThreadMetrics {
    private final MetricGroup group;
    private final Step poll;
    private final Step process;
    private final Step punctuate;
    private final Step commit;
    private final Sensor polledRecords;
    private final Sensor processedRecords;
    private final Sensor processedTotal;
    private final Sensor createdTasks;
    private final Sensor closedTasks;
    private long stepStartNs = System.nanoTime();

    private record Step(Sensor latencyMs, Sensor busySeconds) {}

    RecordedThreadMetrics(AppMetrics metrics, String thread, Supplier<ThreadState> state) {
        group = metrics.group("stream-thread-metrics", "thread-id", thread);
        poll = step("poll", group.operation("poll"));
        process = step("process", group.distribution("process-latency"));
        punctuate = step("punctuate", group.operation("punctuate"));
        commit = step("commit", group.operation("commit"));
        polledRecords = group.distribution("poll-records");
        processedRecords = group.distribution("process-records");
        processedTotal = group.counter("process");
        createdTasks = group.counter("task-created");
        closedTasks = group.counter("task-closed");
        long startMs = System.currentTimeMillis();
        group.gauge("thread-start-time", "The start in milliseconds since 1970", () -> startMs);
        group.gauge("state", "The state of the thread", () -> state.get().name());
        group.gauge("thread-state", "The state as a number", () -> state.get().ordinal());
    }

    private Step step(String name, Sensor latencyMs) {
        Sensor busySeconds = group.sensor(name + "-ratio");
        group.add(busySeconds, name + "-ratio", "The share of the thread's time", new Rate());
        return new Step(latencyMs, busySeconds);
    }

    private void end(Step step, int items) {
        long nowNs = System.nanoTime();
        step.latencyMs().record((nowNs - stepStartNs) / 1e6 / items);
        step.busySeconds().record((nowNs - stepStartNs) / 1e9);
        stepStartNs = nowNs;
    }

    @Override
    public void begin() {
        stepStartNs = System.nanoTime();
    }

    @Override
    public void polled(int records) {
        end(poll, 1);
        if (records > 0) {
            polledRecords.record(records);
        }
    }

    @Override
    public void processed(int records) {
        if (records > 0) {
            end(process, records);
            processedRecords.record(records);
            processedTotal.record(records);
        }
    }

    @Override
    public void punctuated() {
        end(punctuate, 1);
    }

    @Override
    public void committed() {
        end(commit, 1);
    }

    @Override
    public void tasks(long created, long closed) {
        createdTasks.record((double) created);
        closedTasks.record((double) closed);
    }

    @Override
    public void close() {
        group.close();
    }
}
