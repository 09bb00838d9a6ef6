package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.ComparedWorkload;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Side;
import io.splashdam.perf.compare.Turn;
import io.splashdam.perf.kafka.TopicAdmin;
import io.splashdam.perf.load.LoadFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs the turns of a {@link KafkaWorkload}, and keeps its input from the first turn to the last. Owned by one thread. */
final class KafkaTurns implements ComparedWorkload {
    private static final String TWIN_SETTINGS =
            "exactly_once_v2, a commit each second, batches of 128 KiB with lz4, acceptable.recovery.lag without a limit";

    private final KafkaWorkload workload;
    private final KafkaPrograms programs;
    private final long rows;
    private final long warmUpRows;
    private final Workspace workspace;
    private @Nullable JobInput input;

    /** @param warmUpRows the size of an unmeasured turn of each side; 0 if the broker is warm already */
    KafkaTurns(KafkaWorkload workload, KafkaPrograms programs, long rows, long warmUpRows, Bench bench) {
        this.workload = workload;
        this.programs = programs;
        this.rows = rows;
        this.warmUpRows = warmUpRows;
        this.workspace = bench.workspace();
    }

    @Override
    public String name() {
        return workload.name();
    }

    @Override
    public String title() {
        return workload.title();
    }

    @Override
    public String unit() {
        return "rows";
    }

    @Override
    public boolean isStreams() {
        return true;
    }

    @Override
    public long diskBytes() {
        return PipelineComparison.diskBytes(rows);
    }

    @Override
    public long warmUp(Side side) throws Exception {
        if (warmUpRows > 0) {
            try (Turn turn = prepare(side, warmUpRows)) {
                turn.measure();
            }
        }
        return warmUpRows;
    }

    @Override
    public Turn prepare(Side side) throws IOException, LoadFailure, InterruptedException {
        return prepare(side, rows);
    }

    /** The names of the topics are part of the programs, so the topics of the previous turn must be gone. */
    private Turn prepare(Side side, long size) throws IOException, LoadFailure, InterruptedException {
        try (var admin = new TopicAdmin(side.connect())) {
            admin.deleteAllButInternal();
        }
        if (input == null || input.rows() != size) {
            close();
            input = JobInput.generate(workload.job().pipeline, size, workspace.newDirectory("input"));
        }
        return new PipelineTurn(side, input);
    }

    @Override
    public void close() {
        if (input != null) {
            Workspace.delete(input.directory());
            input = null;
        }
    }

    private final class PipelineTurn implements Turn {
        private final Side side;
        private final JobInput files;

        PipelineTurn(Side side, JobInput files) {
            this.side = side;
            this.files = files;
        }

        @Override
        public String settings() {
            return files.size() + ", partitions: " + workload.partitions() + ", "
                    + (side.isSplashdam() ? "default settings" : TWIN_SETTINGS);
        }

        @Override
        public String durability() {
            return "";
        }

        @Override
        public Map<Metric, Double> measure() throws IOException, InterruptedException {
            // A new id gives the turn its own groups and transactional ids.
            String id = "turn-" + UUID.randomUUID().toString().substring(0, 8);
            List<List<String>> instances = IntStream.rangeClosed(1, workload.instances())
                    .mapToObj(instance -> arguments(id, instance))
                    .toList();
            long beforeNs = side.usage().cpuNs();
            Map<Metric, Double> figures = ProgramRun.measure(instances, files, workspace);
            figures.put(Metric.BROKER_CPU_TIME, (side.usage().cpuNs() - beforeNs) / 1e9);
            try (var admin = new TopicAdmin(side.connect())) {
                figures.put(Metric.BROKER_LEFT, admin.storedBytes() / 1e6);
            }
            return figures;
        }

        private List<String> arguments(String id, int instance) {
            String bootstrap = side.connect().bootstrap();
            return side.isSplashdam()
                    ? programs.splashdam(workload.splashdamProgram(bootstrap, id, instance))
                    : programs.twin(workload.twinProgram(bootstrap, id, instance));
        }

        @Override
        public void close() {
            // The next turn deletes the topics before it waits for an idle broker.
        }
    }
}
