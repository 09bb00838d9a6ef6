package io.splashdam.perf.compare;

import io.splashdam.perf.compare.Result.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the turns of one workload. After a failure it has no figures, because the remaining ones might be biased. */
public final class Tally {
    private final String name;
    private final String title;
    private final String unit;
    private final boolean isStreams;
    private final boolean isCold;
    private final Turns splashdam = new Turns();
    private final Turns other = new Turns();
    private @Nullable String failure;
    private @Nullable String skipped;

    Tally(ComparedWorkload workload, boolean isCold) {
        this(workload.name(), workload.title(), workload.unit(), workload.isStreams(), isCold);
    }

    /** Creates a tally. The arguments are those of its {@link Result}. */
    public Tally(String name, String title, String unit, boolean isStreams, boolean isCold) {
        this.name = name;
        this.title = title;
        this.unit = unit;
        this.isStreams = isStreams;
        this.isCold = isCold;
    }

    private static final class Turns {
        final List<Map<Metric, Double>> figures = new ArrayList<>();
        Setup setup = Setup.UNKNOWN;

        /**
         * Returns an empty list unless each turn has a finite value, so that the pairs are not shifted. A metric that
         * only the first turn reports has that one value.
         */
        List<Double> values(Metric metric) {
            boolean isRepeated = figures.stream().skip(1).anyMatch(turn -> turn.containsKey(metric));
            List<Double> values = figures.stream()
                    .limit(isRepeated ? figures.size() : 1)
                    .map(turn -> turn.getOrDefault(metric, Double.NaN))
                    .toList();
            return values.stream().allMatch(Double::isFinite) ? values : List.of();
        }
    }

    /** Adds the next turn of a side. */
    public void add(boolean isSplashdam, Setup setup, Map<Metric, Double> figures) {
        Turns turns = isSplashdam ? splashdam : other;
        turns.setup = setup;
        turns.figures.add(figures);
    }

    /** Records a failure, unless there was an earlier one. */
    public void fail(String reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    void skip(String reason) {
        skipped = reason;
    }

    /** Returns whether more turns are useful. */
    public boolean isOpen() {
        return failure == null && skipped == null;
    }

    /** Returns the result of the turns so far. */
    public Result result() {
        List<Figure> figures = Stream.concat(splashdam.figures.stream(), other.figures.stream())
                .flatMap(turn -> turn.keySet().stream())
                .distinct()
                .filter(metric -> isOpen())
                .map(metric -> new Figure(metric, splashdam.values(metric), other.values(metric)))
                .toList();
        return new Result(
                name, title, unit, isStreams, isCold, splashdam.setup, other.setup, figures, failure, skipped);
    }
}
