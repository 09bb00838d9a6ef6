package io.splashdam.connect.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.internal.parse.CsvColumns;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

class FormatTest {
    private static final List<String> COLUMNS = List.of("id", "name", "note");

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String csv(String record) throws Exception {
        RecordFormat.Parsed parsed = CsvLines.of("id").parse(bytes(record), COLUMNS);
        return parsed == null
                ? "nothing"
                : new String(parsed.key(), StandardCharsets.UTF_8) + " "
                        + new String(parsed.value(), StandardCharsets.UTF_8);
    }

    @Test
    void aRecordOfCsvBecomesAnObjectOfTexts() throws Exception {
        assertThat(csv("7,Ann,hi")).isEqualTo("7 {\"id\":\"7\",\"name\":\"Ann\",\"note\":\"hi\"}");
        assertThat(csv("7,\"\",")).isEqualTo("7 {\"id\":\"7\",\"name\":\"\",\"note\":null}");
        assertThat(csv(",,x")).isEqualTo(" {\"id\":null,\"name\":null,\"note\":\"x\"}");
        assertThat(csv(", ,")).isEqualTo("nothing");
        assertThat(csv("7,\"a,\"\"b\"\"\nc\",5\" disk"))
                .isEqualTo("7 {\"id\":\"7\",\"name\":\"a,\\\"b\\\"\\nc\",\"note\":\"5\\\" disk\"}");
        assertThat(csv("")).isEqualTo("nothing");
    }

    @Test
    void plainRecordsHaveTheResultsOfTheGeneralCode() throws Exception {
        Random random = new Random(1);
        int plainCount = 0;
        for (int round = 0; round < 20_000; round++) {
            CsvLines format = new CsvLines(",\t\\".charAt(random.nextInt(3)), random.nextBoolean() ? "id" : null);
            List<String> columns = List.of(round % 7 == 0 ? "å\"" : "a".repeat(1 + round % 20), "id", "note")
                    .subList(0, 1 + random.nextInt(3));
            StringBuilder text = new StringBuilder();
            List<String> parts = List.of(
                    ",", ",", "\t", "\\", "\"", "\"", "a", " ", "/", "~", "\u007f", "ø", "日", "'", "=", "17", ".0",
                    "E1", "\"a,b\"");
            random.ints(1 + random.nextInt(5), 0, parts.size()).forEach(i -> text.append(parts.get(i)));
            byte[] record = bytes(text.toString());
            CsvColumns prepared = format.prepare(columns);
            RecordFormat.Parsed plain = prepared.parse(record, format.separator(), RecordFormat.Parsed::new);
            if (plain != null) {
                RecordFormat.Parsed expected = format.parseAny(record, prepared);
                assertThat(plain.key()).isEqualTo(expected.key());
                assertThat(plain.value()).isEqualTo(expected.value());
                plainCount++;
            }
        }
        assertThat(plainCount).isGreaterThan(500);
    }

    @Test
    void everyColumnKeepsANameOfItsOwn() throws Exception {
        CsvLines format = CsvLines.of(null);
        assertThat(format.columns(bytes("a,a,a_2,a,,b,")))
                .containsExactly("a", "a_3", "a_2", "a_4", "column_5", "b", "column_7");
        assertThat(format.columns(bytes("id,id"))).containsExactly("id", "id_2");
        assertThat(format.columns(bytes(""))).isEmpty();
        assertThat(format.columns(bytes(",,"))).isEmpty();
    }

    @Test
    void whatIsNotCsvIsRejectedWithTheReason() {
        assertThatThrownBy(() -> csv("7,Ann"))
                .hasMessageContainingAll("has 2 fields, but the header names 3", "csv.null.padding");
        assertThatThrownBy(() -> csv("7,Smith, Ann,x"))
                .hasMessageContaining("has 4 fields, but the header names 3; quote fields that contain the separator");
        assertThatThrownBy(() -> CsvLines.of(null).parse(bytes("7;1,50"), List.of("id;price")))
                .hasMessageContaining("check csv.separator");
        assertThatThrownBy(() -> csv("7,\"Ann,x")).hasMessage("column 3: the quote is never closed");
        assertThatThrownBy(() -> csv("7,\"Ann\"x,y"))
                .hasMessage("column 8: expected a separator after the closing quote");
        assertThatThrownBy(() -> CsvLines.of("no").parse(bytes("1,2,3"), COLUMNS))
                .hasMessageContainingAll(
                        "the header has no column no, which is configured as the key; it has id, name, note",
                        "csv.skip",
                        "csv.names");
        assertThatThrownBy(() -> CsvLines.of("id").parse(new byte[] {'1', ',', (byte) 0xff, ',', '2'}, COLUMNS))
                .hasMessage("byte 3 of the record is not UTF-8 (0xff)");
    }

    @Test
    void randomTablesComeBackAsTheyWere() throws Exception {
        long seed = 20261121;
        Random random = new Random(seed);
        CsvLines format = CsvLines.of(null);
        String[] pieces = {"a", "\"", ",", "\n", "é", " ", "\"\"", "x,y"};
        for (int round = 0; round < 2000; round++) {
            List<Map<String, String>> rows = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            for (int row = 0; row < 3; row++) {
                Map<String, String> fields = new LinkedHashMap<>();
                for (String column : List.of("id", "name", "note")) {
                    StringBuilder field = new StringBuilder();
                    for (int i = random.nextInt(4); i > 0; i--) {
                        field.append(pieces[random.nextInt(pieces.length)]);
                    }
                    fields.put(column, field.toString());
                }
                rows.add(fields);
                text.append(String.join(
                        ",", fields.values().stream().map(FormatTest::quoted).toList()));
                text.append('\n');
            }
            byte[] all = bytes(text.toString());
            List<Map<?, ?>> read = new ArrayList<>();
            int at = 0;
            while (at < all.length) {
                int end = format.end(all, at, all.length);
                byte[] record = java.util.Arrays.copyOfRange(all, at, end - 1);
                read.add(new ObjectMapper()
                        .readValue(format.parse(record, COLUMNS).value(), Map.class));
                at = end;
            }
            assertThat(read).as("seed %d round %d: %s", seed, round, text).isEqualTo(rows);
        }
    }

    private static String quoted(String field) {
        return '"' + field.replace("\"", "\"\"") + '"';
    }

    @Test
    void aLineOfJsonStaysAsItIs() throws Exception {
        RecordFormat.Parsed parsed = new JsonLines("id").parse(bytes("{\"id\": 7}"), List.of());
        assertThat(new String(parsed.value(), StandardCharsets.UTF_8)).isEqualTo("{\"id\": 7}");
        assertThat(new String(parsed.key(), StandardCharsets.UTF_8)).isEqualTo("7");
        assertThat(new JsonLines(null).parse(bytes("  "), List.of())).isNull();
    }

    @Test
    void elementsOfAnArrayAndNumbersWithoutQuotesBecomeValidJson() throws Exception {
        JsonLines format = new JsonLines(null);
        for (String line : List.of("[{\"a\":1},", "  {\"a\":1},", "{\"a\":1}]", "[{\"a\":1}]")) {
            assertThat(format.parse(bytes(line), List.of()).value()).asString().isEqualTo("{\"a\":1}");
        }
        assertThat(format.parse(bytes("["), List.of())).isNull();
        assertThat(format.parse(bytes("]"), List.of())).isNull();
        assertThat(format.parse(bytes("{\"$1 \\\" NaN\":[NaN,-Infinity]}"), List.of())
                        .value())
                .asString()
                .isEqualTo("{\"$1 \\\" NaN\":[\"NaN\",\"-Infinity\"]}");
        assertThatThrownBy(() -> format.parse(bytes("[{},{}]"), List.of())).hasMessageContaining("its own line");
    }

    @Test
    void whatIsNotJsonIsRejectedWithTheColumn() {
        assertThatThrownBy(() -> new JsonLines(null).parse(bytes("{\"a\": }"), List.of()))
                .hasMessageStartingWith("not JSON, column ");
        assertThatThrownBy(() -> new JsonLines(null).parse(bytes("[1]"), List.of()))
                .hasMessage("expected a JSON object, but found ARRAY");
        assertThatThrownBy(() -> new JsonLines("id").parse(bytes("{}"), List.of()))
                .hasMessage("has no field id, which is configured as the key");
        assertThatThrownBy(() -> new JsonLines(null).parse(bytes("{} {}"), List.of()))
                .hasMessageContaining("not JSON");
    }

    private static String key(String json) throws Exception {
        byte[] line = bytes("{\"é\":{\"_id\":0}, \"_id\" : " + json + " ,\"z\":[{\"_id\":1}]}");
        return new String(new JsonLines("_id").parse(line, List.of()).key(), StandardCharsets.UTF_8);
    }

    @Test
    void anObjectOrArrayAsKeyIsItsJson() throws Exception {
        assertThat(key("{\"$oid\":\"a1\"}")).isEqualTo("{\"$oid\":\"a1\"}");
        assertThat(key("[ 1.10, \"a \\\" b\\\\\", { } ]")).isEqualTo("[1.10,\"a \\\" b\\\\\",{}]");
    }

    @Test
    void aNumberAsKeyKeepsItsDigits() throws Exception {
        for (String number : List.of("1700000000.123456789", "1.10", "1e999", "123456789012345678901234567890")) {
            assertThat(key(number)).isEqualTo(number);
        }
    }

    @Test
    void aKeyThatIsNoTextIsRejected() throws Exception {
        assertThat(key("\"\\ud83d\\ude00?\"")).isEqualTo("😀?");
        assertThatThrownBy(() -> key("\"\\ud83d\"")).hasMessageContaining("surrogate");
        assertThatThrownBy(() -> key("null")).hasMessageContaining("has no field _id");
    }

    @Test
    void jsonBeyondTheLimitsOfTheParserIsABadLine() {
        for (String json : List.of("[".repeat(2000) + "]".repeat(2000), "9".repeat(2000))) {
            assertThatThrownBy(() -> key(json)).isInstanceOf(RecordFormat.BadFormat.class);
        }
    }
}
