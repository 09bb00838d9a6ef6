package io.splashdam.perf;

import io.splashdam.cli.shell.CommandFailure;
import io.splashdam.cli.shell.Terminal;
import io.splashdam.perf.kafka.KafkaTransactionsLoad;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.perf.measure.Figures;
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
    Figures figures(LoadOptions options) throws Exception {
        if (options.embedded() != null) {
            throw CommandFailure.usage("--embedded is not supported by this load", "use --bootstrap, or perf streams");
        }
        if (producers < 1) {
            throw CommandFailure.usage("--producers is invalid", "expected at least 1");
        }
        if (!options.producer().acks().matches("all|-1")) {
            throw CommandFailure.usage("--acks is invalid", "transactions require all");
        }
        try (var topic = options.kafkaTopic(PARTITIONS)) {
            return measure(
                    new KafkaTransactionsLoad(
                            topic,
                            options.producer(),
                            producers,
                            new RecordValues(options.recordBytes(), options.random())),
                    options.plan());
        }
    }
}
