package io.splashdam.perf.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.perf.embedded.streams.EmbeddedEngine;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.perf.workload.Job;
import io.splashdam.perf.workload.Variation;
import io.splashdam.perf.workload.VariationJob;
import io.splashdam.perf.workload.Workload;
import io.splashdam.perf.workload.WorkloadJob;
import io.splashdam.streams.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TopologyDriverIT {
    private static EmbeddedEngine engine;

    private final TopologyDriver driver = new TopologyDriver(engine.topics(), "test-", () -> 0);
    private final TopologyHost host = engine.newHost(Map.of("default.dsl.store", "in_memory"));

    @BeforeAll
    static void open(@TempDir Path directory) {
        engine = new EmbeddedEngine(directory, Map.of("durability", "os"));
    }

    @AfterEach
    void deleteTopics() {
        host.close();
        driver.close();
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @ParameterizedTest
    @EnumSource
    void workloadsHaveTheResultsOfTheirReference(Workload workload) throws LoadFailure {
        RunFigures figures = driver.throughput(new WorkloadJob(workload, 300, 1), host);

        assertThat(figures.inputs()).isEqualTo(300);
        assertThat(figures.outputs()).isGreaterThanOrEqualTo(150);
    }

    @ParameterizedTest
    @EnumSource
    void variationsHaveTheResultsOfTheirReference(Variation variation) throws LoadFailure {
        assertThat(driver.throughput(new VariationJob(variation, 2_000, 1), host)
                        .outputs())
                .isPositive();
    }

    @Test
    void wrongValuesFailTheRun() {
        var job = new WithOtherResults(new WorkloadJob(Workload.MAP, 300, 1), new WorkloadJob(Workload.MAP, 300, 2));

        assertThatThrownBy(() -> driver.throughput(job, host))
                .hasMessage("the output is wrong: expected 150 results, but found 150 with other contents");
    }

    @Test
    void aCancelledRunFails() {
        driver.cancel();

        assertThatThrownBy(() -> driver.throughput(new WorkloadJob(Workload.MAP, 300, 1), host))
                .hasMessage("the run was cancelled");
    }

    @Test
    void latenciesAreRecordedAfterTheWarmUp() throws LoadFailure {
        var us = PacedCount.newHistogram();

        driver.latency(new PacedCount(5_000, 50, 200), host, us);

        assertThat(us.getTotalCount()).isEqualTo(200);
    }

    private record WithOtherResults(Job job, Job other) implements Job {
        @Override
        public String name() {
            return job.name();
        }

        @Override
        public long records() {
            return job.records();
        }

        @Override
        public List<String> topics() {
            return job.topics();
        }

        @Override
        public void generate(InputReceiver receiver) {
            job.generate(receiver);
        }

        @Override
        public Topology topology(List<String> inputs, String output) {
            return job.topology(inputs, output);
        }

        @Override
        public boolean emitsUpdates() {
            return job.emitsUpdates();
        }

        @Override
        public void computeResults(BiConsumer<byte[], byte[]> results) {
            other.computeResults(results);
        }
    }
}
