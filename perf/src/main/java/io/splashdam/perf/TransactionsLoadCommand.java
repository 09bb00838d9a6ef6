package io.splashdam.perf;

import static io.splashdam.perf.LoadOptions.require;

import io.splashdam.perf.embedded.EmbeddedTransactionsLoad;
import io.splashdam.perf.kafka.KafkaTransactionsLoad;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.perf.measure.Figures;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code perf transactions}. */
@Command(
        name = "transactions",
        description = {
            "Measure transactions that write one record to each partition.",
            "Counts, rates and latencies are those of whole transactions."
        },
        footerHeading = "%nExamples:%n",
        footer = "  splashdam perf transactions --bootstrap localhost:9092 --producers 8 --partitions 3 --runs 3")
final class TransactionsLoadCommand extends LoadCommand {
    private static final int PARTITIONS = 6;

    @Option(
            names = "--producers",
            paramLabel = "COUNT",
            description = "Number of concurrent producers (default: ${DEFAULT-VALUE}).")
    private int producers = 1;

    TransactionsLoadCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Figures figures(LoadOptions options, RecordOptions records) throws Exception {
        require(producers > 0, "--producers " + producers, "at least 1");
        require(!records.hasKeys(), "--keys", "none, because each transaction writes to every partition");
        options.requireAllAcks();
        RecordValues values = records.contents().values();
        Path directory = options.embedded();
        if (directory != null) {
            try (var topic = options.embeddedTopic(directory, PARTITIONS)) {
                return measure(
                        new EmbeddedTransactionsLoad(topic, options.compression(), producers, values), options.plan());
            }
        }
        try (var topic = options.kafkaTopic(PARTITIONS)) {
            return measure(new KafkaTransactionsLoad(topic, options.producer(), producers, values), options.plan());
        }
    }
}
