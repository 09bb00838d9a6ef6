package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.splashdam.broker.console.WindowedKeys;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterTest {
    private static final String ORDER = """
            { "id": 9007199254740993, "total": 640.50, "city": "R\\u012bga", "paid": true, "note": null, "zip": "01050",
              "a b": {"c\\/d": "\\ud83d\\ude00"}, "tags": ["new", "gift"], "none": [], "empty": {},
              "lines": [{"article": "oak table", "count": 1}, {"article": "chair", "count": 4}],
              "inner": "{\\"name\\": \\"J\\\\u00fcrgen\\"}" }""";

    private static RecordView record(byte[] key, byte[] value) {
        var builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(100));
        builder.append(
                0,
                key,
                value,
                List.of(new RecordHeader("void", null), new RecordHeader("trace.id", "aaab".getBytes(UTF_8))));
        var cursor = new RecordCursor().open(new BatchView().wrap(builder.build(), 0));
        cursor.next();
        return cursor.record();
    }

    private static RecordView record(String value) {
        return record("o-7".getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static Filter filter(String text) {
        return new Filter(text, Format.AUTO, Format.AUTO);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            value.id = 9007199254740993            | value.id = 9007199254740992
            value.total=6.405e2                    | value.total = "640.5"
            value.total > 70                       | value.city > 70
            value.city = Rīga                      | value.city = rīga
            value.city contains RĪ                 | value.city contains Ri
            value.city >= Oslo                     | value.tags < a
            value.zip = 1050                       | value.zip = '1050'
            value.paid = true                      | value.paid != true
            value.note = null and value.no = null  | value.empty = null
            value.missing != 1                     | value.none.x < 1
            value."a b".c/d = 😀                   | value.c/d = 😀
            value.tags = gift                      | value.tags[0] = gift
            value.lines.count >= 4                 | value.lines[2].count >= 0
            value.lines[0].article = "oak table"   | value.lines.article = oak
            key = o-7                              | key = o
            header.trace.id = aaab                 | header.trace = aaab
            header.void = null and header.x = null | header.trace.id = null
            partition = 3 and offset <= 0          | partition < 3
            Oak Table                              | oak chair
            jürgen and aab and O-7 and trace       | jurgen
            chair or sofa and bed                  | (chair or sofa) and bed
            NOT (sofa) and not key = 1             | not chair
            """)
    void theFirstFilterMatchesAndTheSecondDoesNot(String matching, String other) {
        assertThat(filter(matching).matches(3, record(ORDER))).isTrue();
        assertThat(filter(other).matches(3, record(ORDER))).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            city = Riga           | 1, expected key, value, value.FIELD
            value.city = New York | 18, expected 'and', 'or' or the end
            value.city like R     | 12, expected =, !=
            key =                 | 6, expected a number
            key <> 1              | 6, expected a number
            key = "a              | 7, expected a closing quote
            (key = a              | 9, expected 'and', 'or' or a closing
            key = a and           | 12, expected a condition
            offset > 1,000        | 10, expected a whole number
            """)
    void aMistakeIsReportedWithItsPosition(String text, String message) {
        assertThatThrownBy(() -> filter(text)).hasMessageStartingWith("At position " + message);
    }

    @Test
    void nestingAndLengthAreLimited() {
        assertThatThrownBy(() -> filter("(".repeat(500))).hasMessageContaining("nesting");
        assertThatThrownBy(() -> filter("a".repeat(1001))).hasMessageContaining("longer");
        assertThat(filter("value.a = 1").matches(0, record("[".repeat(100_000))))
                .isFalse();
    }

    @Test
    void binaryPartsAreComparedAsTheyAreDisplayed() {
        RecordView numbers = record(Format.LONG.parse("-42"), Format.DOUBLE.parse("2.5"));
        assertThat(new Filter("key = -42 and value > 2.4", Format.AUTO, Format.DOUBLE).matches(0, numbers))
                .isTrue();
        assertThat(filter("key = cafe01 and value = null").matches(0, record(Format.HEX.parse("cafe01"), null)))
                .isTrue();
        assertThat(filter("value contains 61").matches(0, record("a"))).isFalse();
    }

    @Test
    void everyTruncatedValueIsReportedAsNotJson() {
        Filter filter = filter("value.id > 0");
        for (int length = 0; length < ORDER.length(); length++) {
            assertThat(filter.matches(0, record(ORDER.substring(0, length)))).isFalse();
            assertThat(filter.wasNotJson()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "01", "{\"a\":1,}", "{\"a\":1} 2", "\"\\x\"", "\"a", "[\"\t\"]", "tru"})
    void invalidJsonIsText(String text) {
        assertThat(Format.JSON.parse(text)).isNull();
    }

    @Test
    void aFieldIsComparedWithoutTheBytesAroundIt() {
        RecordView record = record(" {\"\\u0061\" : [ 1 , true , \"é\" , {\"b\":2} , [3]] ,\"c\":-0.5e1} ");

        assertThat(new Columns(List.of("a", "a[1]", "a[3].b", "c")).of(record))
                .containsExactly("1, true, é, {\"b\":2}, 3", "true", "2", "-0.5e1");
    }

    @Test
    void numbersCompareLikeBigDecimal() {
        List<String> numbers = Stream.of(
                        "0", "0.00", "1", "1.0", "010", "0.1", "0.0101", "10.1", "99999999999999999999")
                .flatMap(digits -> Stream.of(digits, digits + "e1", digits + "E-2", "-" + digits, "-" + digits + "e+3"))
                .toList();
        for (String a : numbers) {
            for (String b : numbers) {
                char operator = "<=>".charAt(1 + Integer.signum(new BigDecimal(a).compareTo(new BigDecimal(b))));
                assertThat(filter("value " + operator + b).matches(0, record(a)))
                        .as(a + operator + b)
                        .isTrue();
            }
        }
    }

    @Test
    void textsAndOffsetsAreTestedWithoutAllocating() {
        Filter filter = filter("key = o-8 or header.void = 1 or sofa or offset = 5");
        RecordView record = record(ORDER);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        filter.matches(0, record);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 2_000; i++) {
            filter.matches(0, record);
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(16_000);
    }

    /** The suffixes are those of a time window, of a time window in a changelog, and of a session. */
    @ParameterizedTest
    @CsvSource({"0000019cadfd8500", "0000019cadfd850000000003", "0000019cadfd86000000019cadfd8500"})
    void aKeyIsFoundWithAnyWindow(String window) {
        RecordView ann = record(Format.HEX.parse("616e6e" + window), null);
        for (String condition : List.of("key = \"ann\"", "key = ann", "key <= ann", "key = 616e6e" + window)) {
            assertThat(filter(condition).matches(0, ann)).as(condition).isTrue();
        }
        byte[] key = Format.HEX.parse("616e6e" + window);
        String displayed = WindowedKeys.describe(key, 0, key.length);
        for (String condition : List.of(displayed, "key = " + displayed, "key contains ann@2026-03")) {
            assertThat(filter(condition).matches(0, ann)).as(condition).isTrue();
        }
        assertThat(filter("key = ann@2026-01-01T00:00:00Z").matches(0, ann)).isFalse();
        for (String condition : List.of("key = an", "key = anna", "key != ann", "key > ann")) {
            assertThat(filter(condition).matches(0, ann)).as(condition).isFalse();
        }
        assertThat(filter("key = 7").matches(0, record(Format.HEX.parse("0000000000000007" + window), null)))
                .isTrue();
        String json = HexFormat.of().formatHex("{\"id\":7}".getBytes(UTF_8));
        assertThat(filter("key.id = 7").matches(0, record(Format.HEX.parse(json + window), null)))
                .isTrue();
    }

    @Test
    void aKeyWithASchemaIsFoundWithItsWindow() {
        RecordView decoded = record("{\"key\":\"ann\",\"start\":5}".getBytes(UTF_8), null);

        assertThat(filter("key = \"ann\"").matches(0, decoded)).isTrue();
        assertThat(filter("key = \"bob\"").matches(0, decoded)).isFalse();
    }

    @Test
    void columnsKeepTheDigitsOfNumbers() {
        assertThat(new Columns(List.of("id", "total", "city", "lines.count", "missing")).of(record(ORDER)))
                .containsExactly("9007199254740993", "640.50", "Rīga", "1, 4", "");
    }

    @ParameterizedTest
    @CsvSource({
        "INT, 20000000, =20000000",
        "INT, 20000000, >19999999",
        "INT, 1633837924, =1633837924",
        "LONG, 1234567890123456789, =1234567890123456789",
        "HEX, 00ab12cd, =00ab12cd"
    })
    void aWrongGuessOfTheFormatHidesNoMatch(Format format, String key, String condition) {
        assertThat(filter("key" + condition).matches(0, record(format.parse(key), null)))
                .isTrue();
        assertThat(filter("key" + condition).matches(0, record(format.parse("10000001"), null)))
                .isFalse();
    }

    @Test
    @Tag("soak")
    void theWorkOnANestedValueIsLimited() {
        RecordView nested = record("[".repeat(199) + "1,".repeat(5_000_000) + "1" + "]".repeat(199));
        assertThatThrownBy(() -> filter("value[0]=2 or ".repeat(70) + "x").matches(0, nested))
                .hasMessageContaining("use fewer");
    }
}
