package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.console.LookReport;
import io.splashdam.broker.console.LookReport.Entry;
import io.splashdam.broker.console.LookReport.Item;
import io.splashdam.broker.console.StepReport;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints the records of the steps that {@code --look} names. The lock orders the main thread and the thread of the progress. */
final class LookPrinter {
    private final List<String> names;
    private final Terminal terminal;
    private final boolean isJson;
    private final List<OpenLook> looks = new ArrayList<>();
    private List<ManagedApplication> apps = List.of();
    private @Nullable OpenLook lastPrinted;

    private static final class OpenLook {
        final String application;
        final Supplier<LookReport> reports;
        int printed;

        OpenLook(String application, Supplier<LookReport> reports) {
            this.application = application;
            this.reports = reports;
        }
    }

    /** A line of {@code -o json}. */
    record Line(String application, String step, Entry look) {}

    LookPrinter(List<String> names, Terminal terminal, boolean isJson) {
        this.names = names;
        this.terminal = terminal;
        this.isJson = isJson;
    }

    /**
     * Begins the looks, unless they have begun in these applications.
     *
     * @throws CommandFailure if no step has one of the names
     */
    synchronized void begin(List<ManagedApplication> applications) {
        if (names.isEmpty() || (!apps.isEmpty() && apps.equals(applications))) {
            return;
        }
        apps = applications;
        names.forEach(this::expectStep);
        for (ManagedApplication app : apps) {
            app.totals().steps().stream()
                    .filter(step -> names.stream().anyMatch(name -> isNamed(step, name)))
                    .forEach(step -> looks.add(new OpenLook(app.id(), app.look(step.node()))));
        }
    }

    private void expectStep(String name) {
        List<StepReport> steps =
                apps.stream().flatMap(app -> app.totals().steps().stream()).toList();
        if (steps.stream().noneMatch(step -> isNamed(step, name))) {
            List<String> labels = steps.stream().map(StepReport::label).toList();
            throw CommandFailure.usage(
                    "--look " + name + ": there is no such step",
                    labels.isEmpty() ? "the pipeline has no application" : "use one of " + String.join("; ", labels));
        }
    }

    /** The step {@code count visits (Shop.java:21)} has this name, and each of its parts. */
    private static boolean isNamed(StepReport step, String name) {
        return List.of(step.label(), step.name(), step.line()).contains(name)
                || List.of(step.name().split(" ", 2)).contains(name);
    }

    /** Prints the entries that are new since the last call. */
    synchronized void printNew() {
        for (OpenLook look : looks) {
            LookReport report = look.reports.get();
            report.entries().stream().skip(look.printed).forEach(entry -> print(look, report.step(), entry));
            look.printed = report.entries().size();
        }
        terminal.out().flush();
    }

    /** Prints the last entries, and names the steps that have had none. */
    synchronized void end() {
        printNew();
        looks.stream()
                .filter(look -> look.printed == 0)
                .forEach(look -> terminal.err()
                        .println("No record has reached "
                                + title(look, look.reports.get().step()) + " in this run."));
    }

    private String title(OpenLook look, String step) {
        return apps.size() == 1 ? step : step + " of " + look.application;
    }

    private void print(OpenLook look, String step, Entry entry) {
        if (isJson) {
            terminal.out().println(Json.line(new Line(look.application, step, entry)));
            return;
        }
        if (look != lastPrinted) {
            terminal.out().println(title(look, step));
            lastPrinted = look;
        }
        if (entry.input() != null) {
            printLine("in ", describe(entry.input()));
        }
        for (Item output : entry.outputs()) {
            printLine(
                    entry.input() == null ? "out" : " ->",
                    output.equals(entry.input()) ? "unchanged" : describe(output));
        }
        if (entry.omittedOutputs() > 0) {
            printLine(" ->", entry.omittedOutputs() + " more");
        }
        if (!entry.note().isEmpty()) {
            printLine("   ", "(" + entry.note() + ")");
        }
    }

    /** Records must not send commands to the terminal, or begin lines of their own. */
    private void printLine(String mark, String text) {
        terminal.out().println("  " + mark + " " + text.replaceAll("\\R", " ").replaceAll("[\\p{Cc}\\p{Cf}]", "?"));
    }

    private static String describe(Item item) {
        LookReport.Window window = item.window();
        return "key=" + item.key()
                + (window == null ? "" : " window=" + time(window.startMs()) + "/" + time(window.endMs()))
                + " value=" + item.value()
                + " time=" + time(item.timestampMs())
                + (item.origin().isEmpty() ? "" : " origin=" + item.origin());
    }

    private static Instant time(long timeMs) {
        return Instant.ofEpochMilli(timeMs);
    }
}
