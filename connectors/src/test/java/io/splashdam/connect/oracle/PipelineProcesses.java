package io.splashdam.connect.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/** Runs the pipeline of a seed to its end in child processes, and kills them. */
final class PipelineProcesses implements AutoCloseable {
    /** Replaces the address of a broker if the child contains the broker. */
    static final String EMBEDDED = "embedded";

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int MAX_KILL_DELAY_MS = 400;

    private final long seed;
    private final Path directory;
    private final String bootstrap;
    private final Dice dice;
    private final int orders;
    private final List<Child> children = new ArrayList<>();
    private int starts;

    /** A process, which creates the file {@code marker} when it has seen a random number of events. */
    private record Child(Process process, Path output, Path marker) {
        boolean isDue() {
            return Files.exists(marker) || !process.isAlive();
        }
    }

    PipelineProcesses(long seed, Path directory, String bootstrap) {
        this.seed = seed;
        this.directory = directory;
        this.bootstrap = bootstrap;
        dice = new Dice(~seed);
        orders = new RandomScenarios(seed).anyPipeline().orders().rows().size();
    }

    void start(int processes) throws IOException {
        for (int index = 0; index < processes; index++) {
            children.add(startChild(index));
        }
    }

    private Child startChild(int index) throws IOException {
        starts++;
        Path output = directory.resolve("child-" + starts + ".out");
        Path marker = directory.resolve("child-" + starts + ".marker");
        Path state = directory.resolve("state-" + index);
        int events = dice.isOneIn(3) ? 1 : 1 + dice.below(orders);
        var command = JavaCommand.of(PipelineProcesses.class, seed, directory, bootstrap, state, marker, events);
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        return new Child(builder.start(), output, marker);
    }

    /** Kills and replaces a process that is at work. Returns false if the process has finished instead. */
    boolean killOne() throws IOException, InterruptedException {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(LIMIT)
                .until(() -> children.stream().anyMatch(Child::isDue));
        Child victim = children.stream().filter(Child::isDue).findFirst().orElseThrow();
        if (victim.process.waitFor(dice.below(MAX_KILL_DELAY_MS), TimeUnit.MILLISECONDS)) {
            return false;
        }
        victim.process.destroyForcibly().waitFor();
        int index = children.indexOf(victim);
        children.set(index, startChild(index));
        return true;
    }

    void awaitSuccess() throws IOException, InterruptedException {
        for (Child child : children) {
            boolean hasEnded = child.process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(hasEnded && child.process.exitValue() == 0)
                    .as("the success of a process with this output:%n%s", Files.readString(child.output))
                    .isTrue();
        }
    }

    @Override
    public void close() {
        children.forEach(child -> child.process.destroyForcibly().onExit().join());
    }

    /** Runs a child: {@code SEED DIRECTORY BOOTSTRAP STATE MARKER EVENTS}. */
    public static void main(String[] args) {
        try {
            runChild(args);
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.err);
            System.exit(1);
        }
        System.exit(0);
    }

    private static void runChild(String[] args) throws Exception {
        Scenario scenario = new RandomScenarios(Long.parseLong(args[0])).anyPipeline();
        Path directory = Path.of(args[1]);
        var remaining = new AtomicInteger(Integer.parseInt(args[5]));
        PipelineBuilder definition = scenario.pipeline(directory, () -> {
            if (remaining.decrementAndGet() == 0) {
                createFile(Path.of(args[4]));
            }
        });
        if (args[2].equals(EMBEDDED)) {
            try (var log = Splashdam.open(directory.resolve("data"))) {
                scenario.runWithoutReports(definition, Embedded.on(log));
            }
        } else {
            scenario.runWithoutReports(definition.set("state.dir", args[3]), LogConnection.to(args[2], Map.of()));
        }
    }

    private static void createFile(Path file) {
        try {
            Files.createFile(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
