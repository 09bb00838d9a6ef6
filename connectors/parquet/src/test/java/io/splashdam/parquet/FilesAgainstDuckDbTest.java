package io.splashdam.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Compares the rows of generated files with those that DuckDB reads with the same settings. The seed is the parameter. */
class FilesAgainstDuckDbTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> COLUMNS = List.of("id", "amount", "note", "region");

    @TempDir
    Path directory;

    private Random random;

    static IntStream seeds() {
        return IntStream.range(0, Soak.size(200, 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("scaled")
    void dialectsOfCsv(int seed) throws Exception {
        random = new Random(seed * 7919L);
        String lineEnd = pick("\n", "\r\n");
        String separator = pick(",", ";", "\t", "|");
        CsvLines format = new CsvLines(separator.charAt(0), null).withSkippedLines(random.nextInt(3));
        format = random.nextBoolean() ? format.withNames("id", "amount", "note") : format;
        format = random.nextBoolean() ? format.withNullTexts("NA", "-") : format;
        format = random.nextBoolean() ? format.withNullPadding() : format;
        format = random.nextBoolean() ? format.withLocale(Locale.GERMAN, "amount") : format;
        for (String folder : List.of("region=north", "year/region=a%20b", "region=__HIVE_DEFAULT_PARTITION__")) {
            Files.writeString(
                    Files.createDirectories(directory.resolve(folder)).resolve("a.csv"), csv(format, lineEnd));
        }

        assertSameRows(format, """
                read_csv('%s/**/*.csv', auto_detect=false, parallel=false, hive_partitioning=true, quote='"', escape='"',
                    columns={id: 'VARCHAR', amount: 'DECIMAL(18,2)', note: 'VARCHAR'},
                    delim='%s', skip=%d, header=%b, nullstr=[%s], null_padding=%b, decimal_separator='%s', new_line='%s')""".formatted(
                        directory,
                        separator,
                        format.skippedLines(),
                        format.names().isEmpty(),
                        format.nullTexts().isEmpty() ? "''" : "'', 'NA', '-'",
                        format.hasNullPadding(),
                        format.locale() == null ? "." : ",",
                        lineEnd.equals("\n") ? "\\n" : "\\r\\n"));
    }

    private String csv(CsvLines format, String lineEnd) {
        String separator = String.valueOf(format.separator());
        StringJoiner lines = new StringJoiner(lineEnd);
        for (int i = 0; i < format.skippedLines(); i++) {
            lines.add(pick("Sales", "Printed; today, at noon"));
        }
        if (format.names().isEmpty()) {
            lines.add(String.join(separator, "id", "amount", "note"));
        }
        for (int id = 1 + random.nextInt(6); id > 0; id--) {
            String amount = BigDecimal.valueOf(random.nextInt(), 2)
                    .toString()
                    .replace('.', format.locale() == null ? '.' : ',');
            List<String> fields = List.of(
                    String.valueOf(id),
                    pick(amount, amount, "", format.nullTexts().isEmpty() ? "7" : "NA"),
                    pick("", "NA", "-", "1.200", " ø ", "a" + separator + "b", "say \"hi\"", "two\nlines", "\\"));
            int count = format.hasNullPadding() ? 1 + random.nextInt(3) : 3;
            lines.add(String.join(
                    separator,
                    fields.stream()
                            .limit(count)
                            .map(field -> quote(field, separator))
                            .toList()));
        }
        return lines.toString();
    }

    private String quote(String field, String separator) {
        boolean needsQuotes = Stream.of(separator, "\"", "\n").anyMatch(field::contains);
        return needsQuotes || (!field.isEmpty() && random.nextBoolean())
                ? '"' + field.replace("\"", "\"\"") + '"'
                : field;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("scaled")
    void partitionsThatDuckDbHasWritten(int seed) throws Exception {
        random = new Random(seed * 7919L);
        String type = List.of("csv", "json", "parquet").get(seed % 3);
        String compression = type.equals("parquet") ? pick("lz4", "snappy", "zstd") : pick("gzip", "zstd", "none");
        DuckDb.execute("""
                COPY (SELECT i AS id, (i * 1.25)::DECIMAL(18,2) AS amount, ['a,b', '{"}', NULL, 'ø'][i %% 4 + 1] AS note,
                        ['north', 'a/b c', '5%%+=', NULL, 'Tromsø'][i %% 5 + 1] AS region FROM range(%d) AS t(i))
                TO '%s' (FORMAT %s, COMPRESSION %s, PARTITION_BY (%s), WRITE_PARTITION_COLUMNS %b%s)""".formatted(
                        5 + random.nextInt(20),
                        directory,
                        type,
                        compression,
                        pick("region", "note, region"),
                        random.nextBoolean(),
                        type.equals("json") ? ", ARRAY " + random.nextBoolean() : ""));
        FileFormat format = List.of(CsvLines.of("id"), new JsonLines("id"), ParquetRows.of("id"))
                .get(seed % 3);

        String options = switch (type) {
            case "csv" -> ", quote='\"', escape='\"', compression='" + compression + "'";
            case "json" -> ", compression='" + compression + "'";
            default -> "";
        };
        assertSameRows(format, "read_%s('%s/**', hive_partitioning=true%s)".formatted(type, directory, options));
    }

    @Test
    void textsWithoutAnAnnotation() throws Exception {
        DuckDb.execute("COPY (SELECT 1 AS id, 2.5 AS amount, encode('Tromsø') AS note, 'north' AS region) TO '"
                + directory.resolve("a.parquet") + "'");

        assertSameRows(
                ParquetRows.of("note").withBinaryAsString(),
                "read_parquet('" + directory + "/*', binary_as_string=true)");
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void assertSameRows(FileFormat format, String table) throws Exception {
        CollectingOutput out = new CollectingOutput();
        try (Polled source = TestSource.of(
                        DataFiles.mirror(directory + "/**").withoutIds().as(format))
                .once()
                .open(out)) {
            while (!source.isExhausted()) {
                source.poll(out, 1 << 20);
            }
        }
        List<String> rows = new ArrayList<>();
        for (String value : out.values) {
            rows.add(rowOf(value));
        }
        assertThat(out.rejected).isEmpty();
        assertThat(rows)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        DuckDb.rows("SELECT id, amount::DECIMAL(18,2) + 0, note, region FROM " + table));
    }

    private static String rowOf(String json) throws IOException {
        JsonNode object = JSON.readTree(json);
        StringJoiner row = new StringJoiner("|");
        for (String column : COLUMNS) {
            JsonNode field = object.required(column);
            boolean isAmount = column.equals("amount") && !field.isNull();
            row.add(isAmount ? new BigDecimal(field.asString()).setScale(2).toPlainString() : field.asString("null"));
        }
        return row.toString();
    }
}
