package io.splashdam.streams.engine.app;

import io.splashdam.broker.console.InstanceReport.Waiting;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.metrics.ThisProcess;
import io.splashdam.streams.engine.monitor.StuckFunctions;
import io.splashdam.streams.engine.monitor.StuckFunctions.Stuck;
import io.splashdam.streams.engine.monitor.TaskDelay;
import io.splashdam.streams.engine.monitor.TaskDelay.Kind;
import io.splashdam.streams.engine.monitor.WaitCauses;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the thread that publishes what delays the tasks of an instance, and finds the causes of their own waits. It uses
 * the log only while something is delayed. That thread owns the fields.
 */
final class WaitWatch {
    private static final Logger log = LoggerFactory.getLogger(WaitWatch.class);
    private static final long INTERVAL_MS = 1_000;
    private static final long MIN_DELAY_MS = 2_000;
    private static final long RENEWAL_MS = 20_000;

    private final AppThreads app;
    private final InstanceContext context;
    private final StuckFunctions stuck;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private List<TaskDelay> published = List.of();
    private long publishedMs;
    private long unchangedMs;
    private @Nullable WaitCauses lastLook;
    private long lookedMs;

    WaitWatch(AppThreads app, InstanceContext context, StuckFunctions stuck) {
        this.app = app;
        this.context = context;
        this.stuck = stuck;
        this.thread = new Thread(this::run, context.applicationId() + "-waits");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    private void run() {
        try {
            for (long nowMs = 0; !closed.await(INTERVAL_MS, TimeUnit.MILLISECONDS); nowMs += INTERVAL_MS) {
                try {
                    List<TaskMeter> tasks = context.metrics().meter().tasks();
                    publish(tasks, nowMs);
                    findCauses(tasks, nowMs);
                } catch (RuntimeException e) {
                    log.debug("The causes of waits are unknown", e);
                }
            }
        } catch (InterruptedException e) {
            log.trace("closed");
        }
    }

    private void publish(List<TaskMeter> tasks, long nowMs) {
        TaskPlan plan = app.planned();
        boolean isAwaited = plan.partitions().keySet().stream().anyMatch(plan.order()::isSequenced);
        List<TaskDelay> delays = isAwaited ? delays(tasks) : List.of();
        if (delays.equals(published) && (delays.isEmpty() || nowMs - publishedMs < RENEWAL_MS)) {
            unchangedMs = nowMs;
        } else if (nowMs - unchangedMs >= MIN_DELAY_MS) {
            published = delays;
            publishedMs = nowMs;
            unchangedMs = nowMs;
            TaskDelay.write(context.logClient(), context.applicationId(), app.processId(), delays, 3 * RENEWAL_MS);
        }
    }

    private List<TaskDelay> delays(List<TaskMeter> tasks) {
        String here = "application " + context.applicationId() + " on " + ThisProcess.NAME;
        List<TaskDelay> delays = new ArrayList<>();
        List<String> running = tasks.stream().map(TaskMeter::id).toList();
        for (Stuck call : stuck.suspected()) {
            String text = "operator " + app.topology().nodeLabel(call.operator()) + " of " + here;
            delays.add(
                    new TaskDelay(Kind.STOPPED, of(call.thread(), tasks), text + " does not return: " + call.place()));
        }
        if (app.isPaused()) {
            delays.add(new TaskDelay(Kind.STOPPED, running, here + " is paused"));
        }
        for (TaskMeter task : tasks) {
            task.hotKey()
                    .check()
                    .ifPresent(key -> delays.add(new TaskDelay(
                            Kind.HOT_KEY,
                            of(task.thread(), tasks),
                            "task " + task.id() + " of " + here + " spends most of its time on the hot key " + key)));
        }
        Objects.requireNonNull(app.stores()).restoring().forEach((task, store) -> {
            // Tasks are restored one after the other, and those outside of a group start together.
            List<String> waiting = app.instances().layout().tasks().stream()
                    .map(TaskId::toString)
                    .filter(id -> !app.isInGroup() || !running.contains(id))
                    .toList();
            delays.add(new TaskDelay(
                    Kind.RESTORING, waiting, "task " + task + " of " + here + " restores store " + store));
        });
        return delays;
    }

    private static List<String> of(Thread thread, List<TaskMeter> tasks) {
        return tasks.stream()
                .filter(task -> task.thread().equals(thread))
                .map(TaskMeter::id)
                .toList();
    }

    /** Looks less often as the longest wait grows. */
    private void findCauses(List<TaskMeter> tasks, long nowMs) {
        List<Waiting> waits = tasks.stream().map(TaskMeter::waiting).toList();
        long longestMs = waits.stream().mapToLong(Waiting::durationMs).max().orElse(0);
        WaitCauses earlier = lastLook;
        if (longestMs < MIN_DELAY_MS && nowMs - lookedMs > MIN_DELAY_MS) {
            lastLook = null;
            tasks.forEach(task -> task.setCauseOfWait(""));
        } else if (longestMs >= MIN_DELAY_MS && nowMs - lookedMs >= Math.min(RENEWAL_MS, longestMs / 8)) {
            lookedMs = nowMs;
            WaitCauses look = new WaitCauses(context.logClient(), app.planned().order(), waits);
            lastLook = look;
            tasks.forEach(task -> task.setCauseOfWait(earlier == null ? "" : look.find(task.waiting(), earlier)));
        }
    }

    /** Stops the thread, and waits for it. */
    void close() {
        closed.countDown();
        try {
            // Kafka's producer logs an interrupt as an error, so a write gets time to end.
            thread.join(INTERVAL_MS);
            // An interrupt could close a file of an embedded broker.
            if (context.logClient().hasGroups()) {
                thread.interrupt();
            }
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
