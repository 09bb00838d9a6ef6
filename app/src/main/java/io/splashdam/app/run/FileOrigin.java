package io.splashdam.app.run;

import io.splashdam.pipeline.internal.command.PipelineOrigin;
import io.splashdam.pipeline.internal.graph.ApplicationLoader;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineFile;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Defines the options with which a command of {@code splashdam} finds its pipeline. */
class FileOrigin implements PipelineOrigin {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "A properties file with the pipeline. The keys app, classpath, embedded, bootstrap, listen, http, console and"
                            + " schemas have the same meaning as the options. app.NAME.class defines one of several applications,"
                            + " topic.NAME.partitions a topic, and source.NAME.type=files|log|jdbc|topic and"
                            + " sink.NAME.type=file|jdbc|http connectors. With connector.class instead of type, a connector is a"
                            + " plugin of Kafka Connect. docs/guides/pipelines.md describes all keys.")
    @Nullable
    String file;

    @Option(
            names = "--app",
            paramLabel = "CLASS",
            description = "Instead of FILE: a class with `public static Topology topology()`, or one that implements "
                    + "io.splashdam.streams.Application. Its name is the default of application.id.")
    private @Nullable String app;

    @Option(
            names = "--classpath",
            paramLabel = "JAR",
            description = "Jars and directories with classes, separated by ':'; DIR/* means its jars. Repeatable.")
    private List<String> classpath = new ArrayList<>();

    @Override
    public Map<String, String> keys() {
        if (file != null) {
            return PipelineFile.read(Path.of(file));
        }
        if (app == null || classpath.isEmpty()) {
            throw PipelineSettings.usage("FILE, or --app CLASS and --classpath JAR are needed");
        }
        return Map.of("application.id", app.substring(app.lastIndexOf('.') + 1));
    }

    @Override
    public boolean isGiven() {
        return file != null || app != null;
    }

    @Override
    public Map<String, String> options() {
        Map<String, String> options = new HashMap<>();
        if (app != null) {
            options.put("app", app);
        }
        if (!classpath.isEmpty()) {
            options.put("classpath", String.join(File.pathSeparator, classpath));
        }
        return options;
    }

    @Override
    public PipelineDefinition define(Map<String, String> keys, PipelineSettings settings) {
        if (keys.keySet().stream().noneMatch(key -> key.matches("app|(app|source|sink)\\..*"))) {
            throw PipelineSettings.usage(file + " has no application and no connector; add app.NAME.class or --app");
        }
        return PipelineDefinition.of(settings);
    }

    @Override
    public boolean isOwn(StackTraceElement frame) {
        return ApplicationLoader.NAME.equals(frame.getClassLoaderName());
    }

    @Override
    public List<String> examples(List<String> arguments) {
        List<String> examples = new ArrayList<>();
        arguments.forEach(each -> examples.add("quakes.properties " + each));
        examples.add("--app org.example.Pages --classpath pages.jar " + arguments.get(0));
        return examples;
    }

    @Override
    public @Nullable String parameter(@Nullable String parsed) {
        if (parsed != null || !replacesFile()) {
            return parsed;
        }
        String only = file;
        file = null;
        return only;
    }

    /** Returns true if an option stands in the place of FILE. */
    boolean replacesFile() {
        return app != null;
    }
}
