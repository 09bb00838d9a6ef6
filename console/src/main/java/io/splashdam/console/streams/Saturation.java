package io.splashdam.console.streams;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.watch.Words;
import java.util.Comparator;

/** Says how an application whose operators keep a thread busy can get more threads to work. Pure. */
record Saturation(ApplicationState application) {
    /** A saturated thread spends the rest of its time in polls and commits. */
    private static final double MIN_BUSY_THREADS = 0.7;

    double busyThreads() {
        return application.loads().values().stream()
                .mapToDouble(ApplicationState.Load::busyThreads)
                .filter(Double::isFinite)
                .sum();
    }

    /** Returns sentences about the busiest step after a space, or an empty text if no thread is known to be saturated. */
    String remedy() {
        long tasks = application.steps().all().stream()
                .filter(step -> application.load(step).busyThreads() > 0)
                .max(Comparator.comparingDouble(step -> application.load(step).busyThreads()))
                .map(this::tasks)
                .orElse(0L);
        long threads = application.reports().mapToLong(Saturation::givenThreads).sum();
        if (tasks == 0 || threads == 0 || busyThreads() < MIN_BUSY_THREADS) {
            return "";
        }
        return " A thread is saturated. " + remedy(tasks, threads);
    }

    private String remedy(long tasks, long threads) {
        boolean isLocal = application
                .reports()
                .anyMatch(report -> "local".equals(report.settings().get("exchange")));
        if (isLocal && tasks > 1 && threads > 1 && busyThreads() < 2 * MIN_BUSY_THREADS) {
            return "With exchange=local, connected stages share one thread. Set exchange=packed.";
        }
        if (threads < tasks) {
            return "Raise num.stream.threads: the stage has work for " + Words.count(tasks, "thread") + ".";
        }
        return "The stage has only " + Words.count(tasks, "task")
                + ". Add partitions and rescale the application, then raise num.stream.threads.";
    }

    private long tasks(Step step) {
        return application
                .reports()
                .flatMap(report -> report.tasks().stream())
                .filter(task -> task.subTopology() == step.subTopology())
                .count();
    }

    /** Returns 0 for a standby, and for an instance that does not report the setting. */
    private static long givenThreads(InstanceReport report) {
        String given = report.settings().getOrDefault("num.stream.threads", "");
        return report.tasks().isEmpty() || !given.matches("\\d{1,9}") ? 0 : Long.parseLong(given);
    }
}
