package io.splashdam.connect.internal.types;

import io.splashdam.broker.config.setting.PropertiesText;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.storage.Schemes;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Creates source connectors from their settings. */
final class SourceTypes {
    private SourceTypes() {}

    /**
     * Creates the connector that the setting {@code type} names.
     *
     * @throws IllegalArgumentException with one line if a setting is invalid
     */
    static SourceConnector of(ConnectorProperties connectorProperties) {
        String type = connectorProperties.required("type");
        return switch (type) {
            case "files" -> files(connectorProperties);
            case "log" -> log(connectorProperties);
            case "jdbc" -> jdbc(connectorProperties);
            case "topic" -> topic(connectorProperties);
            case "http" -> http(connectorProperties);
            case "file" ->
                throw new IllegalArgumentException("type=file: expected files or log. Use files for data files, which"
                        + " may be corrected or replaced. Use log for a log file, which only grows and is rotated");
            default ->
                throw new IllegalArgumentException("type=" + type + ": expected files, log, jdbc, topic or http");
        };
    }

    private static SourceConnector files(ConnectorProperties connectorProperties) {
        DataFiles byDefault = files(connectorProperties.required("path"), connectorProperties.optional("mode"));
        FileFormat format = format(connectorProperties);
        String folder = connectorProperties.optional("move.to");
        connectorProperties.warnUnless(format instanceof RecordFormat, "charset", "format=text, utf8, json or csv");
        connectorProperties.warnUnless(
                !(format instanceof TextLines || format instanceof WholeFiles),
                "filename.field",
                "format=json, csv or parquet");
        DataFiles files = withOrder(withIds(byDefault, connectorProperties), connectorProperties.text("order", "path"));
        return (folder == null ? files : files.movingTo(folder))
                .as(format)
                .withHivePartitioning(connectorProperties.flag("hive.partitioning", true))
                .withFileNameField(connectorProperties.optional("filename.field"))
                .withCharset(charset(connectorProperties))
                .withMaxRecordBytes(connectorProperties.number("max.record.bytes", byDefault.maxRecordBytes()))
                .withSettleMs(connectorProperties.number("settle.ms", (int) byDefault.settleMs()));
    }

    private static DataFiles withIds(DataFiles files, ConnectorProperties connectorProperties) {
        List<String> id = connectorProperties.list("id");
        DataFiles ignoring = files.ignoring(connectorProperties.list("ignore").toArray(String[]::new));
        if (id.equals(List.of("none"))) {
            return ignoring.withoutIds();
        }
        return id.isEmpty() ? ignoring : ignoring.identifiedBy(id.toArray(String[]::new));
    }

    private static DataFiles withOrder(DataFiles files, String order) {
        return switch (order) {
            case "path" -> files;
            case "arrival" -> files.inOrderOfArrival();
            default -> throw new IllegalArgumentException("order=" + order + ": expected path or arrival");
        };
    }

    private static DataFiles files(String path, @Nullable String mode) {
        if ("mirror".equals(mode)) {
            return DataFiles.mirror(path);
        }
        if ("feed".equals(mode)) {
            return DataFiles.feed(path);
        }
        throw new IllegalArgumentException(
                (mode == null ? "mode is missing" : "mode=" + mode)
                        + ": expected mirror or feed. With mirror, the files are the whole truth, and the results follow each edit"
                        + " and deletion. With feed, the files deliver records, which stay when a file is overwritten or deleted");
    }

    private static SourceConnector log(ConnectorProperties connectorProperties) {
        LogFiles byDefault = LogFiles.of(Schemes.path(connectorProperties.required("path")));
        FileFormat chosen = format(connectorProperties);
        if (!(chosen instanceof RecordFormat format)) {
            throw new IllegalArgumentException("format=" + (chosen instanceof WholeFiles ? "whole" : "parquet")
                    + ": expected text, utf8, json or csv, or type=files");
        }
        return new LogFiles(
                byDefault.path(),
                format,
                charset(connectorProperties),
                connectorProperties.number("max.record.bytes", byDefault.maxRecordBytes()),
                connectorProperties.number("rotation.wait.ms", (int) byDefault.rotationWaitMs()),
                connectorProperties.list("rotated.files"),
                InstantSource.system());
    }

    private static @Nullable Charset charset(ConnectorProperties connectorProperties) {
        String name = connectorProperties.optional("charset");
        return name == null ? null : TextEncoding.charset(name);
    }

    private static FileFormat format(ConnectorProperties connectorProperties) {
        String format = connectorProperties.text("format", "text");
        String key = connectorProperties.optional("key");
        CsvLines csv = csv(connectorProperties, key);
        connectorProperties.warnUnless(format.matches("json|csv|parquet"), "key", "format=json, csv or parquet");
        for (String setting :
                List.of("separator", "skip", "names", "nullstr", "null.padding", "locale", "escape.formulas")) {
            connectorProperties.warnUnless(format.equals("csv"), "csv." + setting, "format=csv");
        }
        return switch (format) {
            case "whole" -> new WholeFiles();
            case "text" -> new TextLines(false);
            case "utf8" -> new TextLines(true);
            case "json" -> new JsonLines(key);
            case "csv" -> csv;
            case "parquet" -> new ParquetRows(key, connectorProperties.flag("parquet.binary.as.string"));
            default ->
                throw new IllegalArgumentException(
                        "format=" + format + ": expected text, utf8, json or csv, or parquet or whole with type=files");
        };
    }

    private static CsvLines csv(ConnectorProperties connectorProperties, @Nullable String key) {
        String separator = connectorProperties.text("csv.separator", ",").replace("\\t", "\t");
        if (separator.length() != 1) {
            throw new IllegalArgumentException("csv.separator=" + separator + ": expected one character");
        }
        String locale = connectorProperties.optional("csv.locale");
        return new CsvLines(
                separator.charAt(0),
                key,
                connectorProperties.number("csv.skip", 0),
                connectorProperties.list("csv.names"),
                connectorProperties.list("csv.nullstr"),
                connectorProperties.flag("csv.null.padding"),
                locale == null ? null : Locale.forLanguageTag(locale.replace('_', '-')),
                connectorProperties.list("csv.locale.columns"),
                connectorProperties.flag("csv.escape.formulas", true));
    }

    static Database database(ConnectorProperties connectorProperties) {
        Map<String, String> properties = new HashMap<>(connectorProperties.withPrefix("driver."));
        properties.put("user", connectorProperties.text("user", ""));
        properties.put("password", connectorProperties.text("password", ""));
        return new Database(
                connectorProperties.required("url"),
                properties,
                connectorProperties.number("connection.timeout.ms", 60_000));
    }

    private static SourceConnector jdbc(ConnectorProperties connectorProperties) {
        String incrementing = connectorProperties.optional("incrementing");
        String timestamp = connectorProperties.optional("timestamp");
        if (incrementing == null && timestamp == null) {
            return new JdbcTableSource(
                    database(connectorProperties),
                    connectorProperties.required("table"),
                    connectorProperties.list("key"),
                    Duration.ofMillis(connectorProperties.number("refresh.ms", JdbcTableSource.REFRESH_MS)),
                    connectorProperties.number("max.rows", JdbcTableSource.MAX_ROWS),
                    InstantSource.system());
        }
        if (incrementing == null || incrementing.isEmpty()) {
            throw new IllegalArgumentException(
                    "incrementing is missing; name a column with unique values, or remove timestamp to read the whole table");
        }
        int delayMs = connectorProperties.number("timestamp.delay.ms", Integer.MIN_VALUE);
        return new JdbcSource(
                database(connectorProperties),
                connectorProperties.required("table"),
                incrementing,
                timestamp,
                timeZone(connectorProperties),
                delayMs == Integer.MIN_VALUE ? null : Duration.ofMillis(delayMs),
                connectorProperties.number("batch.max.rows", 1000),
                connectorProperties.flag("only.new.rows"));
    }

    private static @Nullable ZoneId timeZone(ConnectorProperties connectorProperties) {
        String zone = connectorProperties.optional("db.timezone");
        try {
            return zone == null ? null : ZoneId.of(zone);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "db.timezone=" + zone + ": expected a time zone such as Europe/Berlin, UTC or +02:00", e);
        }
    }

    private static SourceConnector topic(ConnectorProperties connectorProperties) {
        String bootstrap = connectorProperties.required("bootstrap");
        Map<String, String> client = readClientFile(connectorProperties.optional("command.config"));
        client.putAll(connectorProperties.withPrefix("client."));
        return new TopicSource(() -> KafkaCluster.at(bootstrap, client), connectorProperties.required("from"));
    }

    private static SourceConnector http(ConnectorProperties connectorProperties) {
        String key = connectorProperties.optional("key");
        String token = connectorProperties.optional("token");
        HttpSource source = key == null ? HttpSource.withoutKey() : HttpSource.of(key);
        for (var header : connectorProperties.withPrefix("header.").entrySet()) {
            source = source.withHeader(header.getKey(), header.getValue().strip());
        }
        String signature = connectorProperties.optional("signature");
        String secret = connectorProperties.optional("secret");
        if (signature != null || secret != null) {
            source = source.withSignature(signature(signature), secret);
        }
        String previous = connectorProperties.optional("previous.secret");
        source = previous == null ? source : source.withPreviousSecret(previous);
        source = source.withMaxBodyBytes(connectorProperties.number("max.body.bytes", Request.MAX_BODY_BYTES));
        return token == null ? source : source.withToken(token);
    }

    /** The message leaves out the value, because a user may have put the secret there. */
    private static HttpSource.Signature signature(@Nullable String name) {
        return switch (String.valueOf(name)) {
            case "github" -> HttpSource.Signature.GITHUB;
            case "stripe" -> HttpSource.Signature.STRIPE;
            case "standard" -> HttpSource.Signature.STANDARD;
            default ->
                throw new IllegalArgumentException("signature is " + (name == null ? "missing" : "unknown")
                        + "; expected github, stripe or standard (Standard Webhooks and Svix), together with secret");
        };
    }

    private static Map<String, String> readClientFile(@Nullable String file) {
        Map<String, String> client = new HashMap<>();
        if (file == null) {
            return client;
        }
        try {
            var properties = new Properties();
            PropertiesText.load(Files.readString(Path.of(file)), properties);
            properties.forEach((key, value) -> client.put((String) key, (String) value));
            return client;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "command.config=" + file + ": expected a readable file with settings of a Kafka client", e);
        }
    }
}
