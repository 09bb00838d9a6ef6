package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.Main;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.LogConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same pipeline file twice on one cluster. */
class SharedPipelineIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Map<String, String> BROKER = Map.of("group.initial.rebalance.delay.ms", "0");

    @TempDir
    Path temp;

    @Test
    void connectorsStandByAndTakeOver() throws Exception {
        TestPipelines.appendMinutes(temp, 0, 2);
        Path file = Path.of(TestPipelines.file(temp, "sink.out.topics=raw", "consumer.heartbeat.interval.ms=50"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"), BROKER)) {
            String bootstrap = splashdam.listen(0);
            Supplier<Pipeline> instance = () -> Pipeline.read(file).build(LogConnection.to(bootstrap, Map.of()));
            try (Pipeline second = instance.get()) {
                try (Pipeline first = instance.get()) {
                    first.serve();
                    await().atMost(TIMEOUT).until(() -> first.status("out").records() == 20);
                    second.serve();
                    await().atMost(TIMEOUT)
                            .until(() -> second.status().stream()
                                    .allMatch(status -> status.state() == ConnectorState.STANDBY));
                    assertThat(first.status()).noneMatch(status -> status.state() == ConnectorState.FAILED);
                }
                TestPipelines.appendMinutes(temp, 2, 3);
                await().atMost(TIMEOUT).until(() -> second.status("out").records() == 10);
            }
        }
        assertThat(TestPipelines.results(temp)).hasSize(30).doesNotHaveDuplicates();
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"topic", "local"})
    void sumsAreExactAfterAKillAndAnEndOfTwoProcesses(String exchange) throws Exception {
        TestPipelines.appendMinutes(temp, 0, 70);
        String file = TestPipelines.file(
                temp, "a>hours:next:result", "b>minutes:raw:next", "topic.raw.partitions=4", "exchange=" + exchange);
        List<Process> processes = new ArrayList<>();
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"), BROKER)) {
            String bootstrap = splashdam.listen(0);
            processes.add(start("serve", file, bootstrap, "one"));
            awaitResults(10);
            processes.add(start("serve", file, bootstrap, "two"));
            await().atMost(TIMEOUT).until(() -> output("two").contains("running application.id=sums"));
            TestPipelines.appendMinutes(temp, 70, 130);
            awaitResults(20);
            TestPipelines.appendMinutes(temp, 130, 190);
            assertThat(processes.get(0).isAlive()).as(output("one")).isTrue();
            processes.get(0).destroyForcibly().waitFor();
            awaitResults(30);
            processes.get(1).destroy();
            assertSucceeds(processes.get(1), "two");

            TestPipelines.appendMinutes(temp, 190, 3000);
            processes.add(start("run", file, bootstrap, "one", "--close-windows"));
            processes.add(start("run", file, bootstrap, "two", "--close-windows"));
            assertSucceeds(processes.get(2), "one");
            assertSucceeds(processes.get(3), "two");
        } finally {
            processes.forEach(Process::destroyForcibly);
        }
        assertThat(TestPipelines.results(temp)).containsExactlyInAnyOrderElementsOf(TestPipelines.sumsOfHours(3000));
    }

    private Process start(String verb, String file, String bootstrap, String name, String... more) throws IOException {
        List<String> command = JavaCommand.of(
                Main.class, verb, file, "--bootstrap", bootstrap, "--set", "state.dir=" + temp.resolve(name));
        command.addAll(List.of(more));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve(name + ".log").toFile())
                .start();
    }

    private void awaitResults(int count) {
        await().atMost(TIMEOUT).until(() -> TestPipelines.results(temp).size() >= count);
    }

    private void assertSucceeds(Process process, String name) throws Exception {
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as(output(name))
                .isTrue();
        assertThat(process.exitValue()).as(output(name)).isZero();
    }

    private String output(String name) throws IOException {
        return Files.readString(temp.resolve(name + ".log"));
    }
}
