package io.splashdam.perf.cluster;

import static java.util.stream.Collectors.joining;

import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Starts Splashdam with {@code bin/splashdam broker}, so that it has the launcher's Java options and class archive. */
public final class SplashdamProduct implements Product {
    /** The system property in which {@code bin/splashdam} passes its own path. */
    public static final String LAUNCHER_PROPERTY = "splashdam.launcher";

    private final String launcher;
    private final Map<String, String> settings;
    private String javaOptions = "";
    private boolean wasStarted;

    /**
     * Creates the product.
     *
     * @param settings settings of the broker
     * @throws CommandFailure if this process was not started by the launcher
     */
    public SplashdamProduct(Map<String, String> settings) {
        String path = System.getProperty(LAUNCHER_PROPERTY);
        if (path == null) {
            throw CommandFailure.usage(
                    "the system property " + LAUNCHER_PROPERTY + " is not set", "run this command with bin/splashdam");
        }
        this.launcher = path;
        this.settings = new TreeMap<>(settings);
    }

    /** Adds Java options to those of the launcher. {@code SPLASHDAM_JAVA_OPTS} still takes precedence. */
    public SplashdamProduct withJavaOptions(String options) {
        javaOptions = options;
        return this;
    }

    @Override
    public String name() {
        return "Splashdam";
    }

    @Override
    public Map<String, String> settings(int nodeCount) {
        return settings;
    }

    @Override
    public Optional<ProcessBuilder> format(Node node, List<Node> cluster) {
        return Optional.empty();
    }

    @Override
    public ProcessBuilder start(Node node, List<Node> cluster) {
        List<String> command = new ArrayList<>(
                List.of(launcher, "broker", "--data", node.data().toString(), "--listen", node.address()));
        if (cluster.size() > 1) {
            command.addAll(List.of("--node-id", String.valueOf(node.id())));
            command.addAll(List.of("--quorum", cluster.stream().map(Node::voter).collect(joining(","))));
        }
        settings.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
        var builder = new ProcessBuilder(command);

        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("SPLASHDAM_JAVA_OPTS", javaOptions, (given, own) -> own + " " + given);
        // The first start may create the class archive. Later ones must run the same build, even if a source changes.
        if (wasStarted) {
            builder.environment().put("SPLASHDAM_NO_BUILD", "1");
        }
        wasStarted = true;
        return builder;
    }
}
