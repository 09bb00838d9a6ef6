package io.splashdam.streams.engine.remedy;

/**
 * Holds a part of a message in a form for each {@link Audience}, as in {@code "use " + Remedy.START_AGAIN}. The form is chosen when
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

    /** Names the option with which a run closes the last windows. */
    public static final Remedy CLOSING_OPTION =
            flagOrJava("--close-windows", "RunOptions.closeWindows() or endInput()");

    /** Asks for a run that closes the last windows. */
    public static final Remedy CLOSE_WINDOWS =
            flagOrJava("run with --close-windows", "call endInput(), or run() with RunOptions.closeWindows()");

    /** Precedes {@code key=value}. */
    public static final Remedy SET = new Remedy("", "--set ", "");

    public static Remedy rollback(String directory) {
        return executed("rollback", directory, "rollback(" + literal(directory) + ")")
                .inJavaAlso("`splashdam rollback`");
    }

    /** @param tasks a number or a placeholder */
    public static Remedy rescale(Object tasks) {
        return executed("rescale", "--tasks " + tasks, "rescale(" + tasks + ")")
                .inJavaAlso("build one of this application");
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

    /**
     * Names a command of a pipeline.
     *
     * @param arguments empty, or words that each follow a space
     */
    public static Remedy command(String verb, String arguments, String java) {
        return new Remedy(
                "`splashdam " + verb + " FILE" + arguments + "`", "this program's `" + verb + arguments + "`", java);
    }

    private static Remedy executed(String verb, String arguments, String call) {
        return command(verb, " " + arguments + " --execute", "`pipeline." + call + "`");
    }

    /** Names an option of a command with its value, and the method that takes this value in Java. */
    public static Remedy option(String flag, String method, String value) {
        return flagOrJava(flag + " " + value, method + "(" + literal(value) + ")");
    }

    /** Without {@code --execute}, a reset only shows its steps and what they lose. */
    private Remedy orReset() {
        return inJavaAlso("`splashdam reset`");
    }

    private Remedy inJavaAlso(String alternative) {
        return new Remedy(tool, program, java + " (without a Pipeline: " + alternative + ")");
    }

    /** Returns a text as a string literal of Java. */
    public static String literal(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
