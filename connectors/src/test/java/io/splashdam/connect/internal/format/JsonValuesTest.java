package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonValuesTest {
    private static List<String> parse(String key, String text) throws BadFormat {
        return new JsonValues(key, AddedFields.NONE)
                .parse(text.getBytes(UTF_8), 10).stream()
                        .map(each -> (each.key() == null ? "" : new String(each.key(), UTF_8) + " ")
                                + new String(each.value(), UTF_8))
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"A\nB\n", "A\r\n\r\nB", "AB", "[A,B]", " [\n  A ,\n  B\n]\n", "\uFEFF[A]\n[B]"})
    void arraysAndLinesGiveTheSameRecords(String form) throws BadFormat {
        String text = form.replace("A", "{ \"id\" : \"é 1\",\n \"n\": [1.10, {\"id\": 7}] }")
                .replace("B", "{\"id\": {\"a\": 1}}");

        assertThat(parse("id", text))
                .containsExactly("é 1 {\"id\":\"é 1\",\"n\":[1.10,{\"id\":7}]}", "{\"a\":1} {\"id\":{\"a\":1}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.b   | {"b":0,"a":{"x":{"b":0},"b":1.10},"ab":{"b":0}} | 1.10
            a.b.c | {"a":{"b":{"c":{"d": "é"}}},"z":[]}             | {"d":"é"}
            a.b   | {"a":{"b":0},"a.b":1}                           | 1
            a.b   | {"a.b":1,"a":{"b":0}}                           | 1
            a.b.c | {"a":{"b.c":1}}                                 | 1
            a.b.c | {"a.b":{"x":0},"a":{"b":{"c":1}}}               | 1
            """)
    void aKeyIsAPathInFilesAndInRequests(String path, String json, String key) throws BadFormat {
        assertThat(parse(path, json).get(0)).startsWith(key + " {");
        assertThat(new JsonLines(path).parse(json.getBytes(UTF_8), List.of()).key())
                .isEqualTo(key.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":null}", "{\"a\":{\"b\":null}}", "{\"a\":[{\"b\":1}]}", "{\"a\":1,\"b\":1}"})
    void aPathThatLeadsToNoValueIsRefused(String json) {
        assertThatThrownBy(() -> parse("a.b", json)).hasMessageStartingWith("record 1 has no field a.b");
    }

    @Test
    void withoutAKeyAnyValueIsARecord() throws BadFormat {
        assertThat(parse(null, "[1, \"a b\",true,[2, []],null,-1e3]"))
                .containsExactly("1", "\"a b\"", "true", "[2,[]]", "null", "-1e3");
        assertThat(parse(null, "1\n2 \"a\"\nfalse\n3")).containsExactly("1", "2", "\"a\"", "false", "3");
        assertThat(parse(null, "[]")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { }                                  | {"t":"x"}
            { "é": 1e400, "o": {"t": "\\u0041"} } | {"t":"x","é":1e400,"o":{"t":"\\u0041"}}
            { "é": [1], "t" : 1.10 }             | {"t":"x","é":[1],"body_t":1.10}
            {"\\u0074":1,"body_t":2}              | {"t":"x","body_body_\\u0074":1,"body_t":2}
            [[1]]                                | {"t":"x","data":[1]}
            """)
    void addedFieldsKeepAllOfAValue(String json, String expected) throws BadFormat {
        var format = new JsonValues("t", new AddedFields(Map.of("t", "x")));

        RecordFormat.Parsed parsed = format.parse(json.getBytes(UTF_8), 10).get(0);

        assertThat(parsed.key()).asString(UTF_8).isEqualTo("x");
        assertThat(parsed.value()).asString(UTF_8).isEqualTo(expected);
    }

    @Test
    void parsingEndsAtTheLimit() throws BadFormat {
        assertThat(parse(null, "{}".repeat(11) + "broken")).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ' '                    | expected JSON, but found nothing
            id=1                   | not JSON, line 1 column
            [{"id":1},{"id":2}     | not JSON, line 1 column 19: Unexpected end-of-input
            {"id":1},{"id":2}      | not JSON, line 1 column
            {"id":1}]              | not JSON, line 1 column
            {"id":1,"a":"b         | not JSON, line 1 column
            [{"id":1},{"id":null}] | record 2 has no field id, which is configured as the key
            [[{"id":1}]]           | record 1 has no field id
            """)
    void anErrorNamesItsPlace(String text, String reason) {
        assertThatThrownBy(() -> parse("id", text))
                .isInstanceOf(BadFormat.class)
                .hasMessageStartingWith(reason);
    }

    @Test
    void aRecordMayHaveAThousandLevels() throws BadFormat {
        byte[] deep = ("{\"a\":".repeat(1000) + "1" + "}".repeat(1000)).getBytes(ISO_8859_1);

        assertThat(new JsonValues(null, AddedFields.NONE).parse(deep, 10)).hasSize(1);
    }

    @Test
    void deepNestingAndOtherCharsetsAreRefused() {
        assertThatThrownBy(() -> parse(null, "[".repeat(100_000))).hasMessageStartingWith("record 1 exceeds a limit");
        assertThatThrownBy(() -> new JsonValues(null, AddedFields.NONE).parse("\"é\"".getBytes(ISO_8859_1), 10))
                .hasMessageContaining("is not UTF-8");
    }
}
