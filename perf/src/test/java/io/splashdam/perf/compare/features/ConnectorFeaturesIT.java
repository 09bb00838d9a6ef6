package io.splashdam.perf.compare.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("soak")
class ConnectorFeaturesIT {
    /** The baseline for Parquet would have to be downloaded. */
    static Stream<Named<Feature>> features() {
        return ConnectorFeatures.ALL.stream()
                .filter(feature -> !feature.name().endsWith("parquet"))
                .map(feature -> Named.of(feature.name(), feature));
    }

    @ParameterizedTest
    @MethodSource("features")
    void aFeatureHasTheResultsOfItsBaseline(Feature feature, @TempDir Path directory) throws Exception {
        try (var workspace = Workspace.in(directory);
                Trial trial = feature.preparation()
                        .prepare(
                                50,
                                workspace.newDirectory("trial"),
                                new Bench(true, 1, 1, workspace, null, System.err))) {
            assertThat(trial.runFeature(new CpuClock()))
                    .isEqualTo(trial.runBaseline(new CpuClock()))
                    .asString()
                    .contains("rows=50");
        }
    }
}
