package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineFile;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Command;

/**
 * Describes a pipeline that a user's program has declared in Java. Immutable.
 *
 * @param caller the class that has passed on its arguments, which gives the program its name
 * @param keys the keys that the program has set
 * @param definer returns the pipeline for all keys, including those of the command line, and for their settings
 * @param addService adds the code that the program runs while it serves
 * @param toPipeline returns the object of the public API for a run
 */
@Command
public record Program(
        Class<?> caller,
        Map<String, String> keys,
        BiFunction<Map<String, String>, PipelineSettings, PipelineDefinition> definer,
        Consumer<PipelineRun> addService,
        Function<PipelineRun, AutoCloseable> toPipeline)
        implements PipelineOrigin {

    /**
     * Returns this program with the keys of a framework.
     *
     * @param main replaces the caller
     * @param defaults apply unless the program has set the same key
     * @param overrides take precedence over the keys of the program
     */
    public Program with(Class<?> main, Map<String, String> defaults, Map<String, String> overrides) {
        Map<String, String> declared = new HashMap<>(defaults);
        declared.putAll(keys);
        return new Program(
                main, PipelineFile.keys(null, declared, List.of(), overrides), definer, addService, toPipeline);
    }

    String name() {
        return caller.getNestHost().getSimpleName();
    }

    @Override
    public PipelineDefinition define(Map<String, String> all, PipelineSettings settings) {
        return definer.apply(all, settings);
    }

    @Override
    public void addServiceTo(PipelineRun run) {
        addService.accept(run);
    }

    /** Returns true if a frame belongs to the organization of the caller, such as {@code org.example}. */
    @Override
    public boolean isOwn(StackTraceElement frame) {
        String own = organization(caller.getName());
        String other = organization(frame.getClassName());
        return other.equals(own) || other.startsWith(own + ".");
    }

    private static String organization(String className) {
        List<String> words = List.of(className.split("\\.", -1));
        // Our samples are programs too.
        int length = className.startsWith("io.splashdam.") ? 3 : 2;
        return String.join(".", words.subList(0, Math.min(length, words.size() - 1)));
    }
}
