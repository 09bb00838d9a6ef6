package io.splashdam.pipeline.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** Defines the option that selects applications. */
public final class ApplicationOption {
    @Option(
            names = "--application-id",
            paramLabel = "ID",
            description = "The id of an application. In a pipeline, its id or name; repeatable (default: all).")
    private List<String> names = new ArrayList<>();

    public Set<String> names() {
        return new TreeSet<>(names);
    }
}
