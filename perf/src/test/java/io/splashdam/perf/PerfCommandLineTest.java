package io.splashdam.perf;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PerfCommandLineTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "fly",
                "compare --pairs 0",
                "compare --scale 0",
                "compare --max-warm-ups 0",
                "compare --cluster 2",
                "compare --rows 10",
                "compare --workloads pipeline --rows 0",
                "compare --workloads pipeline,produce",
                "compare --workloads pipeline-delays --set durability=os",
                "compare --dir target --workloads pipeline-fly",
                "compare --workloads features-fly",
                "compare --workloads features,produce",
                "compare --workloads features --app poll.ms=1",
                "compare --workloads kafka,pipeline",
                "compare --workloads kafka-sums --cluster 3",
                "compare --dir target --workloads kafka-sums-3",
                "compare --broker-pid 1",
                "compare --against b:1 --kafka-set a=b",
                "compare --report no/such/directory.html",
                "compare --dir target --workloads produce,fly",
                "compare --dir target --repository nowhere",
                "produce",
                "produce --embedded a --bootstrap b:1",
                "produce --bootstrap b:1 --records 0",
                "produce --bootstrap b:1 --durability maybe",
                "produce --bootstrap b:1 --broker-pid 999999999",
                "produce --embedded a --broker-pid 1",
                "produce --bootstrap b:1 --keys few",
                "produce --bootstrap b:1 --key-count 10",
                "produce --bootstrap b:1 --keys zipf --zipf-exponent 0",
                "produce --bootstrap b:1 --record-size 200-100",
                "produce --bootstrap b:1 --record-size 1k",
                "produce --bootstrap b:1 --payload-file absent",
                "produce --bootstrap b:1 --compression-type rar",
                "produce --bootstrap b:1 --transaction-ms 100 --acks 1",
                "produce --bootstrap b:1 --records-per-request 50 --record-size 1-9",
                "produce --bootstrap b:1 --hgrm absent/latency.hgrm",
                "produce --embedded a --acks 1",
                "soak --minutes 0.5",
                "soak --interval-s 0",
                "scale --curves fly",
                "scale --sizes 10",
                "scale --curves depth --sizes 0",
                "scale --seconds 0",
                "produce --embedded a --transaction-ms 100",
                "consume --embedded a --max-poll-records 1000",
                "transactions --embedded a --keys uniform",
                "writer --embedded a --threads 0",
                "writer --bootstrap a:1",
                "latency --bootstrap b:1 --runs 0",
                "streams --embedded a --workload fly",
                "nexmark",
                "nexmark --embedded a --queries 9",
                "nexmark --embedded a --events 0",
                "nexmark --embedded a --libraries kafka-streams",
                "nexmark --embedded a --libraries flink",
                "nexmark --embedded a --app state.dir=b",
                "nexmark --bootstrap b:1 --libraries spark",
            })
    void wrongUsageIsExitCodeTwo(String commandLine) {
        assertThat(run(commandLine.isEmpty() ? new String[0] : commandLine.split(" ")))
                .as(err.toString(StandardCharsets.UTF_8))
                .isEqualTo(2);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"compare", "produce", "consume", "latency", "transactions", "streams", "nexmark"})
    void helpHasExamples(String load) {
        assertThat(run(load, "--help")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("Examples:", "splashdam perf " + load);
    }

    private int run(String... args) {
        return PerfRun.run(
                new Terminal(
                        InputStream.nullInputStream(),
                        new PrintStream(out, false, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8)),
                args);
    }
}
