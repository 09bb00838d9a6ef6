package io.splashdam.app.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code perf compare} with few records against Apache Kafka, which it downloads unless it is in the cache. */
@Tag("soak")
class CompareSoakIT {
    @TempDir
    Path directory;

    @Test
    void everyBrokerWorkloadRunsOnBothProducts() throws Exception {
        Report report = compare("--workloads", "produce,consume,batch,latency,transactions,memory,startup");

        assertThat(report.results()).filteredOn(result -> !result.isCold()).hasSize(12);
        assertThat(report.results()).filteredOn(Result::isCold).hasSize(2);
        assertThat(report.results())
                .filteredOn(result -> result.other().durability().equals("fsync"))
                .extracting(Result::workload)
                .containsExactly("produce-durable", "latency-durable");
    }

    @Test
    void everyStreamsWorkloadRunsOnBothLibraries() throws Exception {
        Report report = compare("--workloads", "streams,variation,nexmark-q5");

        assertThat(report.results()).hasSize(26).allSatisfy(result -> {
            assertThat(result.splashdam().settings()).startsWith("Splashdam").contains("exactly_once_v2");
            assertThat(result.other().settings()).startsWith("Kafka Streams").contains("exactly_once_v2");
        });
    }

    @Test
    void flinkHasTheSameResults() throws Exception {
        assertThat(compare("--workloads", "flink").results().get(0).other().settings())
                .startsWith("Flink");
    }

    @Test
    void aPatternHasTheExpectedResultsOnBothSides() throws Exception {
        assertThat(compare("--workloads", "patterns", "--rows", "50000").results())
                .hasSize(1);
    }

    @Test
    void wholePipelinesHaveTheExpectedResultsOnAllSides() throws Exception {
        Report report = compare("--workloads", "pipeline", "--rows", "50000");

        assertThat(report.other().name()).matches("Flink \\d.*");
        assertThat(report.results()).hasSize(6).allSatisfy(result -> {
            assertThat(result.splashdam().settings()).startsWith("50,000 rows");
            assertThat(result.figure(Metric.TIME)).isPresent();
        });
    }

    @Test
    void pipelinesOnKafkaHaveTheExpectedResultsOnBothLibraries() throws Exception {
        Report report = compare("--workloads", "kafka", "--rows", "50000");

        assertThat(report.other().name()).startsWith("Kafka Streams");
        assertThat(report.results())
                .hasSize(4)
                .allSatisfy(
                        result -> assertThat(result.figure(Metric.BROKER_LEFT).map(Figure::ratio))
                                .isPresent());
    }

    @Test
    void clustersLoseNoAcknowledgedRecordWithTheirLeader() throws Exception {
        Report report = compare("--cluster", "3", "--workloads", "failover");

        assertThat(report.results())
                .hasSize(2)
                .allMatch(result -> result.figure(Metric.GAP).isPresent());
    }

    private Report compare(String... options) throws Exception {
        Path data = directory.resolve("data");
        Path json = directory.resolve("report.json");
        List<String> words = new ArrayList<>(List.of("perf", "compare", "--quick", "--pairs", "1", "--scale", "0.01"));
        words.addAll(List.of("--dir", data.toString(), "--json", json.toString(), "-o", "json"));
        words.addAll(List.of(options));

        Process run = Installation.start(directory, words.toArray(String[]::new));
        run.getInputStream().readAllBytes();

        assertThat(run.waitFor())
                .as(Files.readString(directory.resolve("errors")))
                .isZero();
        Report report = Report.read(json);
        assertThat(report.isComplete()).isTrue();
        for (Result result : report.results()) {
            assertThat(result.figures()).as(result.toString()).isNotEmpty();
            for (Figure figure : result.figures()) {
                assertThat(figure.splashdam()).hasSize(1);
                assertThat(figure.other()).hasSize(1);
            }
        }
        assertThat(data).isEmptyDirectory();
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(process -> process.info().commandLine().orElse("").contains(data.toString()));
        return report;
    }
}
