package io.splashdam.perf.scale;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.load.LoadFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Measures the points of a curve with {@link CurveProgram}. The state grows within one process. Each depth gets a
 * new process, because the JIT compiler adapts the engine to the topologies that it has seen.
 */
final class TopologyCurve {
    static final int HEAP_MB = 512;
    static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

    private TopologyCurve() {}

    static void measure(ScalePlan plan, Workspace workspace, Consumer<Point> listener)
            throws IOException, LoadFailure, InterruptedException {
        if (plan.curve() == Curve.STATE) {
            run(plan, workspace, listener);
            return;
        }
        for (int depth : plan.sizes()) {
            run(plan.at(depth), workspace, listener);
        }
    }

    private static void run(ScalePlan plan, Workspace workspace, Consumer<Point> listener)
            throws IOException, LoadFailure, InterruptedException {
        Path directory = workspace.newDirectory(plan.curve().toString());
        Process process = workspace.start(JavaProgram.command(
                CurveProgram.class,
                directory,
                List.of("-Xmx" + HEAP_MB + "m"),
                JSON.writeValueAsString(plan),
                directory.toString()));
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // The JVM prints its own warnings to standard output too.
                if (line.startsWith("{")) {
                    listener.accept(JSON.readValue(line, Point.class));
                }
            }
        }
        if (process.waitFor() != 0) {
            throw new LoadFailure(
                    "the topology ended with exit code " + process.exitValue() + "; see standard error", null);
        }
        Workspace.delete(directory);
    }
}
