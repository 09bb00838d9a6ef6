package io.splashdam.perf.compare.features;

import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.perf.compare.Bench;
import io.splashdam.pipeline.connector.SinkConnector;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Creates the trials of the file sink. */
final class FileSinks {
    private FileSinks() {}

    static Trial csv(long records, Path directory, Bench bench) throws Exception {
        return new SinkTrial(records, directory, new TextFiles(Format.CSV, "csv", FileSinks::writeCsv));
    }

    static Trial json(long records, Path directory, Bench bench) throws Exception {
        return new SinkTrial(records, directory, new TextFiles(Format.JSON, "jsonl", FileSinks::writeJson));
    }

    static Trial parquet(long records, Path directory, Bench bench) throws Exception {
        return new SinkTrial(records, directory, new ParquetFiles(new DuckDb(bench)));
    }

    private static void writeCsv(String object, Writer out) throws IOException {
        try (JsonParser in = Sales.JSON.createParser(object)) {
            in.nextToken();
            for (int field = 0; in.nextValue() != JsonToken.END_OBJECT; field++) {
                String text = in.currentToken().isStructStart() ? nested(in, object) : in.getString();
                boolean isQuoted = text.indexOf(',') >= 0 || text.indexOf('"') >= 0 || text.indexOf('\n') >= 0;
                out.append(field == 0 ? "" : ",").append(isQuoted ? '"' + text.replace("\"", "\"\"") + '"' : text);
            }
            out.write('\n');
        }
    }

    /** Returns the JSON of the object or array at which a parser is. */
    static String nested(JsonParser in, String json) {
        int from = (int) in.currentTokenLocation().getCharOffset();
        return json.substring(from, (int) in.skipChildren().currentLocation().getCharOffset());
    }

    /** The sink also checks that each value is JSON. */
    private static void writeJson(String object, Writer out) throws IOException {
        try (JsonParser in = Sales.JSON.createParser(object)) {
            in.nextToken();
            in.skipChildren();
        }
        out.append(object).append('\n');
    }

    private interface LineWriter {
        void write(String object, Writer out) throws IOException;
    }

    private record TextFiles(Format format, String extension, LineWriter writer) implements SinkTrial.Target {
        @Override
        public SinkConnector sink(Path directory) {
            return FileSink.into(directory).as(format);
        }

        @Override
        public void writeWithBaseline(Path lines, Path directory) throws Exception {
            try (BufferedReader in = Files.newBufferedReader(lines)) {
                DurableFile.write(directory.resolve("sales." + extension), out -> {
                    for (String line = in.readLine(); line != null; line = in.readLine()) {
                        writer.write(line, out);
                    }
                });
            }
        }

        /** Leaves out the headers, of which the sink writes one for each partition. */
        @Override
        public Object summary(Path directory) throws IOException {
            Checksum all = Checksum.NONE;
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*." + extension)) {
                for (Path file : files) {
                    try (BufferedReader in = Files.newBufferedReader(file)) {
                        for (String line = in.readLine(); line != null; line = in.readLine()) {
                            all = line.startsWith("id,") ? all : all.plus(line);
                        }
                    }
                }
            }
            return all;
        }
    }

    private record ParquetFiles(DuckDb duckDb) implements SinkTrial.Target {
        @Override
        public SinkConnector sink(Path directory) {
            return FileSink.into(directory).as(Format.PARQUET);
        }

        @Override
        public void writeWithBaseline(Path lines, Path directory) throws Exception {
            Path file = directory.resolve("sales.parquet");
            duckDb.execute("COPY (FROM " + DuckDb.salesIn(lines, "JSON") + ") TO " + DuckDb.quoted(file)
                    + " (COMPRESSION zstd)");
            DurableFile.force(file);
        }

        @Override
        public Object summary(Path directory) throws Exception {
            return duckDb.execute(
                    "SELECT count(*) || ' rows, ' || sum(hash(id, customer, epoch_ms(placed), quantity, cents,"
                            + " weight, paid, place::VARCHAR)) FROM " + DuckDb.quoted(directory + "/*.parquet"));
        }
    }
}
