package io.splashdam.app.connect;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.RestApi;
import io.splashdam.shell.StopSignal;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Implements {@code --apply}: validates all connectors, starts them, and sets all back if one fails. */
final class Deployment {
    private final Connectors connectors;
    private final PrintStream err;
    private final Secrets secrets = new Secrets();

    /** The connectors that have been touched, the latest first. */
    private final Deque<Before> touched = new ArrayDeque<>();

    /** @param config is empty for a new connector */
    private record Before(String name, Map<String, String> config, Status status) {}

    /** @param outcome created, changed or unchanged */
    record Outcome(String name, String outcome, String state) {}

    Deployment(Connectors connectors, PrintStream err) {
        this.connectors = connectors;
        this.err = err;
    }

    List<Outcome> apply(Map<String, Map<String, String>> wanted) {
        wanted.values().forEach(secrets::add);
        Map<Before, Map<String, String>> steps = new LinkedHashMap<>();
        wanted.forEach((name, config) ->
                steps.put(new Before(name, connectors.config(name), connectors.status(name)), config));
        List<Outcome> outcomes = new ArrayList<>();
        var signal =
                new StopSignal(() -> err.println("stopping after this step; a second signal leaves it unfinished"));
        try {
            steps.forEach(this::validate);
            requireNo(signal);
            steps.forEach((before, config) -> {
                outcomes.add(new Outcome(
                        before.name,
                        apply(before, config),
                        connectors.status(before.name).state()));
                requireNo(signal);
            });
        } catch (CommandFailure e) {
            throw new CommandFailure(e.exitCode(), secrets.hide(e.line() + " (" + setBack() + ")"), "");
        } finally {
            signal.close();
        }
        return outcomes;
    }

    private static void requireNo(StopSignal signal) {
        if (signal.isRequested()) {
            throw new CommandFailure(ExitCode.FAILED, "interrupted", "");
        }
    }

    private void validate(Before before, Map<String, String> config) {
        if (config.equals(before.config)) {
            return;
        }
        String prefix = "connector " + before.name + ": ";
        Map<String, List<String>> errors = new HashMap<>();
        try {
            String plugin = RestApi.encode(String.valueOf(config.get(PluginDefinition.CLASS)));
            for (JsonNode each : connectors
                    .api()
                    .send("PUT", "/connector-plugins/" + plugin + "/config/validate", config)
                    .path("configs")) {
                List<String> own =
                        errors.computeIfAbsent(each.at("/value/name").asString(""), any -> new ArrayList<>());
                each.at("/value/errors").forEach(error -> own.add(error.asString("")));
            }
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    e.exitCode() == ExitCode.UNREACHABLE ? e.exitCode() : ExitCode.USAGE, prefix + e.line(), "");
        }
        PluginErrors.typos(config.keySet(), errors.keySet()).forEach(typo -> err.println("warning: " + prefix + typo));
        String problem = PluginErrors.ofValidation(config, errors);
        if (!problem.isEmpty()) {
            throw CommandFailure.usage(prefix + problem, "");
        }
    }

    private String apply(Before before, Map<String, String> config) {
        if (config.equals(before.config)) {
            return "unchanged";
        }
        touched.push(before);
        if (replace(before, config)
                && connectors
                                .awaitRunning(before.name, before.status.is(Status.FAILED))
                                .tasks()
                        == 0) {
            err.println("warning: connector " + before.name + " has created no tasks so far; see the worker's log");
        }
        return before.config.isEmpty() ? "created" : "changed";
    }

    /** Returns false if the connector stays paused or stopped. */
    private boolean replace(Before before, Map<String, String> config) {
        boolean isActive = !before.status.is(Status.PAUSED, Status.STOPPED);
        if (before.config.isEmpty() || !isActive) {
            connectors.put(before.name, config);
        } else {
            try {
                // Otherwise the states of the old tasks would pass for those of the new ones.
                connectors.stop(before.name);
                connectors.put(before.name, config);
            } finally {
                connectors.request(before.name, "resume");
            }
        }
        return isActive;
    }

    private String setBack() {
        List<String> left = new ArrayList<>();
        for (Before before : touched) {
            try {
                if (connectors.config(before.name).equals(before.config)) {
                    continue;
                }
                if (before.config.isEmpty()) {
                    connectors.delete(before.name);
                } else {
                    replace(before, before.config);
                }
            } catch (CommandFailure e) {
                left.add(before.name);
            }
        }
        return touched.isEmpty()
                ? "nothing was changed"
                : left.isEmpty()
                        ? "the settings are as before; what a plugin has created meanwhile stays, such as a replication slot"
                        : left + " could not be set back";
    }
}
