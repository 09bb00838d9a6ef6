package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.Preview.Counts;
import io.splashdam.pipeline.PreviewOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares many keys and events with a small heap, and prints the time of a preview beside that of the first run. Each step has a new JVM. */
@Tag("soak")
class LargePreviewIT {
    private static final int INVOICES_PER_CUSTOMER = 4;
    private static final long MAX_LIVE_HEAP_BYTES = 96 << 20;

    record Invoice(int number, String customer, long cents) {}

    record Total(int invoices, long cents) {}

    @Test
    void memoryDoesNotDependOnTheResults(@TempDir Path temp) throws Exception {
        int customers = Integer.getInteger("preview.customers", Soak.size(2_500_000, 20_000));
        for (int round = 1; round <= Integer.getInteger("preview.rounds", 1); round++) {
            Path folder = temp.resolve("round");
            var _ = secondsOf("write", folder, customers);
            double first = secondsOf("run", folder, customers);
            double same = secondsOf("same", folder, customers);
            double changed = secondsOf("changed", folder, customers);
            System.out.printf(
                    "%,d records: first run %.1f s, preview %.1f s (%.2f), preview that lists all results as differences %.1f s (%.2f)%n",
                    INVOICES_PER_CUSTOMER * customers, first, same, same / first, changed, changed / first);
            DurableFiles.deleteTree(folder);
        }
    }

    private static double secondsOf(String step, Path folder, int customers) throws Exception {
        List<String> command = JavaCommand.withClassPath(JavaCommand.CLASS_PATH, "-Xmx256m", "-XX:TieredStopAtLevel=4");
        command.addAll(List.of(LargePreviewIT.class.getName(), step, folder.toString(), String.valueOf(customers)));
        long startNs = System.nanoTime();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        System.out.print(output);
        assertThat(process.waitFor()).as(output).isZero();
        return (System.nanoTime() - startNs) / 1e9;
    }

    public static void main(String[] arguments) throws Exception {
        String step = arguments[0];
        Path temp = Path.of(arguments[1]);
        int customers = Integer.parseInt(arguments[2]);
        var options = new PreviewOptions().directory(temp.resolve("preview"));
        try (Splashdam broker = Splashdam.open(temp.resolve("data"));
                Pipeline pipeline = pipeline(step.equals("changed") ? 1 : 0).build(Embedded.on(broker))) {
            switch (step) {
                case "write" -> write(broker, customers);
                case "run" -> pipeline.run();
                case "same" ->
                    assertThat(pipeline.preview(options).topics())
                            .extracting(Preview.Topic::counts)
                            .containsOnly(new Counts(customers, customers, customers, 0, 0, 0, 0, 0));
                default -> expectAllChanged(pipeline, options, customers);
            }
        }
        long cpuMs =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
        System.out.println(
                step + ": " + ManagementFactory.getRuntimeMXBean().getUptime() + " ms, CPU " + cpuMs + " ms");
    }

    private static PipelineBuilder pipeline(int fee) {
        return Pipeline.builder("p").application("a", builder -> {
            var invoices = builder.withTypes(Invoice.class, Total.class).stream("invoices", Consumed.of(Invoice.class));
            invoices.groupBy((key, invoice) -> invoice.customer)
                    .aggregate(
                            () -> new Total(0, 0),
                            (customer, invoice, total) ->
                                    new Total(total.invoices + 1, total.cents + invoice.cents + fee),
                            Materialized.as("totals"))
                    .toStream()
                    .to("totals");
            invoices.filter((key, invoice) -> invoice.number % INVOICES_PER_CUSTOMER == fee)
                    .to("samples");
        });
    }

    private static void write(Splashdam broker, int customers) {
        broker.client().createTopic("invoices", 4, Map.of());
        try (var writer = TopicWriter.of(broker, "invoices", Serdes.String(), Serdes.String())) {
            for (int number = 0; number < INVOICES_PER_CUSTOMER * customers; number++) {
                int customer = Integer.reverse(number / INVOICES_PER_CUSTOMER);
                var _ = writer.write(
                        "i" + number,
                        "{\"number\":" + number + ",\"customer\":\"c" + customer + "\",\"cents\":" + number % 997
                                + "}");
            }
        }
    }

    private static void expectAllChanged(Pipeline pipeline, PreviewOptions options, int customers)
            throws InterruptedException {
        var changes = new AtomicLong();
        Preview preview = pipeline.preview(options.onChange(change -> {
            if (changes.incrementAndGet() % customers == 0) {
                System.gc();
                long usedBytes =
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
                System.out.println("heap after " + changes + " differences: " + (usedBytes >> 20) + " MiB");
                assertThat(usedBytes).isLessThan(MAX_LIVE_HEAP_BYTES);
            }
        }));
        assertThat(preview.topic("totals").counts())
                .isEqualTo(new Counts(customers, customers, 0, customers, 0, 0, 0, 0));
        assertThat(preview.topic("samples").counts())
                .isEqualTo(new Counts(customers, customers, 0, 0, customers, customers, 0, 0));
        assertThat(changes).hasValue(3L * customers);
    }
}
