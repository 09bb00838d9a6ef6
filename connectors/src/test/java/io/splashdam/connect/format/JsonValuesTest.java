package io.splashdam.connect.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonValuesTest {
    private static List<String> parse(String key, String text) throws BadFormat {
        return new JsonValues(key)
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

    @Test
    void withoutAKeyAnyValueIsARecord() throws BadFormat {
        assertThat(parse(null, "[1, \"a b\",true,[2, []],null,-1e3]"))
                .containsExactly("1", "\"a b\"", "true", "[2,[]]", "null", "-1e3");
        assertThat(parse(null, "1\n2 \"a\"\nfalse\n3")).containsExactly("1", "2", "\"a\"", "false", "3");
        assertThat(parse(null, "[]")).isEmpty();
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
    void deepNestingAndOtherCharsetsAreRefused() {
        assertThatThrownBy(() -> parse(null, "[".repeat(100_000))).hasMessageStartingWith("record 1 exceeds a limit");
        assertThatThrownBy(() -> new JsonValues(null).parse("\"é\"".getBytes(ISO_8859_1), 10))
                .hasMessageContaining("is not UTF-8");
    }
}
