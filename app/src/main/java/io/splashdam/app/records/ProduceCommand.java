package io.splashdam.app.records;

import io.splashdam.app.registry.RegistryOptions;
import io.splashdam.schemas.client.RecordJson;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code splashdam produce}, which sends lines of text or files as records. */
@Command(
        name = "produce",
        description = "Send each line of standard input as a record, or the content of files.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  echo hello | splashdam produce --topic greetings",
            "  splashdam produce --topic orders --key-separator : < orders.txt",
            "  splashdam produce --topic logs --compression-type zstd -H host=web1 < access.log",
            "  splashdam produce --topic images --key cat cat.jpg                     # the whole file is one record",
            "  splashdam produce --topic orders --lines -K : monday.txt tuesday.txt   # each line is a record",
            "  echo 'a,7' | splashdam produce --topic counts -K , --value-format long",
            "  splashdam produce --topic orders --subject orders-value < orders.json  # Avro, Protobuf or JSON Schema",
            "  splashdam produce --topic t --property parse.key=true --property parse.headers=true"
        })
public final class ProduceCommand implements Callable<Integer> {
    private static final int MAX_LINE_BYTES = 64 * 1024 * 1024;

    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** The name of {@code --bootstrap-server} in older versions of Kafka's tools. */
    @Option(names = "--broker-list", hidden = true)
    void brokerList(String addresses) {
        connect.bootstrap(addresses);
    }

    @Mixin
    private RecordOptions records = new RecordOptions();

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Files to send, each as one record, or with --lines each line as a record.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = {"--lines", "-l"},
            description = "Send each line of the files as a record.")
    private boolean lines;

    @Option(
            names = {"--key", "-k"},
            paramLabel = "TEXT",
            description = "Key of all records.")
    private @Nullable String fixedKey;

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description = "Read values as JSON, and write them with the latest schema of this subject.")
    private @Nullable String subject;

    @Option(names = "--key-subject", paramLabel = "SUBJECT", description = "The same for keys.")
    private @Nullable String keySubject;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description = "The Protobuf message of --subject (default: its first one).")
    private @Nullable String message;

    @Mixin
    private RegistryOptions registry = new RegistryOptions();

    @Option(names = "-Z", description = "Send empty keys and values as null. A null value is a tombstone.")
    private boolean emptyIsNull;

    @Option(
            names = {"--header", "-H"},
            paramLabel = "KEY=VALUE",
            description = "Header of all records. Repeatable.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = {"--property", "--reader-property"},
            paramLabel = "KEY=VALUE",
            description = "Property of Kafka's console producer: parse.key, key.separator, parse.headers,"
                    + " headers.delimiter, headers.separator, headers.key.separator, null.marker, ignore.error.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(
            names = {"--acks", "--request-required-acks"},
            paramLabel = "ACKS",
            description = "all, 1 or 0 (default: ${DEFAULT-VALUE}).")
    private String acks = "all";

    @Option(
            names = {"--compression-type", "--compression-codec", "-z"},
            arity = "0..1",
            fallbackValue = "gzip",
            paramLabel = "CODEC",
            description = "none, gzip, snappy, lz4 or zstd (default: ${DEFAULT-VALUE}; gzip if the value is omitted).")
    private String compression = "none";

    @Option(names = "--sync", description = "Wait for each acknowledgement before sending the next record.")
    private boolean sync;

    @Option(
            names = "--batch-size",
            paramLabel = "BYTES",
            description = "Maximum size of a batch (default: ${DEFAULT-VALUE}).")
    private int batchBytes = 256 * 1024;

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    private long skipped;

    /** Creates the command. */
    public ProduceCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        validate();
        LineParser parser = parser();
        connect.requireListener();
        try (Producer<byte[], byte[]> producer = producer()) {
            var sender = new RecordSender(producer, sync);
            sendAll(parser, sender);
            Exception failure = sender.finish();
            if (failure != null) {
                throw failure(failure);
            }
            report(sender.sent());
        } catch (KafkaException e) {
            throw failure(e);
        }
        return ExitCode.OK.number();
    }

    private void validate() {
        records.validate();
        if (records.topic == null) {
            throw CommandFailure.usage("no topic was specified", "add --topic NAME");
        }
        if ((subject != null && records.valueFormat != ByteFormat.UTF8)
                || (keySubject != null && records.keyFormat != ByteFormat.UTF8)) {
            throw CommandFailure.usage("a subject and a format are mutually exclusive", "use one of them");
        }
        if (message != null && subject == null) {
            throw CommandFailure.usage("--message requires --subject", "name the subject of the values");
        }
        if (lines && files.isEmpty()) {
            throw CommandFailure.usage(
                    "--lines requires a file", "specify one, or remove --lines to read standard input");
        }
        if (fixedKey != null && records.keySeparator != null) {
            throw CommandFailure.usage("--key and --key-separator are mutually exclusive", "use one of them");
        }
        for (Path file : files) {
            if (!Files.isReadable(file) || Files.isDirectory(file)) {
                throw CommandFailure.notFound("cannot read the file " + file, "nothing was sent; check the file names");
            }
        }
    }

    private void sendAll(LineParser parser, RecordSender sender) throws IOException {
        if (files.isEmpty()) {
            sendLines(terminal.in(), "", parser, sender);
        }
        for (Path file : files) {
            if (lines) {
                try (InputStream in = Files.newInputStream(file)) {
                    sendLines(in, file + " ", parser, sender);
                }
            } else {
                send(sender, () -> parser.parseWhole(readWhole(file)), file::toString);
            }
        }
    }

    private static byte[] readWhole(Path file) {
        try {
            long bytes = Files.size(file);
            if (bytes > MAX_LINE_BYTES) {
                throw CommandFailure.usage(
                        file + " has " + bytes + " bytes, but a record can have at most " + MAX_LINE_BYTES,
                        "split the file, or use --lines");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw CommandFailure.unreadable(file, e, "check its name and permissions");
        }
    }

    private void sendLines(InputStream in, String where, LineParser parser, RecordSender sender) throws IOException {
        var reader = new LineReader(in, MAX_LINE_BYTES);
        long number = 1;
        for (byte[] line = reader.next(); line != null && !sender.hasFailed(); line = reader.next()) {
            byte[] next = line;
            long lineNumber = number++;
            send(sender, () -> parser.parse(next), () -> where + "line " + lineNumber);
            if (reader.mayBlock() && System.console() != null) {
                sender.flush();
            }
        }
    }

    private void send(RecordSender sender, Supplier<ProducerRecord<byte[], byte[]>> record, Supplier<String> where) {
        try {
            sender.send(record.get());
        } catch (LineParser.InvalidLine invalidLine) {
            if (!Boolean.parseBoolean(properties.getOrDefault("ignore.error", "false"))) {
                throw CommandFailure.usage(
                        where.get() + " " + invalidLine.getMessage(),
                        "check --key-separator and the formats, or add --property ignore.error=true");
            }
            skipped++;
        }
    }

    private void report(long sent) {
        if (output.isJson()) {
            var summary = new LinkedHashMap<String, Object>();
            summary.put("topic", String.valueOf(records.topic));
            summary.put("records", sent);
            summary.put("skipped", skipped);
            terminal.out().println(Json.line(summary));
        }
    }

    private CommandFailure failure(Exception cause) {
        Throwable root = KafkaFailures.unwrap(cause);
        if (root instanceof org.apache.kafka.common.errors.TimeoutException
                && String.valueOf(root.getMessage()).contains("not present in metadata")) {
            return CommandFailure.notFound(
                    "no topic '" + records.topic + "'"
                            + (records.partition == null ? "" : " with partition " + records.partition) + " at "
                            + connect.bootstrap(),
                    "create it: splashdam topics --create --topic " + records.topic);
        }
        return KafkaFailures.of(cause, "sending to '" + records.topic + "'", connect.bootstrap());
    }

    private Producer<byte[], byte[]> producer() {
        var defaults = new LinkedHashMap<String, Object>();
        defaults.put("acks", acks);
        defaults.put("enable.idempotence", acks.equals("all") || acks.equals("-1"));
        defaults.put("compression.type", compression);
        defaults.put("max.block.ms", timeout.ms());
        defaults.put("linger.ms", 5);
        defaults.put("request.timeout.ms", timeout.ms());
        defaults.put("delivery.timeout.ms", timeout.ms() + 5);
        defaults.put("enable.metrics.push", "false");
        defaults.put("max.request.size", MAX_LINE_BYTES);
        defaults.put("buffer.memory", 2L * MAX_LINE_BYTES);
        defaults.put("batch.size", batchBytes);
        defaults.put("send.buffer.bytes", -1);
        return new KafkaProducer<>(
                connect.clientConfig(defaults), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private LineParser parser() {
        boolean hasKey = records.keySeparator != null || Boolean.parseBoolean(properties.get("parse.key"));
        String separator =
                records.keySeparator != null ? records.keySeparator : properties.getOrDefault("key.separator", "\t");
        if (separator.isEmpty()) {
            throw CommandFailure.usage("the key separator is empty", "specify at least one character");
        }
        String nullMarker = emptyIsNull ? "" : properties.get("null.marker");
        var layout = new LineParser.Layout(
                hasKey,
                Boolean.parseBoolean(properties.get("parse.headers")),
                utf8(Escapes.resolve(separator)),
                utf8(properties.getOrDefault("headers.delimiter", "\t")),
                properties.getOrDefault("headers.separator", ","),
                properties.getOrDefault("headers.key.separator", ":"),
                nullMarker == null ? null : utf8(nullMarker));
        LineParser.Formats formats = formats();
        return new LineParser(
                String.valueOf(records.topic),
                records.partition,
                layout,
                formats,
                new LineParser.Fixed(
                        fixedKeyBytes(formats),
                        headers.stream().map(ProduceCommand::header).toList()));
    }

    private LineParser.Formats formats() {
        if (subject == null && keySubject == null) {
            return new LineParser.Formats(records.keyFormat::parse, records.valueFormat::parse);
        }
        var json = new RecordJson(registry.require(connect, timeout.ms()));
        try {
            return new LineParser.Formats(
                    keySubject == null ? records.keyFormat::parse : ofJson(json.fromJson(keySubject, null)),
                    subject == null ? records.valueFormat::parse : ofJson(json.fromJson(subject, message)));
        } catch (KafkaException e) {
            throw RegistryOptions.failure(e);
        }
    }

    private static UnaryOperator<byte[]> ofJson(Function<String, byte[]> encoder) {
        return text -> {
            try {
                return encoder.apply(new String(text, StandardCharsets.UTF_8));
            } catch (SerializationException e) {
                throw new ByteFormat.Mismatch(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
            }
        };
    }

    private byte @Nullable [] fixedKeyBytes(LineParser.Formats formats) {
        try {
            return fixedKey == null ? null : formats.key().apply(utf8(fixedKey));
        } catch (ByteFormat.Mismatch mismatch) {
            throw CommandFailure.usage("--key: " + mismatch.getMessage(), "check --key-format");
        }
    }

    private static Header header(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw CommandFailure.usage("'" + text + "' is not a valid header", "write --header KEY=VALUE");
        }
        return new RecordHeader(text.substring(0, equals), utf8(text.substring(equals + 1)));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
