package io.splashdam.console.streams;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Lagging;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds applications that have failed, are stuck, lose records, wait for an input, or cannot keep up. Pure. */
public record ApplicationCheck(History history) implements Check {
    private static final long MIN_LAG_MS = 2_000;

    /** A faster operator is only the bottleneck of a burst or a backlog, which {@link Lagging} judges. */
    private static final double MIN_SLOW_MS = 0.2;

    private static final double MAX_CATCH_UP_SECONDS = 30;

    /** A single burst makes the lag grow for the window of the rates, but not for this time after the minimum lag. */
    private static final long PATIENCE_MS = 1_800;

    /** The lag that instances report does not depend on commits, so it counts earlier than that of a group. */
    private static final long MAX_GROWING_LAG_MS = 20_000;

    /** A task waits briefly for each commit of its writers. */
    private static final long MAX_WAITING_MS = 10_000;

    private static final double MIN_FAILURE_SHARE = 0.01;
    private static final long MIN_RETRIES = 100;

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        List<Finding> found = new ArrayList<>();
        for (ApplicationState application : snapshot.applications().values()) {
            Optional<Finding> cause = failure(application)
                    .or(() ->
                            application.bottleneck().flatMap(step -> bottleneck(snapshot.timeMs(), application, step)));
            Optional<Finding> waiting = waiting(snapshot.timeMs(), application);
            cause.ifPresent(found::add);
            waiting.ifPresent(found::add);
            lateLoss(application).ifPresent(found::add);
            deletedInput(application).ifPresent(found::add);
            differences(application).ifPresent(found::add);
            if (cause.isEmpty()) {
                failingCalls(application).ifPresent(found::add);
            }
            if (cause.isEmpty() && waiting.isEmpty()) {
                overload(application)
                        .or(() -> Lagging.check(
                                Subject.ofApplication(application.id()),
                                application.lag(),
                                application.lagMs(),
                                application.growth()))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<Finding> failure(ApplicationState application) {
        return application
                .reports()
                .filter(report -> !report.failure().isEmpty() || report.state().equals("ERROR"))
                .findFirst()
                .map(report -> failure(Subject.ofApplication(application.id()), report));
    }

    private static Finding failure(Subject subject, InstanceReport report) {
        if (report.state().equals("PAUSED")) {
            return Finding.bad(
                    subject,
                    "application.paused",
                    "The instance on " + report.host() + " is paused: " + report.failure());
        }
        String cause = report.failure().isEmpty() ? "see its log on " + report.host() + "." : report.failure();
        return Finding.bad(subject, "application.failed", "An instance has failed: " + cause);
    }

    private static Optional<Finding> lateLoss(ApplicationState application) {
        return application
                .reports()
                .flatMap(report -> report.operators().values().stream())
                .map(InstanceReport.Operator::lateLoss)
                .filter(text -> !text.isEmpty())
                .sorted()
                .findFirst()
                .map(text -> Finding.bad(Subject.ofApplication(application.id()), "records.late", text + "."));
    }

    private static Optional<Finding> differences(ApplicationState application) {
        List<String> sentences = application
                .reports()
                .flatMap(report -> report.differences().stream())
                .map(text -> text.endsWith(".") ? text : text + ".")
                .distinct()
                .toList();
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.slow(
                        Subject.ofApplication(application.id()),
                        "results.differ",
                        "A recalculation would give other results: " + String.join(" ", sentences)));
    }

    private static Optional<Finding> deletedInput(ApplicationState application) {
        long offsets = application
                .reports()
                .flatMap(report -> report.operators().values().stream())
                .mapToLong(operator -> operator.dropped().getOrDefault("deleted", 0L))
                .sum();
        return offsets == 0
                ? Optional.empty()
                : Optional.of(Finding.bad(
                        Subject.ofApplication(application.id()),
                        "records.deleted",
                        ConnectorReport.describeMissed(offsets) + "."));
    }

    /** Names a task of the first sub-topology that waits, because later ones often wait for that task. */
    private static Optional<Finding> waiting(long nowMs, ApplicationState application) {
        List<InstanceReport.Task> tasks = application
                .reports()
                .flatMap(report -> report.tasks().stream())
                .filter(task -> task.waiting().durationMs() > MAX_WAITING_MS)
                .sorted(Comparator.comparingInt(InstanceReport.Task::subTopology)
                        .thenComparing(InstanceReport.Task::id))
                .toList();
        return tasks.stream().findFirst().map(task -> {
            InstanceReport.Waiting waiting = task.waiting();
            String text = "Task " + task.id() + " has waited " + Words.duration((double) waiting.durationMs()) + " for "
                    + waiting.describeInputs() + ". "
                    + (tasks.size() > 1 ? "In total, " + Words.count(tasks.size(), "task") + " are waiting. " : "")
                    + waiting.advice();
            return Finding.slow(Subject.ofApplication(application.id()), "task.waiting", text)
                    .since(nowMs - waiting.durationMs());
        });
    }

    /** Covers an application whose time is spread over several operators, or is spent outside of them. */
    private static Optional<Finding> overload(ApplicationState application) {
        if (application.lagMs() < MAX_GROWING_LAG_MS
                || application.growth() <= 0
                || application.reports().allMatch(report -> report.inputs().isEmpty())) {
            return Optional.empty();
        }
        Saturation saturation = new Saturation(application);
        double busyThreads = saturation.busyThreads();
        String text = "The application does not keep up. Its operators together keep " + Words.number(busyThreads)
                + " of "
                + Words.count(
                        application.reports().mapToLong(InstanceReport::threads).sum(), "thread") + " busy. "
                + Words.lag(application.lag(), application.lagMs(), application.growth()) + saturation.remedy();
        // An idle application waits for something else, such as an open transaction.
        return busyThreads > 0
                ? Optional.of(Lagging.finding(Subject.ofApplication(application.id()), text))
                : Optional.empty();
    }

    private Optional<Finding> bottleneck(long nowMs, ApplicationState application, Step step) {
        ApplicationState.Load load = application.load(step);
        boolean isStuck = !load.stuck().isEmpty();
        boolean isOverloaded =
                (load.msPerRecord() >= MIN_SLOW_MS || load.calls().makesCalls())
                        && application.lagMs() >= MIN_LAG_MS
                        && application.lag() + application.growth() * MAX_CATCH_UP_SECONDS > 0;
        if (!isStuck && !isOverloaded && !load.calls().isOverdue()) {
            return Optional.empty();
        }
        Subject subject = subject(application, step);
        Diagnosis diagnosis = Diagnosis.of(history, nowMs, application, step);
        String text = diagnosis.cause() + " " + Words.lag(application.lag(), application.lagMs(), application.growth());
        Finding finding = isStuck
                ? Finding.bad(subject, "operator.stuck", text)
                : Finding.slow(subject, "operator.slow", text + new Saturation(application).remedy());
        return Optional.of(finding.since(diagnosis.sinceMs()).withPatience(PATIENCE_MS));
    }

    /** Retries hide the failures of a service from the lag and from the count of exceptions. */
    private static Optional<Finding> failingCalls(ApplicationState application) {
        return application.steps().all().stream()
                .filter(step -> application.load(step).calls().failureShare() >= MIN_FAILURE_SHARE
                        || application.load(step).calls().now().retries() >= MIN_RETRIES)
                .findFirst()
                .map(step -> Finding.slow(
                                subject(application, step),
                                "operator.failing",
                                Diagnosis.describe(application.load(step).calls()))
                        .withPatience(PATIENCE_MS));
    }

    private static Subject subject(ApplicationState application, Step step) {
        Subject whole = Subject.ofApplication(application.id());
        return new Subject(
                whole.name() + " › " + step.name(),
                whole.link() + "?step=" + Subject.encode(step.id()),
                whole.permission());
    }
}
