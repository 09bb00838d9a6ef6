package io.splashdam.connect.exports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Compares what {@code exports/export.sh} writes with the rows of {@code exports/table.sql}. */
final class ExportedTable {
    static final List<String> FILES = List.of(
            "psql-copy.csv", "psql.csv", "sqlite.csv", "sqlite.json", "duckdb.csv", "duckdb.json", "pandas.csv");

    record Item(
            long id,
            Integer stockCount,
            BigDecimal unitPrice,
            Double ratio,
            Boolean isActive,
            String note,
            LocalDate soldOn,
            LocalTime opensAt,
            LocalDateTime createdAt,
            Instant paidAt,
            UUID itemUuid) {
        Item {
            // The programs differ in the zeros at the end.
            unitPrice = unitPrice == null ? null : unitPrice.stripTrailingZeros();
        }
    }

    private ExportedTable() {}

    static Path resources() throws URISyntaxException {
        return Path.of(ExportedTable.class.getResource("/exports").toURI());
    }

    static void assertIsRead(Path file) throws IOException {
        String name = file.getFileName().toString();
        RecordFormat format = name.endsWith(".csv") ? CsvLines.of("id") : new JsonLines("id");
        CollectingOutput output = new CollectingOutput();
        try (Polled source = TestSource.of(LogFiles.of(file).as(format)).once().open(Map.of())) {
            while (!source.isExhausted()) {
                source.poll(output, 1 << 20);
                source.onCommitted();
            }
        }

        assertThat(output.rejected).isEmpty();
        assertThat(output.keys).containsExactly("1", "9007199254740993", "3", "4", "5", "6");
        assertThat(output.values)
                .map(json -> JsonSerde.of(Item.class).deserializer().deserialize("items", json.getBytes(UTF_8)))
                .containsExactlyElementsOf(rowsIn(name));
    }

    /** Returns the rows of the table, without what a program has lost before it has written the file. */
    private static List<Item> rowsIn(String file) {
        boolean losesEmptyText = file.equals("psql.csv") || file.equals("pandas.csv");
        boolean losesNan = file.startsWith("sqlite") || file.equals("pandas.csv");
        // SQLite keeps decimals as doubles, and its JSON has 20 digits of them.
        boolean hasDoubles = file.equals("sqlite.json");
        return List.of(
                new Item(
                        1,
                        5,
                        new BigDecimal(hasDoubles ? "19.989999999999998436" : "19.99"),
                        0.1,
                        true,
                        "plain",
                        LocalDate.parse("2026-01-01"),
                        LocalTime.parse("00:46:40"),
                        LocalDateTime.parse("2026-01-01T00:46:40"),
                        Instant.parse("2026-01-01T00:46:40Z"),
                        UUID.fromString("123e4567-e89b-12d3-a456-426614174000")),
                new Item(
                        9007199254740993L,
                        Integer.MIN_VALUE,
                        new BigDecimal("-0.5"),
                        Double.POSITIVE_INFINITY,
                        false,
                        "a \"quote\", a comma\nand a second line é",
                        LocalDate.parse("1999-12-31"),
                        LocalTime.parse("23:59:59.123456"),
                        LocalDateTime.parse("2026-07-01T12:00:00.123456"),
                        Instant.parse("2026-07-01T06:30:00.5Z"),
                        new UUID(0, 1)),
                new Item(
                        3,
                        0,
                        new BigDecimal("-1000.25"),
                        Double.NEGATIVE_INFINITY,
                        true,
                        losesEmptyText ? null : "",
                        LocalDate.parse("2026-02-28"),
                        LocalTime.NOON,
                        LocalDateTime.parse("2026-02-28T00:00:00"),
                        Instant.parse("2026-03-01T07:00:00Z"),
                        new UUID(-1, -1)),
                new Item(
                        4,
                        Integer.MAX_VALUE,
                        new BigDecimal("100"),
                        losesNan ? null : Double.NaN,
                        false,
                        "NULL",
                        LocalDate.parse("2024-02-29"),
                        LocalTime.MIDNIGHT,
                        LocalDateTime.parse("1969-12-31T23:59:59.999"),
                        Instant.ofEpochMilli(-1),
                        UUID.fromString("123e4567-e89b-12d3-a456-426614174001")),
                new Item(5, null, null, null, null, null, null, null, null, null, null),
                new Item(
                        6,
                        1,
                        BigDecimal.ZERO,
                        1e-7,
                        true,
                        "t",
                        LocalDate.parse("2026-01-01"),
                        LocalTime.parse("01:02:03"),
                        LocalDateTime.parse("2026-01-01T01:02:03"),
                        Instant.parse("1943-01-01T00:00:00Z"),
                        UUID.fromString("123e4567-e89b-12d3-a456-426614174002")));
    }
}
