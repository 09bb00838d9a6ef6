package io.splashdam.app.run;

import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lets {@code savepoint} and {@code rollback} also work on an application that is not a part of a pipeline. */
final class FileOrApplication extends FileOrigin {
    @Option(
            names = "--application-id",
            paramLabel = "ID",
            description = "Instead of FILE: the id of an application that runs without a pipeline.")
    private @Nullable String id;

    @Override
    public @Nullable String applicationId() {
        if (id != null && (file != null || !options().isEmpty())) {
            throw CommandFailure.usage("--application-id excludes FILE, --app and --classpath", "remove one of them");
        }
        return id;
    }

    @Override
    public List<String> examples(List<String> arguments) {
        List<String> examples = new ArrayList<>(super.examples(arguments));
        examples.add("--application-id pages --embedded data " + arguments.get(0));
        return examples;
    }

    @Override
    boolean replacesFile() {
        return id != null || super.replacesFile();
    }
}
