package io.splashdam.perf.compare;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of one workload on both sides.
 *
 * @param workload its name for {@code --workloads}
 * @param unit what the rates count
 * @param isCold true if the brokers were started anew for each pair
 * @param figures empty if the workload failed or was skipped
 * @param failure why the workload failed; null if it did not
 * @param skipped why the workload did not run; null if it did
 */
public record Result(
        String workload,
        String title,
        String unit,
        boolean isStreams,
        boolean isCold,
        Setup splashdam,
        Setup other,
        List<Figure> figures,
        @Nullable String failure,
        @Nullable String skipped) {
    /** Is part of the settings of an application whose warm-up ended before its CPU time had stopped falling. */
    public static final String NOT_WARM = "JVM not yet warm";

    /**
     * Describes how one side ran the workload.
     *
     * @param durability {@code fsync} or {@code os}; empty if it does not apply
     * @param warmUp the number of units that ran through this workload before its first measured turn
     */
    public record Setup(String settings, String durability, long warmUp) {
        static final Setup UNKNOWN = new Setup("", "", 0);
    }

    /** Returns the figure of a metric, if it was measured. */
    public Optional<Figure> figure(Metric metric) {
        return figures.stream()
                .filter(figure -> figure.metric().key().equals(metric.key()))
                .findFirst();
    }
}
