package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.InstanceReport.AwaitedInput;
import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.PipelineGraph;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes for which inputs the tasks of a thread wait without progress. {@link ConnectedTasks} wait together, and each
 * awaited input is shown at the task that reads it.
 *
 * <p>Owned by the stream thread.
 */
final class InputWaits {
    private static final Logger log = LoggerFactory.getLogger(InputWaits.class);
    private static final int MAX_NAMED_INPUTS = 3;

    /** Also the shortest wait that is published, because tasks wait for each commit of their writers. */
    private static final long PUBLISH_INTERVAL_MS = 1_000;

    private static final long WARN_AFTER_MS = 30_000;
    private static final long WARN_INTERVAL_MS = 60_000;

    private final String applicationId;
    private final PipelineGraph graph;
    private final Map<ConnectedTasks, Wait> waits = new HashMap<>();
    private long warnedMs = -WARN_INTERVAL_MS;

    private record Wait(long sinceMs, long updatedMs) {}

    InputWaits(String applicationId, PipelineGraph graph) {
        this.applicationId = applicationId;
        this.graph = graph;
    }

    /** Called before each poll, with the lanes for which the earliest record of a group waits. */
    void update(ConnectedTasks group, List<Lane> awaited, long nowMs) {
        Wait wait = waits.get(group);
        if (awaited.isEmpty() || (wait != null && nowMs < wait.updatedMs)) {
            end(group);
        } else if (wait == null) {
            waits.put(group, new Wait(nowMs, nowMs));
        } else if (nowMs - wait.updatedMs >= PUBLISH_INTERVAL_MS) {
            waits.put(group, new Wait(wait.sinceMs, nowMs));
            for (Task task : group.tasks()) {
                task.meter().setWaiting(waiting(task, awaited, nowMs - wait.sinceMs));
                warnIfDue(task, nowMs);
            }
        }
    }

    /** Called when a group has processed records, or is replaced. */
    void end(ConnectedTasks group) {
        Wait wait = waits.remove(group);
        if (wait != null && wait.updatedMs > wait.sinceMs) {
            group.tasks().forEach(task -> task.meter().setWaiting(Waiting.NONE));
        }
    }

    private Waiting waiting(Task task, List<Lane> awaited, long durationMs) {
        List<Lane> own = awaited.stream()
                .filter(lane -> lane.queue().task().equals(task))
                .toList();
        List<AwaitedInput> named =
                own.stream().limit(MAX_NAMED_INPUTS).map(this::input).toList();
        return own.isEmpty() ? Waiting.NONE : new Waiting(durationMs, named, own.size() - named.size());
    }

    private AwaitedInput input(Lane lane) {
        TopicPartition partition = lane.queue().partition();
        return new AwaitedInput(partition.topic(), partition.partition(), graph.describeWriter(lane.writer()));
    }

    private void warnIfDue(Task task, long nowMs) {
        Waiting waiting = task.meter().waiting();
        if (waiting.durationMs() >= WARN_AFTER_MS && Math.abs(nowMs - warnedMs) >= WARN_INTERVAL_MS) {
            warnedMs = nowMs;
            log.warn(
                    "Application {}: task {} has waited {} s for {}. {}",
                    applicationId,
                    task.id(),
                    waiting.durationMs() / 1_000,
                    waiting.describeInputs(),
                    waiting.advice());
        }
    }
}
