package io.splashdam.connect.internal.file.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the reading of random files of CSV and JSON in runs with that of one record at a time. */
class LineRunsTest {
    private static final List<String> USUAL =
            List.of("a", "17", "", "2026-03-01T12:00:00Z", "Tromsø", "\"a,b;c\"", "\"\"", "日本", "17.0", "1.5");
    private static final List<String> UNUSUAL = List.of(
            " ",
            "\t",
            "\"",
            "\"a\"\"b\"",
            "\"a\nb\"",
            "a\\b",
            "5\" disk",
            "'=1+1",
            "\"'=1\"",
            "1.7E7",
            "-0.0",
            "12.000",
            "\"17.0\"",
            "\"a\"b",
            "\r",
            "\uFFFD",
            "x".repeat(5_000),
            "a,b;c");

    @TempDir
    Path directory;

    @Test
    void runsHaveTheRecordsAndPositionsOfSingleLines() throws IOException {
        long seed = Long.getLong("splashdam.seed", 1);
        var random = new Random(seed);
        int inRuns = 0;
        for (int round = 0; round < 300; round++) {
            Path file = Files.write(
                    directory.resolve("orders.csv"), round % 4 == 0 ? randomJson(random) : randomFile(random));
            String key = random.nextInt(4) == 0 ? null : "id";
            var format = round % 4 == 0 ? new JsonLines(key) : CsvLines.of(key);
            var settings = new RecordSettings(format, null, random.nextBoolean() ? 40 : 10_000);
            long maxBytes = random.nextBoolean() ? 1 << 20 : 1 + random.nextInt(300);
            var single = new Output(false, () -> true);
            var runs = new Output(true, () -> random.nextInt(10) > 0);

            read(file, settings, maxBytes, single);
            read(file, settings, maxBytes, runs);

            assertThat(runs.events)
                    .as("round %s; repeat with -Dtest=LineRunsTest -Dsplashdam.seed=%s", round, seed)
                    .isEqualTo(single.events);
            inRuns += runs.inRuns;
        }
        assertThat(inRuns).isGreaterThan(10_000);
    }

    private static byte[] randomJson(Random random) {
        List<String> usual = List.of("{\"id\":17}", "{\"a\":[{}], \"id\": \"Tromsø\"}", "{\"id\":\"\"}");
        List<String> unusual = List.of(
                "", " {\"id\":1}", "{\"id\":1.0}", "{\"id\":1", "{}", "{\"id\":NaN}", "{\n\"id\":2}", "{\"id\":1},");
        String end = random.nextBoolean() ? "\n" : "\r\n";
        var file = new StringBuilder();
        for (int lines = random.nextInt(400); lines > 0; lines--) {
            List<String> kind = random.nextInt(40) == 0 ? unusual : usual;
            file.append(kind.get(random.nextInt(kind.size()))).append(lines > 1 || random.nextBoolean() ? end : "");
        }
        return file.toString().getBytes(UTF_8);
    }

    private static byte[] randomFile(Random random) {
        String separator = List.of(",", ",", ";", "\t").get(random.nextInt(4));
        List<String> names = List.of("id", "name", "note").subList(0, 1 + random.nextInt(3));
        String end = random.nextBoolean() ? "\n" : "\r\n";
        var file = new ByteArrayOutputStream();
        file.writeBytes((String.join(separator, names) + end).getBytes(UTF_8));
        for (int lines = random.nextInt(400); lines > 0; lines--) {
            List<String> fields = new ArrayList<>();
            for (int count = random.nextInt(50) == 0 ? random.nextInt(5) : names.size(); count > 0; count--) {
                List<String> kind = random.nextInt(40) == 0 ? UNUSUAL : USUAL;
                fields.add(kind.get(random.nextInt(kind.size())));
            }
            String line = String.join(separator, fields) + (lines > 1 || random.nextBoolean() ? end : "");
            file.writeBytes(line.getBytes(random.nextInt(50) == 0 ? ISO_8859_1 : UTF_8));
        }
        return file.toByteArray();
    }

    private static void read(Path file, RecordSettings settings, long maxBytes, Output output) throws IOException {
        try (var reader = new RecordReader(TextFile.open(Location.of(file)), settings, 0, 1, Fingerprint.EMPTY)) {
            reader.markWith(new Marks("writer", () -> output.nextId));
            RecordReader.Result result;
            do {
                result = reader.read(output, "orders", maxBytes, true);
                output.events.add(
                        result + " at " + reader.position() + ", line " + reader.line() + ", " + reader.fingerprint());
            } while (result == RecordReader.Result.MORE);
        }
    }

    private static final class Output implements RunOutput {
        final List<String> events = new ArrayList<>();
        final boolean takesRuns;
        final BooleanSupplier acceptsRun;
        long nextId = 1_290;
        int inRuns;

        Output(boolean takesRuns, BooleanSupplier acceptsRun) {
            this.takesRuns = takesRuns;
            this.acceptsRun = acceptsRun;
        }

        @Override
        public boolean takesRuns() {
            return takesRuns;
        }

        @Override
        public boolean offerAll(String sourcePartition, LineRun run) {
            boolean isAccepted = acceptsRun.getAsBoolean();
            for (int i = 0; isAccepted && i < run.count(); i++) {
                add(
                        sourcePartition,
                        SourceRecord.of(run.copyOfKey(i), run.copyOfValue(i))
                                .with(run.line(i).header()));
                inRuns++;
            }
            return isAccepted;
        }

        @Override
        public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
            nextId++;
            return events.add(text(record.key()) + " " + text(record.value()) + " "
                    + text(record.headers().getFirst().value()));
        }

        @Override
        public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
            events.add(place + " " + text(bytes) + " " + reason);
        }

        @Override
        public void setOffset(String sourcePartition, @Nullable String offset) {}

        private static String text(byte @Nullable [] bytes) {
            return bytes == null ? "(null)" : new String(bytes, ISO_8859_1);
        }
    }
}
