package io.splashdam.perf.compare.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.Machine;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureComparisonTest {
    @TempDir
    Path directory;

    @Test
    void wrongResultsComeFirstAndThenTheWorstRatio() throws Exception {
        List<Result> results =
                compare(List.of(costing("good", 2, "a"), costing("slow", 9, "a"), costing("wrong", 1, "b")));

        assertThat(results)
                .extracting(Result::workload)
                .containsExactly("features-wrong", "features-slow", "features-good");
        assertThat(results.get(0).failure()).endsWith("the results are b, but those of the baseline a");
        assertThat(results.get(1).figure(Metric.SMALL_CPU).orElseThrow().splashdam())
                .containsExactly(9.0);
        assertThat(results.get(1).figure(Metric.LARGE_CPU).orElseThrow().other())
                .containsExactly(1.0);
    }

    @Test
    @Tag("soak")
    void eachOperatorHasTheResultsOfItsLoop() throws Exception {
        assertThat(compare(OperatorFeatures.ALL))
                .hasSameSizeAs(OperatorFeatures.ALL)
                .allSatisfy(result -> assertThat(result.failure()).isNull());
    }

    private List<Result> compare(List<Feature> features) throws Exception {
        try (var workspace = Workspace.in(directory)) {
            var bench = new Bench(true, 1, 1, workspace, null, new PrintStream(OutputStream.nullOutputStream()));
            var run = new Report.Run("", "", true, 1, 0, 0, Machine.current(directory));
            return new FeatureComparison(run, 40_000L, bench)
                    .compare(features, report -> {})
                    .results();
        }
    }

    /** The baseline costs 1 ns for each record, and has the result "a". */
    private static Feature costing(String name, long nsPerRecord, String result) {
        return new Feature(name, name, "a loop", 1, (records, directory, bench) -> new Trial() {
            @Override
            public Object runFeature(CpuClock clock) {
                clock.add(nsPerRecord * records);
                return result;
            }

            @Override
            public Object runBaseline(CpuClock clock) {
                clock.add(records);
                return "a";
            }
        });
    }
}
