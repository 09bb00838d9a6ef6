package io.splashdam.perf.scale;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.load.LoadFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Specifies the measurement of one curve.
 *
 * @param sizes in ascending order
 * @param seconds the length of each measured phase of a point; the warm-up is proportional to it
 * @param broker settings of the broker
 * @param application settings of the topology
 */
public record ScalePlan(
        Curve curve, List<Integer> sizes, double seconds, Map<String, String> broker, Map<String, String> application) {

    /** Measures the sizes, and passes each point to the listener as soon as it is complete. */
    public void measure(Workspace workspace, Consumer<Point> listener)
            throws IOException, LoadFailure, InterruptedException {
        switch (curve) {
            case PARTITIONS, CONNECTIONS, SIZE -> BrokerCurve.measure(this, workspace, listener);
            case INSTANCES, TASKS -> GroupCurve.measure(this, workspace, listener);
            case STATE, DEPTH -> TopologyCurve.measure(this, workspace, listener);
        }
    }

    /** Returns a plan with the same settings for one size. */
    ScalePlan at(int size) {
        return new ScalePlan(curve, List.of(size), seconds, broker, application);
    }

    /** Returns a multiple of the length of a phase. */
    long phasesNs(double phases) {
        return (long) (phases * seconds * 1e9);
    }
}
