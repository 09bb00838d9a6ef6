package io.splashdam.perf;

import io.splashdam.perf.embedded.EmbeddedLatencyLoad;
import io.splashdam.perf.kafka.KafkaLatencyLoad;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.measure.Figures;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code perf latency}. */
@Command(
        name = "latency",
        description =
                "Measure the time from when a record was due until a consumer receives it. The default rate is 500/s.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf latency --embedded data --rate 2000 -o json",
            "  splashdam perf latency --bootstrap localhost:9092 --one-in-flight --records 5000"
        })
final class LatencyLoadCommand extends LoadCommand {
    private static final int PARTITIONS = 1;
    private static final double RATE = 500;

    @Option(names = "--one-in-flight", description = "Send the next record when the previous one has arrived.")
    private boolean oneInFlight;

    LatencyLoadCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Figures figures(LoadOptions options, RecordOptions records) throws Exception {
        RecordContents contents = records.contents();
        LoadPlan plan = options.plan().ratePerSecond() == 0 ? options.plan().atRate(RATE) : options.plan();
        Path directory = options.embedded();
        if (directory != null) {
            try (var topic = options.embeddedTopic(directory, PARTITIONS)) {
                return measure(new EmbeddedLatencyLoad(topic, options.compression(), contents, oneInFlight), plan);
            }
        }
        try (var topic = options.kafkaTopic(PARTITIONS)) {
            return measure(new KafkaLatencyLoad(topic, options.producer(), contents, oneInFlight), plan);
        }
    }
}
