package io.splashdam.perf.compare.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Contender;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.kafka.TopicAdmin;
import io.splashdam.shell.ConnectOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs tiny turns against a running broker, as {@code --against} does. {@code CompareSoakIT} runs all workloads. */
class BrokerWorkloadsIT {
    private final Splashdam broker = Splashdam.inMemory();
    private final ConnectOptions connect = ConnectOptions.to(broker.listen(0), Map.of());
    private Bench bench;
    private Side side;

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        bench = new Bench(true, 0.001, 1, Workspace.in(directory), null, System.err);
        side = Contender.running(connect, 1, List.of(), bench).start().side();
    }

    @AfterEach
    void close() {
        bench.workspace().close();
        broker.close();
    }

    @Test
    void turnsDeleteTheirTopicsAndReportNoCpuWithoutAProcessId() throws Exception {
        List<String> names = List.of("produce-durable", "consume-prefetch", "transactions");
        List<ComparedWorkload> workloads = new BrokerWorkloads(bench, 1)
                .steady().stream()
                        .filter(workload -> names.contains(workload.name()))
                        .toList();

        assertThat(workloads).hasSameSizeAs(names);
        for (ComparedWorkload workload : workloads) {
            try (workload;
                    Turn turn = workload.prepare(side)) {
                Map<Metric, Double> figures = turn.measure();

                assertThat(figures.get(Metric.RATE)).isPositive();
                assertThat(figures).doesNotContainKey(Metric.BROKER_CPU);
            }
        }
        assertThat(topics()).isEmpty();
    }

    @Test
    void cleanupDeletesOnlyTheTopicsOfThisComparison() throws Exception {
        String ofAnotherRun = Side.newTopicPrefix() + "topic";
        try (var admin = new TopicAdmin(connect)) {
            admin.create(ofAnotherRun, 1, 1, Map.of());
        }
        OwnTopic.create(side, OwnTopic.Shape.ONE);

        bench.workspace().close();

        assertThat(topics()).containsExactly(ofAnotherRun);
    }

    private List<String> topics() {
        return Broker.of(broker).client().cluster().topics().stream()
                .map(topic -> topic.name())
                .filter(name -> !name.startsWith("__"))
                .toList();
    }
}
