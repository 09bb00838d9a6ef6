package io.splashdam.perf.scale;

import io.splashdam.perf.embedded.streams.GrowingCount;
import io.splashdam.perf.embedded.streams.OperatorChain;
import io.splashdam.perf.embedded.streams.SteppedApplication;
import io.splashdam.perf.embedded.streams.SteppedApplication.Step;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.shell.measure.Footprint;
import java.io.IOException;
import java.nio.file.Path;

/** Measures points of a topology in this process, and prints each as a line of JSON. */
final class CurveProgram {
    private static final double PACED_RECORDS_PER_S = 2_000;

    /** The rate that is assumed for the first step. Each further step is sized by the rate of the previous one. */
    private static final double FIRST_RECORDS_PER_S = 200_000;

    private static final int WARM_UP_STEPS = 3;

    private CurveProgram() {}

    /** The arguments are a {@link ScalePlan} as JSON, and an empty directory. */
    public static void main(String[] args) throws IOException, LoadFailure, InterruptedException {
        ScalePlan plan = TopologyCurve.JSON.readValue(args[0], ScalePlan.class);
        Path directory = Path.of(args[1]);
        if (plan.curve() == Curve.DEPTH) {
            int depth = plan.sizes().get(0);
            try (var app =
                    new SteppedApplication(new OperatorChain(depth), directory, plan.broker(), plan.application())) {
                warmUpCompiler(app, plan);
                print(measure(app, plan, 0).build(depth, ""));
            }
            return;
        }
        var count = new GrowingCount();
        try (var app = new SteppedApplication(count, directory, plan.broker(), plan.application())) {
            for (int keys : plan.sizes()) {
                app.process(count.growTo(keys));
                if (keys == plan.sizes().get(0)) {
                    warmUpCompiler(app, plan);
                }
                print(measure(app, plan, count.checkBytes() / 1e6)
                        .put(Figure.STATE_MB, Footprint.diskMb(directory.resolve("state")))
                        .build(keys, ""));
            }
        }
    }

    /** Runs both kinds of load, because the first commits of single records discard compiled code. */
    private static void warmUpCompiler(SteppedApplication app, ScalePlan plan) throws LoadFailure {
        app.process(records(FIRST_RECORDS_PER_S, plan.seconds()));
        app.latenciesUs(records(PACED_RECORDS_PER_S, plan.seconds() / 3), PACED_RECORDS_PER_S);
    }

    private static Point.Builder measure(SteppedApplication app, ScalePlan plan, double checkMb)
            throws IOException, LoadFailure, InterruptedException {
        double recordsPerS = FIRST_RECORDS_PER_S;
        for (int step = 0; step < WARM_UP_STEPS; step++) {
            recordsPerS = app.process(records(recordsPerS, plan.seconds() / WARM_UP_STEPS))
                    .recordsPerS();
        }
        Step step = app.process(records(recordsPerS, plan.seconds()));
        return new Point.Builder()
                .put(Figure.RECORDS_PER_S, step.recordsPerS())
                .put(Figure.CPU_US, step.cpuNsPerRecord() / 1e3)
                .putLatencies(app.latenciesUs(records(PACED_RECORDS_PER_S, plan.seconds()), PACED_RECORDS_PER_S))
                .putMemory(Footprint.of(ProcessHandle.current().pid()), checkMb);
    }

    private static long records(double recordsPerS, double seconds) {
        return (long) Math.ceil(recordsPerS * seconds);
    }

    private static void print(Point point) throws IOException {
        System.out.println(TopologyCurve.JSON.writeValueAsString(point));
    }
}
