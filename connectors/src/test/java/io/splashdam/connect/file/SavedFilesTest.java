package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads files as people save them. An ordinary file gives the result of a clean one, and any other names its remedy. */
class SavedFilesTest extends DataFilesFixture {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final CsvLines CSV = CsvLines.of("item");
    private static final String TEA = "{\"item\":\"tea\",\"count\":\"3\"}";
    private static final String CUP = "{\"item\":\"cup\",\"count\":\"12\"}";

    /** Reads to the end, and restarts after each record. */
    private List<String> runWithRestarts(SourceConnector files) throws IOException {
        for (int i = 0; i < 10; i++) {
            try (Polled source = TestSource.of(files).once().open(out)) {
                source.poll(out, 1);
            }
        }
        run(files);
        return topic();
    }

    private void forget() {
        out.offsets.clear();
        out.records.clear();
        out.rejected.clear();
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "item;count\r\ntea;3\r\ncup;12\r\n",
                "item\tcount\ntea\t3\ncup\t12\n",
                "item|count\ntea|3\ncup|12",
                "sep=;\nitem;count\ntea;3\ncup;12\n",
                "\"item\";\"count\"\n\"tea\";3\n\"cup\";12\n",
                "Stock of March\n\nitem,count\ntea,3\ncup,12\n",
                "\"Stock, of March;\n;\nitem;count\ntea;3\ncup;12\n",
                "Shop,Oslo\nDay,Monday\n\nitem,count\ntea,3\ncup,12\n",
                "item,count\ntea,3\n   \ncup,12\n,\n",
                "item, count\ntea, 3\ncup , \"12\"\n"
            })
    void anOrdinaryFileGivesTheRowsOfACleanOne(String text) throws IOException {
        write("a", text);

        assertThat(runWithRestarts(files("a").as(CSV))).containsExactly(TEA, CUP);
        out.offsets.clear();
        assertThat(run(LogFiles.of(path("a")).as(CSV))).containsExactly(TEA, CUP);
        assertThat(out.rejected).isEmpty();
    }

    @Test
    void eachFileHasItsOwnSeparatorAlsoWithoutAKey() throws IOException {
        write("a", "item;count\ntea;3\n");
        write("b", "item,count\ncup,12\n");
        write("c", "a;b,c\n1;2,3\n");

        assertThat(run(files("*").as(CsvLines.of(null)))).containsExactly(TEA, CUP, "{\"a;b\":\"1;2\",\"c\":\"3\"}");
    }

    @Test
    void semicolonsFromTheHeaderMakeNumbersAmbiguous() throws IOException {
        write("a", "item;count\ntea;12.000\n");
        run(files("a").as(CSV));

        byte[] header = LineHeader.find(out.records.getFirst().headers()).value();
        assertThat(LineHeader.hasAmbiguousNumber(header, 0, header.length)).isTrue();
    }

    @Test
    void spacesAreContentUnlessTheHeaderHasThem() throws IOException {
        write("a", "count,item\n3, tea\n");

        run(files("a").as(CSV));
        assertThat(out.keys).containsExactly(" tea");
    }

    @Test
    void aServiceWaitsForTheHeaderAfterATitle() throws IOException {
        write("a", "Stock of March\nPrinted today\n");
        try (Polled source = TestSource.of(files("a").as(CSV)).open(out)) {
            follow(source, 2000);
            append("a", "item;count\ntea;3\n");

            assertThat(follow(source, 2000)).containsExactly(TEA);
        }
        assertThat(out.rejected).isEmpty();
    }

    @Test
    void aRowThatHasTheNameOfTheKeyIsNoHeader() throws IOException {
        write("a", "kind,name\nshop,Oslo\nitem,tea\nshop,Bergen\n");

        assertThat(run(files("a").as(CSV))).isEmpty();
        assertThat(out.rejected).hasSize(3).allMatch(error -> error.contains("no column item"));
    }

    private String refusal(byte[] content, CsvLines format) throws IOException {
        forget();
        Files.write(path("a"), content);
        run(files("a").as(format));
        assertThat(out.rejected).isNotEmpty();
        return out.rejected.getFirst();
    }

    @Test
    void aRefusalNamesTheCauseAndItsSetting() throws IOException {
        assertThat(refusal("item,count\nKäse,3\n".getBytes(ISO_8859_1), CSV)).contains("line 2", "set charset");
        assertThat(refusal("item,größe\ntea,3\n".getBytes(ISO_8859_1), CSV))
                .contains("line 1", "set charset")
                .doesNotContain("csv.skip");
        assertThat(refusal("item,count\ntea,3\n".getBytes(UTF_16LE), CSV)).contains("charset", "UTF-16LE");
        assertThat(refusal("item,count\ntea,3\ncu".getBytes(UTF_8), CSV))
                .contains("line 3", "cut off")
                .doesNotContain("csv.null.padding");
        assertThat(refusal("item,count\ntea,3\n".getBytes(UTF_8), new CsvLines(';', "item")))
                .contains("csv.separator")
                .doesNotContain("csv.skip");
        assertThat(refusal("sep=|\nitem|count\n".getBytes(UTF_8), new CsvLines(';', "item")))
                .contains("separator '|'", "csv.separator");
        assertThat(refusal("a;b|c\n1;2|3\n".getBytes(UTF_8), CsvLines.of(null))).contains("csv.separator");
        assertThat(refusal("tea;3\n".getBytes(UTF_8), CSV.withNames("item", "count")))
                .contains("csv.separator");
    }

    @Test
    void aWorkbookIsToBeSavedAsCsv() throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(path("stock.xlsx")))) {
            for (String name : List.of("docProps/app.xml", "xl/workbook.xml", "[Content_Types].xml")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("<a/>\n<b/>\n".getBytes(UTF_8));
            }
        }

        assertThat(refusal(Files.readAllBytes(path("stock.xlsx")), CSV)).contains("workbook", "save it as CSV");
        assertThat(refusal(HexFormat.of().parseHex("d0cf11e0a1b11ae1000a00"), CSV))
                .contains("workbook", "save it as CSV");
    }

    @Test
    void randomTablesAreTheSameInEveryDialect() throws IOException {
        Random random = new Random(126);
        for (int round = 0; round < 150; round++) {
            String separator = pick(random, List.of(",", ";", "\t", "|", ", ", "; "));
            String end = pick(random, List.of("\n", "\r\n", "\r"));
            var text = new StringBuilder(
                    pick(random, List.of("", end, "Stock" + end, "a, b; \"c" + end + end, "Stock" + separator + end)));
            text.append("note").append(separator).append("Item").append(end);
            List<JsonNode> rows = new ArrayList<>();
            for (int row = 0; row < 3; row++) {
                String note = pick(random, List.of("a b", "a,b;c", " a ", "\"", "a, \"b\"\nc", "é|\t", ""));
                String item = pick(random, List.of("item", "a; \"b", "7"));
                rows.add(JSON.createObjectNode().put("note", note).put("Item", item));
                text.append(cell(note) + separator + cell(item) + end);
                text.append(pick(random, List.of("", "", end, " " + end, separator + end)));
            }
            forget();
            Files.writeString(path("a"), text, pick(random, List.of(UTF_8, UTF_16)));

            assertThat(trees(run(files("a").as(CSV))))
                    .as("round %d: %s", round, text)
                    .isEqualTo(rows);
            assertThat(out.rejected).as("round %d: %s", round, text).isEmpty();
        }
    }

    private static String cell(String text) {
        return text.matches("\\w( ?\\w)*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    private static List<JsonNode> trees(List<String> values) throws IOException {
        List<JsonNode> trees = new ArrayList<>();
        for (String value : values) {
            trees.add(JSON.readTree(value));
        }
        return trees;
    }

    @Test
    void objectsNeedNoLineEnds() throws IOException {
        write("a", TEA + CUP + "\n" + (TEA + CUP).repeat(20_000) + "\n{}");

        assertThat(run(files("a").as(new JsonLines("item")))).hasSize(40_002).containsOnly(TEA, CUP);
        assertThat(out.rejected).singleElement().asString().contains("a line 3");
    }

    @Test
    void aBadElementCostsNoOtherElement() throws IOException {
        Random random = new Random(126);
        String large =
                "{\"item\":\"%s\",\"in\":[{\"item\":\"inner\"},{\"item\":\"}\"}]}".formatted("x\\\"{".repeat(60));
        for (int round = 0; round < 60; round++) {
            boolean isArray = random.nextInt(3) > 0;
            boolean isIndented = random.nextInt(4) == 0;
            List<String> elements = new ArrayList<>();
            List<String> good = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                String element = i % 2 == 0 && random.nextBoolean()
                        ? pick(random, List.of(large, large, "{\"other\":1}", isArray && !isIndented ? "null" : large))
                        : "{\"item\":" + i + ",\"in\":[{},{\"a\":\"}{\"}]}";
                if (element.endsWith("\"}{\"}]}")) {
                    good.add(element);
                }
                elements.add(isIndented ? JSON.readTree(element).toPrettyString() : element);
            }
            String text = isArray
                    ? "[" + String.join(pick(random, List.of(",", ", ")), elements) + "]"
                    : String.join(pick(random, List.of("", " ", "\n")), elements);
            forget();
            Files.writeString(path("a"), text, pick(random, List.of(UTF_8, UTF_16)));
            int maxBytes = (int) (160 * Files.size(path("a")) / text.length());

            assertThat(trees(
                            runWithRestarts(files("a").as(new JsonLines("item")).withMaxRecordBytes(maxBytes))))
                    .as("round %d: %s", round, text)
                    .isEqualTo(trees(good));
            assertThat(out.rejected).as("round %d: %s", round, text).hasSize(6 - good.size());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"item\":\"x}",
                "{\"item\":1",
                "{\"item\":{\"a\":1}",
                "{\"item\":\"x,\"in\":[{\"item\":\"a\"},{\"item\":\"b\"},{\"item\":\"c\"}]}",
                "{\"in\":[{\"item\":\"a\"},{\"item\":\"b\"}],\"item\":1"
            })
    void anUnclosedElementCostsNoOtherElement(String unclosed) throws IOException {
        List<String> elements = List.of(TEA, unclosed, CUP, CUP, unclosed, TEA, CUP, TEA, CUP, TEA);
        for (String text : List.of("[" + String.join(", ", elements) + "]", String.join("", elements) + "\n")) {
            // With the small limit, the rest of the line is too long for one record.
            for (int maxBytes : List.of(10_000, 130)) {
                forget();
                write("a", text);

                assertThat(runWithRestarts(files("a").as(new JsonLines("item")).withMaxRecordBytes(maxBytes)))
                        .as(text)
                        .containsExactly(TEA, CUP, CUP, TEA, CUP, TEA, CUP, TEA);
                assertThat(out.rejected).hasSize(2).allMatch(reason -> reason.contains("line 1: not JSON"));
            }
        }
    }

    @Test
    void theElementsOfANestedArrayNeverBecomeRecords() throws IOException {
        write("a", "[" + TEA + ",{\"item\":1,\"in\":[" + CUP + "," + CUP + "]");

        assertThat(run(files("a").as(new JsonLines("item")))).containsExactly(TEA);
    }

    @Test
    void anElementThatIsLargerThanTheBufferCostsNoOtherElement() throws IOException {
        write("a", "[" + TEA + ",{\"item\":\"" + "x".repeat(3_000_000) + "\"}," + CUP + "]");

        assertThat(run(files("a").as(new JsonLines("item")))).containsExactly(TEA, CUP);
        assertThat(out.rejected).hasSize(1);
    }

    @Test
    void aLongLineIsRefusedBeforeItsEndIsRead() throws IOException {
        writeGzip("a", "x".repeat(3_000_000));
        byte[] bytes = Files.readAllBytes(path("a"));
        // The checksum at the end of the file shows how far the file has been read.
        bytes[bytes.length - 6] ^= 1;
        Files.write(path("a"), bytes);

        run(files("a"));
        assertThat(out.rejected.getFirst()).contains("max.record.bytes");
    }
}
