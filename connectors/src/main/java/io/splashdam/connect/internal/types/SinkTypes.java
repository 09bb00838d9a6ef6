package io.splashdam.connect.internal.types;

import io.splashdam.broker.failure.ShownAddress;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.http.BulkIndex;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.http.HttpTarget;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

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
            case "file" -> file(connectorProperties);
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
                connectorProperties.flag("auto.evolve", createsTable),
                connectorProperties.flag("table.owned"));
    }

    private static FileSink file(ConnectorProperties properties) {
        FileSink sink = FileSink.into(properties.required("directory"))
                .as(choice(properties, "format", FileSink.Format.TEXT))
                .withFolders(
                        choice(properties, "folders", FileSink.Folders.NONE),
                        zone(properties.text("folders.timezone", "UTC")))
                .withRollBytes(properties.bytes("roll.bytes", FileSink.ROLL_BYTES))
                .withRollMs(properties.number("roll.ms", FileSink.ROLL_MS));
        // The comma in decimal(10,2) does not separate columns.
        for (String column : properties.text("types", "").split(",(?![\\d ]*\\))", -1)) {
            int colon = column.lastIndexOf(':');
            if (colon > 0) {
                sink = sink.withType(column.substring(0, colon).trim(), column.substring(colon + 1));
            } else if (!column.isBlank()) {
                throw new IllegalArgumentException(
                        "types=" + column + ": expected FIELD:TYPE, as in price:decimal(10,2)");
            }
        }
        properties.warnUnless(sink.folders() != FileSink.Folders.NONE, "folders.timezone", "folders");
        properties.warnUnless(
                sink.format() == FileSink.Format.CSV || sink.format() == FileSink.Format.PARQUET,
                "types",
                "format=csv or parquet");
        properties.warnUnless(sink.format() == FileSink.Format.CSV, "csv.escape.formulas", "format=csv");
        if (!properties.flag("csv.escape.formulas", true)) {
            sink = sink.withoutFormulaEscapes();
        }
        String nullValues = properties.text("behavior.on.null.values", "fail");
        if (nullValues.equalsIgnoreCase("ignore")) {
            sink = sink.skippingNullValues();
        } else if (!nullValues.equalsIgnoreCase("fail")) {
            throw new IllegalArgumentException("behavior.on.null.values=" + nullValues + ": expected ignore or fail");
        }
        return sink.withExtension(properties.text("extension", sink.extension()));
    }

    private static <E extends Enum<E>> E choice(ConnectorProperties properties, String key, E byDefault) {
        String name = properties.text(key, byDefault.name());
        Set<E> all = EnumSet.allOf(byDefault.getDeclaringClass());
        return all.stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        key + "=" + name + ": expected one of " + all.toString().toLowerCase(Locale.ROOT)));
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "folders.timezone=" + name + ": expected a zone such as Europe/Berlin", e);
        }
    }

    private static HttpSink http(ConnectorProperties connectorProperties) {
        HttpTarget target = new HttpTarget(
                url(connectorProperties.required("url")),
                connectorProperties.withPrefix("header."),
                connectorProperties.flag("connection.compression"),
                connectorProperties.number("timeout.ms", 30_000));
        HttpSink.Format httpFormat = httpFormat(connectorProperties.text("format", "lines"));
        BulkIndex bulk = httpFormat == HttpSink.Format.BULK ? bulk(connectorProperties) : null;
        return new HttpSink(target, httpFormat, bulk, InstantSource.system());
    }

    private static URI url(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            // The message of the cause contains the whole URL.
            throw new IllegalArgumentException("url=" + ShownAddress.origin(text) + "…: " + e.getReason()
                    + (e.getIndex() < 0 ? "" : " at index " + e.getIndex()) + "; use percent-encoding");
        }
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
