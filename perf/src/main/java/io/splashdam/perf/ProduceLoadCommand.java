package io.splashdam.perf;

import static io.splashdam.perf.LoadOptions.require;

import io.splashdam.broker.record.BatchView;
import io.splashdam.perf.embedded.EmbeddedProduceLoad;
import io.splashdam.perf.kafka.KafkaProduceLoad;
import io.splashdam.perf.kafka.ProducerPlan;
import io.splashdam.perf.kafka.ProducerSettings;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.measure.Figures;
import io.splashdam.shell.Terminal;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code perf produce}. */
@Command(
        name = "produce",
        description = "Measure appends. Latencies count from when a record was due until it is acknowledged.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf produce --embedded data --durability fsync --seconds 20 -o json",
            "  splashdam perf produce --bootstrap localhost:9092 --rate 20000 --broker-pid 4711 --runs 5",
            "  splashdam perf produce --bootstrap localhost:9092 --rate 50000 --record-size 1024 --keys zipf",
            "  splashdam perf produce --bootstrap localhost:9092 --payload-file orders.jsonl --compression-type zstd",
            "  splashdam perf produce --bootstrap localhost:9092 --producers 4 --in-flight 100 --hgrm produce.hgrm",
            "  splashdam perf produce --bootstrap localhost:9092 --record-size 200 --records-per-request 50"
        })
final class ProduceLoadCommand extends LoadCommand {
    private static final int PARTITIONS = 6;
    private static final int MAX_REQUEST_BYTES = 32 << 20;

    /** The clients also count their few requests for metadata, and the last batch is not full. */
    private static final double TOLERANCE = 0.05;

    @Option(
            names = "--producers",
            paramLabel = "COUNT",
            description = "Number of producers, which share the rate and the records (default: ${DEFAULT-VALUE}).")
    private int producers = 1;

    @Option(
            names = "--in-flight",
            paramLabel = "COUNT",
            description = "Unacknowledged records of each producer (default: as many as its buffer holds).")
    private @Nullable Integer inFlight;

    @Option(
            names = {"--transaction-ms", "--transaction-duration-ms"},
            paramLabel = "MS",
            description = "Send in transactions, and commit each after this time.")
    private @Nullable Integer transactionMs;

    @Option(
            names = "--records-per-request",
            paramLabel = "COUNT",
            description =
                    "Choose the batch size so that each request has this many records. A new topic gets one partition.")
    private @Nullable Integer recordsPerRequest;

    ProduceLoadCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Figures figures(LoadOptions options, RecordOptions records) throws Exception {
        validate(options);
        RecordContents contents = records.contents();
        Path directory = options.embedded();
        if (directory != null) {
            try (var topic = options.embeddedTopic(directory, PARTITIONS)) {
                return measure(
                        new EmbeddedProduceLoad(
                                topic, options.embeddedBatchBytes(), options.compression(), contents, producers),
                        options.plan());
            }
        }
        ProducerSettings settings = settings(options, records, contents);
        var plan =
                new ProducerPlan(producers, inFlight == null ? 0 : inFlight, transactionMs == null ? 0 : transactionMs);
        try (var topic = options.kafkaTopic(recordsPerRequest == null ? PARTITIONS : 1)) {
            Figures figures = measure(KafkaProduceLoad.of(topic, settings, contents, plan), options.plan());
            warnOfOtherRequests(figures);
            return figures;
        }
    }

    private void validate(LoadOptions options) {
        require(producers > 0, "--producers " + producers, "at least 1");
        require(inFlight == null || inFlight > 0, "--in-flight " + inFlight, "at least 1");
        require(transactionMs == null || transactionMs > 0, "--transaction-ms " + transactionMs, "at least 1");
        options.requireBootstrapFor(inFlight != null, "--in-flight");
        options.requireBootstrapFor(transactionMs != null, "--transaction-ms");
        options.requireBootstrapFor(recordsPerRequest != null, "--records-per-request");
        if (transactionMs != null) {
            options.requireAllAcks();
        }
    }

    private ProducerSettings settings(LoadOptions options, RecordOptions records, RecordContents contents) {
        if (recordsPerRequest == null) {
            return options.producer();
        }
        String given = "--records-per-request " + recordsPerRequest;
        byte[] value = contents.values().value(0);
        int most = Math.max(1, MAX_REQUEST_BYTES / (value.length + BatchView.HEADER_BYTES));
        require(recordsPerRequest > 0 && recordsPerRequest <= most, given, "1 to " + most);
        require(records.hasOneSize(), given, "to be used with records of one size");
        require(!options.hasBatchOptions(), given, "to be used without --batch-size, --linger-ms and compression");
        require(
                inFlight == null || recordsPerRequest == 1 || inFlight > recordsPerRequest,
                "--in-flight " + inFlight,
                "more than --records-per-request, because the next record completes a batch");
        return options.producer()
                .withRecordsPerBatch(recordsPerRequest, contents.keys().key(0), value);
    }

    private void warnOfOtherRequests(Figures figures) {
        if (recordsPerRequest != null && Math.abs(figures.recordsPerRequest() / recordsPerRequest - 1) > TOLERANCE) {
            terminal()
                    .err()
                    .printf(
                            "warning: requests had %s records instead of %d; use one partition, more records or a higher rate%n",
                            figures.recordsPerRequest(), recordsPerRequest);
        }
    }
}
