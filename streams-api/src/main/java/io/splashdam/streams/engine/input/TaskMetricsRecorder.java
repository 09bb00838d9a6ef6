package io.splashdam.streams.engine.input;

import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.TaskMetrics;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Records the metrics of the tasks of one thread, if the application has built-in metrics. Owned by that thread. */
public final class TaskMetricsRecorder {
    private final AppMetrics metrics;
    private final Map<Task, TaskMetrics> byTask = new HashMap<>();

    public TaskMetricsRecorder(AppMetrics metrics) {
        this.metrics = metrics;
    }

    public void add(Task task, SubTopology subTopology, UnaryOperator<String> logTopic) {
        if (metrics.hasBuiltIn()) {
            TaskMetrics added = new TaskMetrics(metrics, task.id().toString(), task::droppedCount);
            StateStores stores = task.stores();
            if (stores != null) {
                stores.all().forEach(added::addStore);
            }
            byTask.put(task, added);
            subTopology
                    .sources()
                    .forEach(source -> added.addSource(
                            source.name(),
                            source.topics().stream().map(logTopic).toList()));
        }
    }

    void consumed(RecordQueue queue, InputProgress progress, long nowMs) {
        TaskMetrics recorded = byTask.get(queue.task());
        if (recorded != null) {
            progress.report(recorded, queue.partition().topic(), nowMs);
        }
    }

    public void update() {
        byTask.values().forEach(TaskMetrics::update);
    }

    public void remove(Task task) {
        TaskMetrics removed = byTask.remove(task);
        if (removed != null) {
            removed.close();
        }
    }
}
