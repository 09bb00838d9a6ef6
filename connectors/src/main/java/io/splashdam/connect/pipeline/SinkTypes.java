package io.splashdam.connect.pipeline;

import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.http.BulkIndex;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.http.HttpTarget;
import io.splashdam.connect.jdbc.JdbcSink;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;

/** Creates sink connectors from their settings. */
final class SinkTypes {
    private SinkTypes() {}

    /**
     * Creates the connector that the setting {@code type} names.
     *
     * @throws IllegalArgumentException with one line if a setting is invalid
     */
    static SinkConnector of(ConnectorProperties connectorProperties) {
        String type = connectorProperties.required("type");
        return switch (type) {
            case "file" ->
                new FileSink(
                        Path.of(connectorProperties.required("directory")),
                        connectorProperties.text("extension", "txt"),
                        connectorProperties.bytes("roll.bytes", FileSink.ROLL_BYTES),
                        connectorProperties.number("roll.ms", FileSink.ROLL_MS));
            case "jdbc" -> jdbc(connectorProperties);
            case "http" -> http(connectorProperties);
            default -> throw new IllegalArgumentException("type=" + type + ": expected file, jdbc or http");
        };
    }

    private static JdbcSink jdbc(ConnectorProperties connectorProperties) {
        List<String> columns = connectorProperties.list("columns");
        boolean createsTable = connectorProperties.flag("auto.create");
        connectorProperties.warnUnless(columns.isEmpty(), "auto.evolve", "a sink without columns");
        String keyMode = connectorProperties.text("pk.mode", "record_value");
        if (!keyMode.equals("record_key") && !keyMode.equals("record_value")) {
            throw new IllegalArgumentException("pk.mode=" + keyMode + ": expected record_key or record_value");
        }
        return new JdbcSink(
                SourceTypes.database(connectorProperties),
                connectorProperties.required("table"),
                columns,
                connectorProperties.list("key.columns"),
                keyMode.equals("record_key"),
                connectorProperties.text("offset.table", "splashdam_offsets"),
                createsTable,
                connectorProperties.flag("auto.evolve", createsTable));
    }

    private static HttpSink http(ConnectorProperties connectorProperties) {
        HttpTarget target = new HttpTarget(
                URI.create(connectorProperties.required("url")),
                connectorProperties.withPrefix("header."),
                connectorProperties.flag("connection.compression"),
                connectorProperties.number("timeout.ms", 30_000));
        HttpSink.Format httpFormat = httpFormat(connectorProperties.text("format", "lines"));
        BulkIndex bulk = httpFormat == HttpSink.Format.BULK ? bulk(connectorProperties) : null;
        return new HttpSink(target, httpFormat, bulk, InstantSource.system());
    }

    private static BulkIndex bulk(ConnectorProperties connectorProperties) {
        boolean isDataStream = connectorProperties.flag("data.stream");
        String nullValues = connectorProperties.text("behavior.on.null.values", isDataStream ? "fail" : "delete");
        return new BulkIndex(
                connectorProperties.text("index", ""),
                connectorProperties.flag("key.ignore"),
                switch (nullValues.toLowerCase(Locale.ROOT)) {
                    case "delete" -> BulkIndex.NullValues.DELETE;
                    case "ignore" -> BulkIndex.NullValues.IGNORE;
                    case "fail" -> BulkIndex.NullValues.FAIL;
                    default ->
                        throw new IllegalArgumentException(
                                "behavior.on.null.values=" + nullValues + ": expected delete, ignore or fail");
                },
                isDataStream);
    }

    private static HttpSink.Format httpFormat(String format) {
        return switch (format) {
            case "single" -> HttpSink.Format.SINGLE;
            case "lines" -> HttpSink.Format.LINES;
            case "bulk" -> HttpSink.Format.BULK;
            default -> throw new IllegalArgumentException("format=" + format + ": expected single, lines or bulk");
        };
    }
}
