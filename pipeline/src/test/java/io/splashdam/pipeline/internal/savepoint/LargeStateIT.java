package io.splashdam.pipeline.internal.savepoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saves, rescales and restores many keys with a small heap, and prints the times beside that of a restore from the changelog. */
@Tag("soak")
class LargeStateIT {
    private static final Serde<String> TEXT = Serdes.String();

    @Test
    void memoryDoesNotDependOnTheKeys(@TempDir Path temp) throws Exception {
        List<String> command = JavaCommand.withClassPath(JavaCommand.CLASS_PATH, "-Xmx256m", "-XX:TieredStopAtLevel=4");
        command.addAll(List.of(getClass().getName(), temp.toString(), "" + Soak.size(5_000_000, 20_000)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.out.println(output);
        assertThat(process.waitFor()).as(output).isZero();
    }

    public static void main(String[] arguments) throws Exception {
        Path temp = Path.of(arguments[0]);
        int keys = Integer.parseInt(arguments[1]);
        PipelineBuilder definition = Pipeline.builder("p")
                .application(
                        "a",
                        builder -> builder.stream("in", Consumed.with(TEXT, TEXT))
                                .groupByKey()
                                .count(Materialized.as("counts")));
        try (Splashdam broker = Splashdam.open(temp.resolve("data"))) {
            broker.client().createTopic("in", 1, Map.of());
            try (var writer = TopicWriter.of(broker, "in", TEXT, TEXT)) {
                IntStream.range(0, keys).forEach(key -> writer.write("customer-" + Integer.reverse(key), ""));
            }
            try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
                pipeline.run(new RunOptions().closeWindows());
            }
            try (Pipeline pipeline =
                    definition.set("state.dir", temp.resolve("empty")).build(Embedded.on(broker))) {
                measure("restore from the changelog", pipeline::serve);
            }
            try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
                measure("savepoint", () -> pipeline.savepoint(temp.resolve("saved")));
                measure("rollback", () -> pipeline.rollback(temp.resolve("saved")));
                measure("rescale", () -> pipeline.rescale(4));
                assertThat(IntStream.range(0, 4)
                                .mapToLong(task -> broker.client().endOffset("p-a-counts-changelog", task))
                                .sum())
                        .isEqualTo(keys);
                pipeline.serve();
                for (int key = 0; key < keys; key += 101) {
                    assertThat(pipeline.app().store("counts").get("customer-" + Integer.reverse(key)))
                            .isEqualTo(1L);
                }
            }
        }
    }

    private static void measure(String name, Runnable action) {
        LongSupplier cpuMs = () ->
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
        long startCpuMs = cpuMs.getAsLong();
        long startNs = System.nanoTime();
        action.run();
        System.out.println(name + ": " + (System.nanoTime() - startNs) / 1_000_000 + " ms, CPU "
                + (cpuMs.getAsLong() - startCpuMs) + " ms");
    }
}
