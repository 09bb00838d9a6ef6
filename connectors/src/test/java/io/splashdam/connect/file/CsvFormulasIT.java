package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

@Timeout(120)
class CsvFormulasIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> FORMULAS = List.of(
            "=1+1", "+1+1", "-2+3", "@SUM(A1)", "-A1", "+cmd|' /C calc'!A0", " =1", "'=1+1", "''=1+1", "- a note");
    private static final List<String> OTHERS = List.of(
            "-5",
            "+1.5e-3",
            "-12%",
            "-Infinity",
            "-",
            "+49 30 1234567",
            "+1 (555) 123-4567 ext. 12",
            "@ann_b",
            "@ann@social.example",
            "'tis",
            "'-5",
            "a=b");

    @TempDir
    Path temp;

    /** Copies a file through a pipeline, and returns the only file of the sink. */
    private Path copy(DataFiles from, FileSink to) throws Exception {
        try (var log = Splashdam.inMemory();
                var pipeline = Pipeline.builder("copy")
                        .source("rows", from)
                        .sink("out", "rows", to)
                        .build(Embedded.on(log))) {
            var _ = pipeline.run();
        }
        try (var files = Files.list(to.directory())) {
            return files.filter(file -> file.toString().endsWith("." + to.extension()))
                    .findAny()
                    .orElseThrow();
        }
    }

    private Path toCsv(List<String> texts, FileSink sink) throws Exception {
        Files.write(temp.resolve("in.jsonl"), rows(texts));
        return copy(DataFiles.feed(temp.resolve("in.jsonl")).as(new JsonLines(null)), sink.as(FileSink.Format.CSV));
    }

    private List<String> readBack(Path csv, CsvLines format) throws Exception {
        return Files.readAllLines(copy(
                DataFiles.feed(csv).as(format),
                FileSink.into(temp.resolve("back")).as(FileSink.Format.JSON)));
    }

    private static List<String> rows(List<String> texts) {
        return texts.stream()
                .map(text -> JSON.valueToTree(Map.of("=name", text)).toString())
                .toList();
    }

    private static List<String> all() {
        return Stream.concat(FORMULAS.stream(), OTHERS.stream()).toList();
    }

    @Test
    void onlyFormulasGetAnApostrophe() throws Exception {
        List<String> expected = new ArrayList<>(List.of("'=name"));
        FORMULAS.forEach(formula -> expected.add("'" + formula));
        expected.addAll(OTHERS);

        assertThat(Files.readAllLines(toCsv(all(), FileSink.into(temp.resolve("csv")))))
                .isEqualTo(expected);
    }

    @Test
    void theSourceRestoresEveryText() throws Exception {
        var random = new Random(1);
        String characters = "''=+-@' \t\r\n\",1a(";
        List<String> texts = new ArrayList<>(all());
        for (int i = 0; i < 5_000; i++) {
            texts.add(random.ints(random.nextInt(6), 0, characters.length())
                    .mapToObj(at -> characters.substring(at, at + 1))
                    .collect(Collectors.joining()));
        }

        Path csv = toCsv(texts, FileSink.into(temp.resolve("csv")));

        assertThat(readBack(csv, CsvLines.of(null))).isEqualTo(rows(texts));
    }

    @Test
    void aSettingKeepsTheExactTexts() throws Exception {
        Path csv = toCsv(all(), FileSink.into(temp.resolve("csv")).withoutFormulaEscapes());

        assertThat(Files.readString(csv)).isEqualTo("=name\n" + String.join("\n", all()) + "\n");
        assertThat(readBack(csv, CsvLines.of(null).withoutFormulaEscapes())).isEqualTo(rows(all()));
    }
}
