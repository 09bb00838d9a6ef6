package io.splashdam.state.remedy;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Holds a part of a message in a form for each {@link Audience}, as in {@code "use " + Remedy.ACCEPT}. The form is chosen when
 * the message is written, so do not keep the text in a constant. Immutable.
 */
public record Remedy(String tool, String program, String java) {
    /** Names the recalculation of the parts whose results a replay would change. */
    public static final Remedy RECALCULATE = command("recalculate", "", "`pipeline.recalculate()`");

    /** Does the same for an application, which may not be a part of a pipeline. */
    public static final Remedy RECALCULATE_OR_RESET = RECALCULATE.orReset();

    /** Names the way to empty state for an application in which nothing may have changed. */
    public static final Remedy START_AGAIN = command(
                    "recalculate", " --all", "`pipeline.recalculate(new RecalculateOptions().all())`")
            .orReset();

    /** Names the commands that finish an interrupted reset. Either of them may have begun it. */
    public static final Remedy FINISH_RESET = new Remedy(
            RECALCULATE.tool + " (without FILE: `splashdam reset`)", RECALCULATE.program, RECALCULATE_OR_RESET.java);

    /** Names the command that keeps such results. */
    public static final Remedy ACCEPT = command("accept", "", "`pipeline.accept()`");

    /** Names the command that lets a paused part of a service try again. */
    public static final Remedy RESUME =
            new Remedy("`splashdam resume`", "this program's `resume`", "`pipeline.resume(part)`");

    /** Names the command that moves the record of a paused part to the dead letters. */
    public static final Remedy SKIP =
            new Remedy("`splashdam resume --skip`", "this program's `resume --skip`", "`pipeline.skip(part)`");

    /** Asks for a run that follows its input. */
    public static final Remedy SERVE = flagOrJava("use `serve` instead of `run`", "call serve() instead of run()");

    /** Says how a run ends with open windows. */
    public static final Remedy KEEP_WINDOWS =
            flagOrJava("without --close-windows", "without RunOptions.closeWindows()");

    /** Names the option with which a run closes the last windows. */
    public static final Remedy CLOSING_OPTION = flagOrJava("--close-windows", "RunOptions.closeWindows()");

    /** Asks for a run that closes the last windows. */
    public static final Remedy CLOSE_WINDOWS =
            flagOrJava("run with --close-windows", "call endInput(), or run() with RunOptions.closeWindows()");

    /** Precedes {@code key=value}. */
    public static final Remedy SET = new Remedy("", "--set ", "");

    /** Names the recalculation for a service, which continues afterwards, or else for a run to the end. */
    public static Remedy recalculate(boolean isService) {
        return recalculate(List.of(), List.of(), isService);
    }

    /** Names the command that sends the results which a sink or a share group has skipped. */
    public static Remedy resend(String name) {
        return command(
                "recalculate",
                " --resend " + name,
                "`pipeline.recalculate(new RecalculateOptions().resend(" + literal(name) + "))`");
    }

    /** Names a recalculation in which a source reads its origin again. */
    public static Remedy reread(String source) {
        return recalculate(List.of(source), List.of());
    }

    /** Names a recalculation in which some sources read their origins again, and that allows the obstacles with some names. */
    public static Remedy recalculate(List<String> reread, List<String> allowed) {
        return recalculate(reread, allowed, false);
    }

    /** Does the same, and names the form for a service if {@code isService} is true. */
    public static Remedy recalculate(List<String> reread, List<String> allowed, boolean isService) {
        String flags = listOption("--reread", reread) + listOption("--allow", allowed);
        String calls = calls("reread", reread) + calls("allow", allowed);
        String call = "`pipeline.recalculate(" + (calls.isEmpty() ? "" : "new RecalculateOptions()" + calls) + ")`";
        return isService
                ? command("serve", " --recalculate" + flags, call + " before `serve()`")
                : command("recalculate", flags, call);
    }

    /** Names the recalculation that gives the targets of some sinks to this log. It has no form in Java. */
    public static Remedy takeOver(String sinks) {
        String flag = " --take-over " + sinks;
        return command("recalculate", flag, "the arguments `recalculate" + flag + "` of PipelineBuilder.main");
    }

    private static String listOption(String flag, List<String> values) {
        return values.isEmpty() ? "" : " " + flag + " " + String.join(",", values);
    }

    private static String calls(String method, List<String> values) {
        return values.stream()
                .map(each -> "." + method + "(" + literal(each) + ")")
                .collect(Collectors.joining());
    }

    public static Remedy rollback(String directory) {
        return executed("rollback", directory, "rollback(Path.of(" + literal(directory) + "))")
                .inJavaAlso("`splashdam rollback`");
    }

    /** @param tasks a number or a placeholder */
    public static Remedy rescale(Object tasks) {
        return executed("rescale", "--tasks " + tasks, "rescale(" + tasks + ")")
                .inJavaAlso("build one of this application");
    }

    /** Names the move of a pipeline to a cluster, whose address may be unknown. */
    public static Remedy move() {
        return command("move", " --to HOST:PORT --execute", "`pipeline.moveTo(cluster)`")
                .onOldLog();
    }

    /** Names the way to run a pipeline on a cluster. */
    public static Remedy onCluster() {
        return flagOrJava("--bootstrap HOST:PORT", "build(LogConnection.to(…))");
    }

    public static Remedy moveTopic(String topic) {
        return option("--topic", "MoveOptions.topic", topic);
    }

    public static Remedy skipGroup(String group) {
        return option("--skip-group", "MoveOptions.skipGroup", group);
    }

    public static Remedy keepTopic(String topic) {
        return option("--keep-topic", "RollbackOptions.keepTopic", topic);
    }

    public static Remedy skipTopic(String topic) {
        return option("--skip-topic", "RollbackOptions.skipTopic", topic);
    }

    public static Remedy keyedStore(String store) {
        return option("--keyed-store", "RescaleOptions.keyedStore", store);
    }

    /** Names the number of tasks that a rescale was given. */
    public static Remedy tasks(int tasks) {
        return flagOrJava("--tasks " + tasks, "rescale(" + tasks + ")");
    }

    /** Names a key of a pipeline with its value. */
    public static Remedy setting(String key, String value) {
        String line = key + "=" + value;
        return new Remedy(line, "--set " + line, ".set(" + literal(key) + ", " + literal(value) + ")");
    }

    /** Follows a key of a connector, and names the method that a connector in Java has instead. A program can use both forms. */
    public static Remedy inJava(String method) {
        String text = " (in Java: " + method + ")";
        return new Remedy("", text, text);
    }

    /** Returns a remedy that is the same on both command lines. */
    public static Remedy flagOrJava(String flag, String java) {
        return new Remedy(flag, flag, java);
    }

    /** Returns the form for the current audience. */
    @Override
    public String toString() {
        return switch (Audience.current()) {
            case TOOL -> tool;
            case PROGRAM -> program;
            case JAVA -> java;
        };
    }

    /** @param arguments empty, or words that each follow a space */
    private static Remedy command(String verb, String arguments, String java) {
        return new Remedy(
                "`splashdam " + verb + " FILE" + arguments + "`", "this program's `" + verb + arguments + "`", java);
    }

    private static Remedy executed(String verb, String arguments, String call) {
        return command(verb, " " + arguments + " --execute", "`pipeline." + call + "`");
    }

    private static Remedy option(String flag, String method, String value) {
        return flagOrJava(flag + " " + value, method + "(" + literal(value) + ")");
    }

    private Remedy onOldLog() {
        String log = " on the old log";
        return new Remedy(tool + log, program + log, java + log);
    }

    /** Without {@code --execute}, a reset only shows its steps and what they lose. */
    private Remedy orReset() {
        return inJavaAlso("`splashdam reset`");
    }

    private Remedy inJavaAlso(String alternative) {
        return new Remedy(tool, program, java + " (without a Pipeline: " + alternative + ")");
    }

    private static String literal(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
