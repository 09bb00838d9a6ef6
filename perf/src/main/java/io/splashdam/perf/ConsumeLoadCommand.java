package io.splashdam.perf;

import static io.splashdam.perf.LoadOptions.require;

import io.splashdam.perf.embedded.EmbeddedConsumeLoad;
import io.splashdam.perf.embedded.EmbeddedProduceLoad;
import io.splashdam.perf.embedded.EmbeddedTopic;
import io.splashdam.perf.kafka.KafkaConsumeLoad;
import io.splashdam.perf.kafka.KafkaProduceLoad;
import io.splashdam.perf.kafka.KafkaTopic;
import io.splashdam.perf.kafka.ProducerPlan;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.measure.Figures;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.measure.Meter;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code perf consume}. */
@Command(
        name = "consume",
        description = "Measure reading a topic from its beginning. Without --topic, a new topic is filled first.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam perf consume --embedded data --records 5000000 -o json",
            "  splashdam perf consume --bootstrap localhost:9092 --topic orders --broker-pid 4711",
            "  splashdam perf consume --bootstrap localhost:9092 --max-poll-records 1000 --fetch-size 204800"
        })
final class ConsumeLoadCommand extends LoadCommand {
    private static final int PARTITIONS = 6;
    private static final long RECORDS = 1_000_000;

    @Option(
            names = "--max-poll-records",
            paramLabel = "COUNT",
            description = "Maximum number of records that a poll of Kafka's client returns (default: 5000).")
    private @Nullable Integer maxPollRecords;

    @Option(
            names = "--fetch-size",
            paramLabel = "BYTES",
            description = "Maximum size of the records in a fetch (default: 1 MiB for each partition).")
    private @Nullable Integer fetchBytes;

    ConsumeLoadCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    Figures figures(LoadOptions options, RecordOptions records) throws Exception {
        require(options.plan().ratePerSecond() == 0, "--rate", "to be used with another load, such as latency");
        require(maxPollRecords == null || maxPollRecords > 0, "--max-poll-records " + maxPollRecords, "at least 1");
        require(fetchBytes == null || fetchBytes > 0, "--fetch-size " + fetchBytes, "at least 1");
        options.requireBootstrapFor(maxPollRecords != null, "--max-poll-records");
        RecordContents contents = records.contents();
        Path directory = options.embedded();
        if (directory != null) {
            try (EmbeddedTopic topic = options.embeddedTopic(directory, PARTITIONS)) {
                fillNew(
                        options,
                        new EmbeddedProduceLoad(
                                topic, options.embeddedBatchBytes(), options.compression(), contents, 1));
                int pollBytes = fetchBytes == null ? EmbeddedConsumeLoad.POLL_BYTES : fetchBytes;
                return measure(new EmbeddedConsumeLoad(topic, pollBytes), options.plan());
            }
        }
        try (KafkaTopic topic = options.kafkaTopic(PARTITIONS)) {
            fillNew(options, KafkaProduceLoad.of(topic, options.producer(), contents, ProducerPlan.SINGLE));
            int pollRecords = maxPollRecords == null ? KafkaConsumeLoad.MAX_POLL_RECORDS : maxPollRecords;
            return measure(
                    new KafkaConsumeLoad(topic, pollRecords, fetchBytes == null ? 0 : fetchBytes), options.plan());
        }
    }

    private void fillNew(LoadOptions options, Load filling) throws Exception {
        try (filling) {
            if (options.hasTopic()) {
                return;
            }
            long records = options.recordsOr(RECORDS);
            terminal().err().printf("filling the topic with %,d records%n", records);
            Meter meter = meters().next();
            filling.run(new LoadPlan(records, Long.MAX_VALUE, 0, 0), meter);
            Throwable failure = meter.failure();
            if (failure != null) {
                throw new LoadFailure("filling the topic failed: " + failure, failure);
            }
        }
    }
}
