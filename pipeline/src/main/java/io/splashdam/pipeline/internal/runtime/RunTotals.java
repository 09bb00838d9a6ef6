package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.StepReason;
import io.splashdam.broker.console.StepReport;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.PipelineSummary.Counts;
import io.splashdam.pipeline.PipelineSummary.Step;
import io.splashdam.pipeline.PipelineSummary.Waiting;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.pause.PausedParts;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.engine.pipeline.ApplicationTotals;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the meters of the applications for a {@link PipelineSummary}. */
final class RunTotals {
    private RunTotals() {}

    static PipelineSummary of(PartGraph parts, List<ManagedApplication> apps, List<ConnectorStatus> connectors) {
        List<Counts> counts = new ArrayList<>();
        List<Waiting> waiting = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < apps.size(); i++) {
            String name = parts.applications().get(i).name();
            ApplicationTotals totals = apps.get(i).totals();
            counts.add(counts(name, apps.get(i)));
            Map<String, String> warnings = totals.fieldWarnings();
            String letters = Objects.requireNonNullElse(
                    parts.applications().get(i).deadLetterTopic(), PausedParts.defaultDeadLetterTopic(parts.id()));
            totals.steps()
                    .forEach(step -> steps.add(
                            step(name, step, lateWarning(step, letters) + warnings.getOrDefault(step.node(), ""))));
            totals.waitingResults()
                    .forEach((node, results) -> waiting.add(new Waiting(
                            name,
                            node,
                            results.count(),
                            results.hasMore(),
                            results.timeMs(),
                            results.describe(totals.label(node)))));
        }
        return new PipelineSummary(
                List.copyOf(counts),
                connectors,
                losses(apps, connectors),
                List.copyOf(waiting),
                Recalculation.NONE,
                List.of(),
                List.of(),
                List.copyOf(steps));
    }

    private static String lateWarning(StepReport step, String topic) {
        long late = step.reasons().getOrDefault(StepReason.LATE.id(), 0L);
        String records = late == 1 ? " late record, which is" : " late records, which are";
        return late == 0 ? "" : "has dropped " + late + records + " kept in topic " + topic + ".\n";
    }

    private static Step step(String application, StepReport step, String warnings) {
        return new Step(
                application,
                step.name(),
                step.line(),
                step.in(),
                step.out(),
                step.added(),
                step.reasons(),
                step.notes(),
                step.join().leftKeys(),
                step.join().rightKeys(),
                (step.warning(true) + "\n" + warnings).strip());
    }

    private static Counts counts(String name, ManagedApplication app) {
        long saved = sum(app.streams().savedRecords().stream()) + dropped(app, cause -> cause == Cause.DEAD_LETTER);
        long lost = dropped(
                app,
                cause -> cause != Cause.DEAD_LETTER
                        && cause != Cause.LATE_FOR_SOME_WINDOWS
                        && cause != Cause.LATE_FOR_RESULT
                        && cause != Cause.LATE_FOR_TABLE);
        return new Counts(name, app.id(), app.totals().read(), app.totals().written(), saved, lost);
    }

    private static long dropped(ManagedApplication app, Predicate<Cause> isCounted) {
        return sum(app.streams().droppedRecords().stream().filter(each -> isCounted.test(each.cause())));
    }

    private static long sum(Stream<DroppedRecords> counts) {
        return counts.mapToLong(DroppedRecords::count).sum();
    }

    private static List<String> losses(List<ManagedApplication> apps, List<ConnectorStatus> connectors) {
        List<String> losses = new ArrayList<>(ApplicationTotals.lateLosses(apps));
        for (ManagedApplication app : apps) {
            app.streams().droppedRecords().stream()
                    .filter(each -> each.cause() == Cause.DELETED)
                    .forEach(each -> losses.add(app.id() + ": " + each));
        }
        connectors.stream()
                .filter(each -> each.missed() > 0)
                .forEach(each -> losses.add(each.name() + ": " + ConnectorReport.describeMissed(each.missed())));
        connectors.stream()
                .filter(each -> each.rowConflict() != null)
                .forEach(each -> losses.add(each.name() + ": " + each.rowConflict()));
        return List.copyOf(losses);
    }
}
