package io.splashdam.pipeline.internal.remedy;

import static io.splashdam.streams.engine.remedy.Remedy.command;
import static io.splashdam.streams.engine.remedy.Remedy.flagOrJava;
import static io.splashdam.streams.engine.remedy.Remedy.literal;
import static io.splashdam.streams.engine.remedy.Remedy.option;

import io.splashdam.streams.engine.remedy.Remedy;
import java.util.List;
import java.util.stream.Collectors;

/** Names the commands and options that only a pipeline has. {@link Remedy} has those that the engine recommends too. */
public final class PipelineRemedies {
    /** Names the command that keeps such results. */
    public static final Remedy ACCEPT = command("accept", "", "`pipeline.accept()`");

    public static final Remedy RECALCULATE_ALL =
            command("recalculate", " --all", "`pipeline.recalculate(new RecalculateOptions().all())`");

    /** Names the command that shows which results a change affects. */
    public static final Remedy PREVIEW = command("preview", "", "`pipeline.preview()`");

    /** Names the setting with which each bounded run follows changes of the code. */
    public static final Remedy ON_CHANGE =
            new Remedy("recalculate.on.change=true", "recalculateOnChange()", "recalculateOnChange()");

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

    /** Names the setting for the texts that mean null in a CSV file. */
    public static final Remedy NULL_TEXTS = new Remedy("csv.nullstr", "withNullTexts", "withNullTexts");

    private PipelineRemedies() {}

    /** Names the recalculation for a service, which continues afterwards, or else for a bounded run. */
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

    /** Names a preview that allows the obstacles with some names. */
    public static Remedy preview(List<String> allowed) {
        return command(
                "preview",
                listOption("--allow", allowed),
                "`pipeline.preview(new PreviewOptions()" + calls("allow", allowed) + ")`");
    }

    /** Returns a sentence without a final period, for a user who has changed an id in order to try something out. */
    public static String besideLiveVersion() {
        return "To try a new version beside the live one, keep the live id, and use " + PREVIEW;
    }

    /** Names the option that says by which fields a preview compares a topic. */
    public static Remedy previewKey(String topic) {
        return flagOrJava("--key " + topic + "=FIELD,...", "PreviewOptions.key(" + literal(topic) + ", FIELD...)");
    }

    /** Names the option with which a preview replays all input. */
    public static Remedy previewOfAll() {
        return flagOrJava("--all", "PreviewOptions.all()");
    }

    /** Names the option that chooses the directory of a preview. */
    public static Remedy previewDirectory() {
        return flagOrJava("--directory", "PreviewOptions.directory");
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

    /** Names the move of a pipeline to a cluster, whose address may be unknown. */
    public static Remedy move() {
        Remedy move = command("move", " --to HOST:PORT --execute", "`pipeline.moveTo(cluster)`");
        String log = " on the old log";
        return new Remedy(move.tool() + log, move.program() + log, move.java() + log);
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

    /** Follows a key of a connector, and names the method that a connector in Java has instead. A program can use both forms. */
    public static Remedy inJava(String method) {
        String text = " (in Java: " + method + ")";
        return new Remedy("", text, text);
    }
}
