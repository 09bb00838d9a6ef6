package io.splashdam.app.records;

import io.splashdam.app.registry.RegistryOptions;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.StopSignal;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code splashdam consume}, which prints the records of a topic. */
@Command(
        name = "consume",
        description = {
            "Print the records of a topic, and wait for new ones.",
            "Keys and values with the id of a schema are printed as JSON, unless another format is selected."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam consume --topic greetings --from-beginning",
            "  splashdam consume --topic orders --group audit --print-key --max-messages 10",
            "  splashdam consume --topic jobs --share workers --from-beginning",
            "  splashdam consume --topic orders --partition 0 --offset 41 --exit-at-end -o json",
            "  splashdam consume --topic orders --offset -5 -e -K ': '",
            "  splashdam consume --topic orders --since PT1H --until 2026-11-21T12:00:00 --value-format json",
            "  splashdam consume --topic counts --from-beginning --print-key --value-format long",
            "  splashdam consume --topic hourly --from-beginning --key-window PT1H --value-format long",
            "  splashdam consume --topic logs --from-beginning --exit-at-end -f '%%p@%%o %%k: %%s\\n'"
        })
public final class ConsumeCommand implements Callable<Integer> {
    private static final int MAX_LOCKED_RECORDS = 100;
    private static final int MAX_POLL_RECORDS = 2_000;

    private final Terminal terminal;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private RecordOptions records = new RecordOptions();

    @Mixin
    private PrintOptions print = new PrintOptions();

    @Mixin
    private RegistryOptions registry = new RegistryOptions();

    @Option(
            names = {"--include", "--whitelist"},
            paramLabel = "REGEX",
            description = "Read all topics whose names match; requires --group.")
    private @Nullable String include;

    @Option(names = "--from-beginning", description = "Start at the earliest record instead of the next new one.")
    private boolean fromBeginning;

    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "Consumer group. Starts at its committed offsets, and commits printed records.")
    private @Nullable String group;

    @Option(
            names = "--share",
            paramLabel = "ID",
            description =
                    "Share group. Its members divide the records among them, and each accepts what it has printed.")
    private @Nullable String share;

    @Option(
            names = "--offset",
            paramLabel = "OFFSET",
            description = "earliest, latest, stored, a number (requires --partition), -N for the last N records of each"
                    + " partition, or s@TIME. Like in kcat, e@TIME stops at a time.")
    private List<String> offsets = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start at the first record at or after this time: 2026-11-21T02:30:00, ms, or PT1H.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Stop before the first record at or after this time.")
    private @Nullable String until;

    @Option(
            names = {"--max-messages", "--num-records", "-n", "-c"},
            paramLabel = "COUNT",
            description = "Stop after this number of records.")
    private long maxRecords = Long.MAX_VALUE;

    @Option(
            names = "--timeout-ms",
            paramLabel = "MS",
            description = "Stop if no record arrives for this time. Exit code 4 if --max-messages was not reached.")
    private long timeoutMs = Long.MAX_VALUE;

    @Option(
            names = {"--exit-at-end", "-e"},
            description = "Stop at the last record that existed at the start.")
    private boolean exitAtEnd;

    @Option(
            names = "--isolation-level",
            paramLabel = "LEVEL",
            description = "read_uncommitted, or read_committed, which is the default for a new share group.")
    private @Nullable String isolationLevel;

    @Option(names = "--skip-message-on-error", description = "Skip records that do not have the selected format.")
    private boolean skipsUnreadable;

    /** Creates the command. */
    public ConsumeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        validate();
        var printed = new RecordOutput(format(), terminal.out(), skipsUnreadable);
        try {
            return (share == null ? read(printed) : readShared(share, printed)).number();
        } catch (WakeupException e) {
            return ExitCode.OK.number();
        } catch (KafkaException e) {
            throw KafkaFailures.of(
                    e, "reading '" + (records.topic == null ? include : records.topic) + "'", connect.bootstrap());
        } finally {
            terminal.out().flush();
        }
    }

    private ExitCode readShared(String groupId, RecordOutput printed) throws IOException {
        String topic = String.valueOf(records.topic);
        try (var stop = new StopSignal(() -> {});
                var shared = new ShareGroup(connect, groupId)) {
            List<TopicPartition> partitions = shared.partitionsOf(topic);
            shared.prepare(fromBeginning, isolationLevel, terminal.err());
            BooleanSupplier isAtEnd = exitAtEnd ? shared.reachesPresentEnd(partitions) : () -> false;
            SharePrinter printer;
            boolean hasEnded;
            try (ShareConsumer<byte[], byte[]> consumer = shareConsumer(groupId)) {
                consumer.subscribe(List.of(topic));
                printer = new SharePrinter(consumer, printed, terminal.err(), maxRecords);
                hasEnded = printer.run(timeoutMs, isAtEnd, stop::isRequested);
            }
            shared.printStatus(partitions, terminal.err());
            return hasEnded || maxRecords == Long.MAX_VALUE ? ExitCode.OK : tooFew(printer.printed());
        }
    }

    private ExitCode read(RecordOutput printed) throws IOException {
        StartOffset from = from();
        Instant untilTime = untilTime();
        connect.requireListener();
        Consumer<byte[], byte[]> consumer = consumer();
        try (var stop = new StopSignal(consumer::wakeup);
                consumer) {
            return read(consumer, printed, from, untilTime, stop);
        }
    }

    private PrintFormat format() {
        PrintFormat plain = print.format(output, records, records.keyFormat, records.valueFormat);
        var schemas = new SchemaNotations(registry, connect, terminal.err());
        Map<String, PrintFormat> decoding = new HashMap<>();
        Function<String, PrintFormat> ofTopic = topic -> print.format(
                output,
                records,
                decodes("--key-format", records.keyFormat)
                        ? schemas.around(records.keyFormat, topic + "-key")
                        : records.keyFormat,
                decodes("--value-format", records.valueFormat)
                        ? schemas.around(records.valueFormat, topic + "-value")
                        : records.valueFormat);
        return (record, out) -> {
            boolean mayHaveId = (record.key() != null && WireFormat.mayHaveId(record.key()))
                    || (record.value() != null && WireFormat.mayHaveId(record.value()));
            (mayHaveId ? decoding.computeIfAbsent(record.topic(), ofTopic) : plain).write(record, out);
        };
    }

    private boolean decodes(String option, ByteFormat format) {
        return format == ByteFormat.JSON
                || spec == null
                || !spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private ExitCode read(
            Consumer<byte[], byte[]> consumer,
            RecordOutput printed,
            StartOffset from,
            @Nullable Instant untilTime,
            StopSignal stop)
            throws IOException {
        start(consumer, from);
        var printer = new RecordPrinter(consumer, printed, maxRecords, group != null);
        var end = untilTime != null
                ? EndOffsets.at(consumer, untilTime)
                : exitAtEnd ? EndOffsets.now(consumer) : EndOffsets.never();
        try {
            return printer.run(timeoutMs, end, stop::isRequested) || maxRecords == Long.MAX_VALUE
                    ? ExitCode.OK
                    : tooFew(printer.printed());
        } finally {
            printer.commitPrinted();
        }
    }

    private ExitCode tooFew(long printed) {
        throw new CommandFailure(
                ExitCode.UNREACHABLE,
                "received only " + printed + " of " + maxRecords + " records, and none for " + timeoutMs + " ms, from "
                        + connect.bootstrap(),
                "increase --timeout-ms, or use --from-beginning");
    }

    private void start(Consumer<byte[], byte[]> consumer, StartOffset from) {
        if (include != null) {
            consumer.subscribe(Pattern.compile(include));
            return;
        }
        String name = String.valueOf(records.topic);
        List<TopicPartition> partitions = partitions(consumer, name);
        if (isMember()) {
            consumer.subscribe(List.of(name));
            return;
        }
        consumer.assign(partitions);
        from.seek(consumer, partitions);
        partitions.forEach(consumer::position);
    }

    /** Returns true if the group assigns the partitions and provides the start offsets. */
    private boolean isMember() {
        return group != null && records.partition == null;
    }

    private StartOffset from() {
        if (since != null) {
            return StartOffset.since(StartOffset.time(since, "--since " + since, InstantSource.system()));
        }
        String implied = fromBeginning ? "earliest" : group == null ? "latest" : "stored";
        String named =
                offsets.stream().filter(o -> !o.startsWith("e@")).findFirst().orElse(implied);
        return StartOffset.parse(named, InstantSource.system());
    }

    /** Returns the time at which to stop, or null if there is none. */
    private @Nullable Instant untilTime() {
        Optional<String> end = offsets.stream()
                .filter(o -> o.startsWith("e@"))
                .map(o -> o.substring(2))
                .findFirst();
        String text = end.orElse(until);
        return text == null ? null : StartOffset.time(text, "--until " + text, InstantSource.system());
    }

    private List<TopicPartition> partitions(Consumer<byte[], byte[]> consumer, String name) {
        List<PartitionInfo> found = consumer.partitionsFor(name);
        if (found == null || found.isEmpty()) {
            throw CommandFailure.notFound(
                    "no topic '" + name + "' at " + connect.bootstrap(), "`splashdam topics --list` shows all topics");
        }
        List<TopicPartition> partitions = found.stream()
                .filter(p -> records.partition == null || records.partition == p.partition())
                .map(p -> new TopicPartition(name, p.partition()))
                .toList();
        if (partitions.isEmpty()) {
            throw CommandFailure.notFound(
                    "topic '" + name + "' has no partition " + records.partition,
                    "it has " + found.size() + " partitions, numbered from 0");
        }
        return partitions;
    }

    private void validate() {
        records.validate();
        if (share != null) {
            validateShared();
        }
        if ((records.topic == null) == (include == null)) {
            throw CommandFailure.usage("expected either --topic or --include", "specify what to read");
        }
        if (include != null && group == null) {
            throw CommandFailure.usage("--include requires a consumer group", "add --group ID");
        }
        List<String> starts = offsets.stream().filter(o -> !o.startsWith("e@")).toList();
        if (starts.size() + (since == null ? 0 : 1) + (fromBeginning ? 1 : 0) > 1) {
            throw CommandFailure.usage(
                    "more than one start position was specified", "use one of --offset, --since and --from-beginning");
        }
        if (isMember() && (!starts.isEmpty() || since != null)) {
            throw CommandFailure.usage(
                    "a consumer group always starts at its committed offsets",
                    "remove --offset or --since; `splashdam groups --reset-offsets` changes the committed offsets");
        }
        if (records.partition == null && !starts.isEmpty() && starts.get(0).matches("\\d+")) {
            throw CommandFailure.usage("--offset with a number requires a partition", "add --partition NUMBER");
        }
        if (maxRecords < 1) {
            throw CommandFailure.usage("--max-messages " + maxRecords + " is too small", "it must be at least 1");
        }
    }

    private void validateShared() {
        if (group != null || include != null) {
            throw CommandFailure.usage(
                    "--share cannot be combined with --group or --include", "use --share with --topic");
        }
        if (records.partition != null || !offsets.isEmpty() || since != null || until != null) {
            throw CommandFailure.usage(
                    "the broker chooses the records for the members of a share group",
                    "remove --partition, --offset, --since and --until; `splashdam groups --reset-offsets` moves the group");
        }
    }

    /** Locks few records at a time, so that other members receive some too. */
    private ShareConsumer<byte[], byte[]> shareConsumer(String groupId) {
        var defaults = new LinkedHashMap<String, Object>();
        defaults.put("group.id", groupId);
        defaults.put("share.acknowledgement.mode", "explicit");
        defaults.put("share.acquire.mode", "record_limit");
        defaults.put("max.poll.records", (int) Math.min(maxRecords, MAX_LOCKED_RECORDS));
        defaults.put("enable.metrics.push", "false");
        defaults.put("default.api.timeout.ms", 15_000);
        return new KafkaShareConsumer<>(
                connect.clientConfig(defaults), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Consumer<byte[], byte[]> consumer() {
        var defaults = new LinkedHashMap<String, Object>();
        if (group != null) {
            defaults.put("group.id", group);
        }
        defaults.put("enable.auto.commit", false);
        defaults.put("auto.offset.reset", fromBeginning ? "earliest" : "latest");
        defaults.put("isolation.level", Objects.requireNonNullElse(isolationLevel, "read_uncommitted"));
        defaults.put("allow.auto.create.topics", false);
        defaults.put("max.poll.records", MAX_POLL_RECORDS);
        defaults.put("receive.buffer.bytes", -1);
        defaults.put("enable.metrics.push", "false");
        defaults.put("default.api.timeout.ms", 15_000);
        return new KafkaConsumer<>(
                connect.clientConfig(defaults), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
