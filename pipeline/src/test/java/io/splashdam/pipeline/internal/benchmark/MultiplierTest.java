package io.splashdam.pipeline.internal.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.pipeline.connector.SourceRecord;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MultiplierTest {
    private static final long NOW_MS = Instant.parse("2027-01-04T15:30:45.678Z").toEpochMilli();

    @ParameterizedTest
    @CsvSource({
        "2026-03-02T09:15:00Z, 2027-01-04T15:30:45Z",
        "2026-03-02T09:15:00.000001+02:00, 2027-01-04T17:30:45.678000+02:00",
        "2026-03-02 09:15:00-05, 2027-01-04 10:30:45-05",
        "2026-03-02T09:15, 2027-01-04T03:30",
        "1772442900, 1799076645",
        "1772442900000, 1799076645678"
    })
    void theEventTimeBecomesThePresentTimeInItsNotation(String given, String expected) {
        var multiplier = new Multiplier(sample("{'at':'" + given + "'}"), "at", List.of(), new UniqueValues(List.of()));

        assertThat(value(multiplier, 0)).isEqualTo("{'at':'" + expected + "'}");
    }

    @Test
    void otherTimesKeepTheirDistanceAndAllElseStays() {
        String rest = ", 'zoë': 'a\\'ø', 'day': '2026-03-02', 'bad': '2026-13-45T09:15:00Z', 'n': 1.10}";
        Multiplier multiplier =
                of(sample("{'from': '2026-03-02T09:15:00Z', 'trip': {'to': '2026-03-02T09:25:00Z'}" + rest));

        assertThat(multiplier.timeField()).isEqualTo("from");
        assertThat(value(multiplier, 5))
                .isEqualTo("{'from': '2027-01-04T15:30:45Z', 'trip': {'to': '2027-01-04T15:40:45Z'}" + rest);
    }

    @Test
    void eachPassHasNewValuesAndKeepsTheDuplicatesOfTheSample() {
        Multiplier multiplier = of(sample("{'id':7}", "{'id':3}", "{'id':7}", "{'id':null}"), "id");

        assertThat(LongStream.range(0, 11)
                        .mapToObj(index -> value(multiplier, index).replaceAll("\\{'id':|}", "")))
                .containsExactly("7", "3", "7", "null", "9", "8", "9", "null", "11", "10", "11");
    }

    @Test
    void textsAndUuidsStayWhatTheyAre() {
        Multiplier multiplier =
                of(sample("{'é':'ø\\'', 'a':{'id':'00000000-0000-4000-8000-000000000001'}}"), "é", "a.id");

        assertThat(value(multiplier, 2)).isEqualTo("{'é':'ø\\'-2', 'a':{'id':'00000002-0000-4000-8000-000000000001'}}");
    }

    @Test
    void aKeyFollowsItsUniqueField() {
        byte[] value = "{\"shop\":\"s1\",\"id\":\"o1\"}".getBytes(UTF_8);
        var sample = new Sample(
                "orders",
                List.of(new Sample.Row(SourceRecord.of("o1".getBytes(UTF_8), value), JsonField.allOf(value))));

        assertThat(of(sample, "shop", "id").record(3, NOW_MS).key())
                .asString(UTF_8)
                .isEqualTo("o1-3");
        assertThat(of(sample, "shop").record(3, NOW_MS).key()).asString(UTF_8).isEqualTo("o1");
    }

    @Test
    void otherValuesAreRepeatedAndHaveNoFields() {
        assertThat(value(of(sample("to be or not")), 1)).isEqualTo("to be or not");
        assertThatThrownBy(() -> of(sample("{'id':1}"), "Id"))
                .hasMessage("the sample of orders has no field Id; it has [id]");
    }

    private static Sample sample(String... values) {
        return new Sample(
                "orders",
                Stream.of(values)
                        .map(text -> text.replace('\'', '"').getBytes(UTF_8))
                        .map(bytes -> new Sample.Row(SourceRecord.of(null, bytes), JsonField.allOf(bytes)))
                        .toList());
    }

    private static Multiplier of(Sample sample, String... unique) {
        var values = new UniqueValues(Stream.of(unique)
                .flatMap(field -> sample.valuesOf(field).stream())
                .toList());
        return new Multiplier(sample, null, List.of(unique), values);
    }

    private static String value(Multiplier multiplier, long index) {
        return new String(multiplier.record(index, NOW_MS).value(), UTF_8).replace('"', '\'');
    }
}
