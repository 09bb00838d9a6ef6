package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.InstanceReport.AwaitedInput;
import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.task.Task;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes for which inputs the tasks of a thread wait, and limits that wait. {@link ConnectedTasks} wait together,
 * and each awaited input is shown at the task that reads it.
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

    private static final String OPEN_SNAPSHOT =
            "The source has not finished its snapshot, and windows need all of it. Resume or start the"
                    + " source, or start its pipeline without it.";

    private final String applicationId;
    private final long maxWaitMs;
    private final OrderPlan order;
    private final Map<ConnectedTasks, Wait> waits = new HashMap<>();
    private long warnedMs = -WARN_INTERVAL_MS;
    private long overtakingLoggedMs = -WARN_INTERVAL_MS;

    private static final class Wait {
        /** Since when the tasks have processed nothing. */
        long sinceMs = Long.MAX_VALUE;

        long updatedMs = Long.MAX_VALUE;
        boolean isPublished;
    }

    InputWaits(EngineConfig config, OrderPlan order) {
        this.applicationId = config.applicationId();
        this.maxWaitMs = config.maxOrderWaitMs();
        this.order = order;
    }

    /** Called before each poll, with the lanes for which the earliest record of a group waits. */
    void update(ConnectedTasks group, List<Lane> awaited, long nowMs) {
        if (publishSnapshot(group, nowMs)) {
            return;
        }
        if (awaited.isEmpty()) {
            end(group);
            return;
        }
        Wait wait = waits.computeIfAbsent(group, any -> new Wait());
        wait.sinceMs = Math.min(wait.sinceMs, nowMs);
        wait.updatedMs = Math.min(wait.updatedMs, nowMs);
        if (nowMs - wait.updatedMs >= PUBLISH_INTERVAL_MS) {
            wait.updatedMs = nowMs;
            wait.isPublished = true;
            // A slow writer lets the tasks process some records, while those of the other writers grow old.
            long queuedMs = awaited.stream().anyMatch(Lane::waitsForWriter) ? group.oldestQueuedMs(any -> true) : nowMs;
            for (Task task : group.tasks()) {
                task.meter().setWaiting(waiting(task, awaited, nowMs - Math.min(wait.sinceMs, queuedMs)));
                warnIfDue(task, nowMs);
            }
            if (nowMs - queuedMs >= Chain.MAX_WAIT_MS) {
                awaited.stream()
                        .filter(lane ->
                                lane.waitsForWriter() && isOverdue(group, lane, nowMs - Chain.MAX_WAIT_MS, wait))
                        .forEach(lane -> overtake(group, lane, "the longest wait for an undeclared writer", nowMs));
            }
        }
        if (maxWaitMs >= 0 && nowMs - group.oldestQueuedMs(any -> true) >= maxWaitMs) {
            awaited.stream()
                    .filter(Lane::waitsForWriter)
                    .forEach(lane -> overtake(group, lane, "processing.order.max.wait.ms", nowMs));
        }
    }

    /** Names a snapshot that keeps the tasks waiting and makes no progress. Returns false if there is none. */
    private boolean publishSnapshot(ConnectedTasks group, long nowMs) {
        for (RecordQueue queue : group.queues()) {
            ScannedInput input = queue.scannedInput();
            SnapshotProgress.Stall stall = input == null ? null : input.stall();
            if (stall != null && nowMs - stall.sinceMs() >= PUBLISH_INTERVAL_MS) {
                waits.computeIfAbsent(group, any -> new Wait()).isPublished = true;
                TopicPartition partition = queue.partition();
                String source = "source " + stall.origin().source() + " of pipeline "
                        + stall.origin().pipeline();
                var named = List.of(new AwaitedInput(partition.topic(), partition.partition(), source));
                queue.task().meter().setWaiting(new Waiting(nowMs - stall.sinceMs(), named, 0, OPEN_SNAPSHOT));
                warnIfDue(queue.task(), nowMs);
                return true;
            }
        }
        return false;
    }

    /** A found writer may delay its own records without a limit, as long as some are processed. */
    private boolean isOverdue(ConnectedTasks group, Lane lane, long limitMs, Wait wait) {
        String writer = application(lane);
        return order.isFound(writer)
                && Math.min(
                                wait.sinceMs,
                                group.oldestQueuedMs(
                                        other -> !application(other).equals(writer)))
                        <= limitMs;
    }

    private String application(Lane lane) {
        return order.graph()
                .vertexOf(task(lane))
                .map(vertex -> vertex.application().id())
                .orElse("");
    }

    private static long task(Lane lane) {
        return Math.abs(lane.queue().order().taskOf(lane.writer()));
    }

    private void overtake(ConnectedTasks group, Lane lane, String limit, long nowMs) {
        group.overtake(lane);
        if (Math.abs(nowMs - overtakingLoggedMs) >= WARN_INTERVAL_MS) {
            overtakingLoggedMs = nowMs;
            Task task = lane.queue().task();
            log.warn(
                    "Application {}: task {} has reached {}, and overtakes {}. {}",
                    applicationId,
                    task.id(),
                    limit,
                    input(lane).describe(),
                    task.meter().waiting().cause());
        }
    }

    /** Called when a group has processed records. */
    void onProgress(ConnectedTasks group) {
        Wait wait = waits.get(group);
        if (wait != null) {
            wait.sinceMs = Long.MAX_VALUE;
        }
    }

    /** Called when a group is replaced. */
    void end(ConnectedTasks group) {
        Wait wait = waits.remove(group);
        if (wait != null && wait.isPublished) {
            group.tasks().forEach(task -> task.meter().setWaiting(Waiting.NONE));
        }
    }

    private Waiting waiting(Task task, List<Lane> awaited, long durationMs) {
        List<Lane> own = awaited.stream()
                .filter(lane -> lane.queue().task().equals(task))
                .toList();
        List<AwaitedInput> named =
                own.stream().limit(MAX_NAMED_INPUTS).map(this::input).toList();
        return own.isEmpty() || durationMs < PUBLISH_INTERVAL_MS
                ? Waiting.NONE
                : new Waiting(durationMs, named, own.size() - named.size(), "");
    }

    private AwaitedInput input(Lane lane) {
        TopicPartition partition = lane.queue().partition();
        return new AwaitedInput(
                partition.topic(), partition.partition(), order.graph().describeWriter(task(lane)));
    }

    private void warnIfDue(Task task, long nowMs) {
        Waiting waiting = task.meter().waiting();
        if (waiting.durationMs() >= WARN_AFTER_MS && Math.abs(nowMs - warnedMs) >= WARN_INTERVAL_MS) {
            warnedMs = nowMs;
            log.warn(
                    "Application {}: {}",
                    applicationId,
                    waiting.describe(task.meter().id()));
        }
    }
}
