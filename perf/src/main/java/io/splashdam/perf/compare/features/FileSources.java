package io.splashdam.perf.compare.features;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.features.Sales.Sale;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.node.ObjectNode;

/** Creates the trials of the sources of files. */
final class FileSources {
    private static final String HEADER = "id,customer,placed,quantity,cents,weight,paid,street,city\n";

    private FileSources() {}

    static Trial csv(long records, Path directory, Bench bench) throws IOException {
        return csv(
                records,
                directory,
                sale -> sale.place().street() + "," + sale.place().city());
    }

    static Trial quotedCsv(long records, Path directory, Bench bench) throws IOException {
        return csv(
                records,
                directory,
                sale -> "\"" + sale.place().street() + ", 2. etasje\",\""
                        + sale.place().city() + " øst\"");
    }

    private static Trial csv(long records, Path directory, Function<Sale, String> place) throws IOException {
        Path file = Sales.write(
                directory.resolve("sales.csv"),
                HEADER,
                records,
                sale -> sale.id() + "," + sale.customer() + "," + sale.placed() + "," + sale.quantity() + ","
                        + sale.cents() + "," + sale.weight() + "," + sale.paid() + "," + place.apply(sale));
        return new SourceTrial(
                directory,
                DataFiles.mirror(file).as(CsvLines.of(Sales.KEY)),
                output -> DurableFile.write(output, out -> copyCsv(file, out)));
    }

    private static void copyCsv(Path file, Writer out) throws IOException {
        try (BufferedReader in = Files.newBufferedReader(file);
                JsonGenerator json = generator(out)) {
            List<String> names = fields(in.readLine());
            int key = names.indexOf(Sales.KEY);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                List<String> fields = fields(line);
                json.writeRaw(fields.get(key)).writeRaw('\t').writeStartObject();
                for (int i = 0; i < names.size(); i++) {
                    json.writeStringProperty(names.get(i), fields.get(i));
                }
                json.writeEndObject().writeRaw('\n');
            }
        }
    }

    /** Returns a generator that writes nothing between two objects. */
    static JsonGenerator generator(Writer out) {
        return Sales.JSON
                .writer()
                .withRootValueSeparator("")
                .without(StreamWriteFeature.AUTO_CLOSE_TARGET)
                .createGenerator(out);
    }

    /** Splits a line whose quoted fields contain no quotes. */
    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        for (int at = 0; at < line.length(); ) {
            int quotes = line.charAt(at) == '"' ? 1 : 0;
            int end = line.indexOf(quotes == 1 ? '"' : ',', at + quotes);
            end = end < 0 ? line.length() : end;
            fields.add(line.substring(at + quotes, end));
            at = end + quotes + 1;
        }
        return fields;
    }

    static Trial json(long records, Path directory, Bench bench) throws IOException {
        Path file = Sales.write(directory.resolve("sales.jsonl"), "", records, Sale::toJson);
        return new SourceTrial(
                directory,
                DataFiles.mirror(file).as(new JsonLines(Sales.KEY)),
                output -> DurableFile.write(output, out -> copyJson(file, out)));
    }

    private static void copyJson(Path file, Writer out) throws IOException {
        try (BufferedReader in = Files.newBufferedReader(file)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                out.append(Sales.keyOf(line)).append('\t').append(line).append('\n');
            }
        }
    }

    static Trial parquet(long records, Path directory, Bench bench) throws Exception {
        Path lines = Sales.write(directory.resolve("sales.jsonl"), "", records, Sale::toJson);
        Path file = directory.resolve("sales.parquet");
        var duckDb = new DuckDb(bench);
        duckDb.execute("COPY (FROM " + DuckDb.salesIn(lines, "STRUCT(street VARCHAR, city VARCHAR)") + ") TO "
                + DuckDb.quoted(file));
        return new SourceTrial(
                directory,
                DataFiles.mirror(file).as(ParquetRows.of(Sales.KEY)),
                output -> {
                    duckDb.execute(
                            "COPY (FROM " + DuckDb.quoted(file) + ") TO " + DuckDb.quoted(output) + " (FORMAT json)");
                    DurableFile.force(output);
                },
                FileSources::valueWithIsoTime);
    }

    /** DuckDB writes no keys, and has its own form of a timestamp. */
    private static String valueWithIsoTime(String line) {
        var sale = (ObjectNode) Sales.JSON.readTree(line.substring(line.indexOf('{')));
        var placed = LocalDateTime.parse(sale.required("placed").asString().replace(' ', 'T'));
        return sale.put("placed", placed.toString()).toString();
    }
}
