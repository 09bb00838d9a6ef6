package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonValue;
import io.splashdam.broker.process.Soak;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.serde.RoundTripTest.Status;
import io.splashdam.streams.serde.RoundTripTest.Times;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** Compares {@link PlainRecordReader} and {@link PlainRecordWriter} with Jackson's general code, which a given mapper uses. */
@Tag("scaled")
class PlainRecordsTest {
    /** Each character is a byte. Most values are tried with and without quotes. */
    private static final String[] VALUES =
            ("null true false True nul 0 -0 7 -7 07 +7 - 1.0 -0.0 1.50 1. .5 00.5 1.5.2 1e3 NaN"
                            + " 2147483647 2147483648 -2147483648 -2147483649 999999999999999999 9223372036854775808"
                            + " 999999999999999 9007199254740993 0.1000000000000000055511151 123456789012345.678901234567890"
                            + " 9223372036854775807 -9223372036854775807 -9223372036854775808 9999999999999999999 18446744073709551617"
                            + " 32767 32768 -32769 16777215 16777217 7.038531e-26 1e-50 1e39"
                            + " 1.0E7 -1.5e-7 0e0 -0e0 1E+99 1e-99 1e100 1e-400 1e400 1e 1e+ 1.e3 1e1.5 1e07"
                            + " 123e4567-e89b-12d3-a456-426614174000 123E4567-E89B-12D3-A456-426614174000 1-2-3-4-5"
                            + " +23e4567-e89b-12d3-a456-426614174000 123e456-7e89b-12d3-a456-426614174000"
                            + " \\\" \\ \\x \\/\\b\\f\\r\\t \\u0053 \\u0031 \\u00e9\u00c3\u00a9 \\u00g9 \\u12 \\ud83d\\uDE00 \\ud83d \\ude00a"
                            + " S s XL 2026-03-01T12:00:05Z 2026-02-30T12:00:05Z 2026-03-01T24:00:00Z 2026-03-01 a,b} a\\\\ \\n \t \u007f"
                            + " \u00c3\u00a9 \u00c3 \u00c0\u0080 \u00ed\u00a0\u0080 \u00ef\u00bf\u00bd \u00f0\u009f\u0098\u0080 [] {} ")
                    .split(" ", -1);

    private static final String[] NAMES = {
        "x", "", "old", "ID", "unit_price", "unitPrice", "@type", "\u00c3\u00a9", "\\u0069d", "\\ud83d"
    };

    enum Size {
        S,
        XL {
            @Override
            public String toString() {
                return "S";
            }
        }
    }

    record Primitives(int id, long cents, double unitPrice, boolean isPaid) {}

    record Boxes(Integer id, Long cents, Double unitPrice, Boolean isPaid) {}

    record Others(String text, BigDecimal unitPrice, Size size, Instant time, LocalDate day) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonPropertyOrder({"name", "id"})
    record Named(
            @JsonProperty(required = true) Integer id,
            @JsonAlias("old") String name) {
        Named {
            if ("XL".equals(name)) {
                throw new IllegalArgumentException("refused by the constructor");
            }
        }

        public boolean isValid() {
            return true;
        }
    }

    record Nested(Boxes boxes, List<Others> others, List<List<Integer>> numbers, List<Instant> times, Inner inner) {}

    record Inner(Primitives primitives, String text) {}

    record CityDay(String city, LocalDate day) {}

    record Sale(CityDay key, long cents) {}

    record Maybe(
            UUID id, Optional<Long> cents, Optional<String> text, Optional<Double> unitPrice, Optional<Size> size) {}

    record Basket(
            List<Sale> sales,
            List<List<Integer>> numbers,
            List<Optional<Instant>> times,
            Optional<List<BigDecimal>> prices,
            Optional<CityDay> place) {}

    record Small(short id, float unitPrice) {}

    record Keyed(
            Set<Size> sizes,
            Set<Optional<String>> texts,
            Map<String, Integer> numbers,
            Map<String, List<CityDay>> places) {}

    private final long seed = Long.getLong("seed", 1);
    private final int rounds = Integer.getInteger("rounds", Soak.size(15_000, 400));
    private final Random random = new Random(seed);
    private final RandomValues values = new RandomValues(random);
    private final ObjectMapper mapper = JsonSerde.newMapper();

    @ParameterizedTest
    @ValueSource(
            classes = {
                Primitives.class,
                Boxes.class,
                Others.class,
                Named.class,
                Times.class,
                Inner.class,
                Sale.class,
                Maybe.class,
                Basket.class,
                Small.class
            })
    void writtenBytesAreThoseOfJackson(Class<?> type) throws IOException {
        int flat = 0;
        for (int round = 0; round < rounds; round++) {
            Object value = values.of(type);
            var sink = new ByteSink(1);
            sink.writeByte('[');
            boolean isWritten = PlainRecordWriter.of(type).write(value, number -> number, sink);
            assertThat(new String(sink.array(), 0, sink.size(), ISO_8859_1))
                    .as("-Dseed=%d", seed)
                    .isEqualTo("[" + (isWritten ? new String(mapper.writeValueAsBytes(value), ISO_8859_1) : ""));
            flat += isWritten ? 1 : 0;
        }
        assertThat(flat).isGreaterThan(rounds / 10);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Primitives.class,
                Boxes.class,
                Others.class,
                Named.class,
                Times.class,
                Nested.class,
                Maybe.class,
                Basket.class,
                Small.class,
                Keyed.class
            })
    void valuesAndKeysAreReadAndRefusedAsByJackson(Class<?> type) {
        JsonSerde<?> quick = JsonSerde.of(type);
        JsonSerde<?> general = JsonSerde.of(type, mapper);
        for (int round = 0; round < rounds; round++) {
            String json = randomObject(type);
            assertThat(result(quick, json)).as("%s, -Dseed=%d", json, seed).isEqualTo(result(general, json));
            assertThat(result(quick.forKeys(), json))
                    .as("key %s, -Dseed=%d", json, seed)
                    .isEqualTo(result(general.forKeys(), json));
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Sale.class, Maybe.class, Basket.class, Small.class, Keyed.class})
    void whatJacksonHasWrittenIsUsuallyReadWithoutIt(Class<?> type) {
        int plain = 0;
        for (int round = 0; round < rounds; round++) {
            Object value = values.of(type);
            byte[] json = (round % 2 == 0 ? mapper.writer() : mapper.writerWithDefaultPrettyPrinter())
                    .writeValueAsBytes(value);
            Object read = PlainRecordReader.of(type).read(json, 0, json.length);
            if (read != null) {
                assertThat(read)
                        .as("%s, -Dseed=%d", value, seed)
                        .isEqualTo(mapper.readValue(json, type))
                        .hasToString(mapper.readValue(json, type).toString());
                plain++;
            }
        }
        assertThat(plain).isGreaterThan(rounds / 5);
    }

    @Test
    void keysHaveTheBytesOfJackson() {
        Serde<Basket> quick = JsonSerde.of(Basket.class).forKeys();
        Serde<Basket> general = JsonSerde.of(Basket.class, mapper).forKeys();
        for (int round = 0; round < rounds; round++) {
            Basket key = (Basket) values.of(Basket.class);
            assertThat(quick.serializer().serialize("t", key))
                    .as("%s, -Dseed=%d", key, seed)
                    .isEqualTo(general.serializer().serialize("t", key));
        }
    }

    @Test
    void aListWithRulesOfItsOwnIsWrittenByJackson() {
        // The list is never serialized by Java.
        @SuppressWarnings("serial")
        class Joined extends ArrayList<String> {
            @JsonValue
            String text() {
                return "joined";
            }
        }

        record Tags(List<String> tags) {}

        Tags tags = new Tags(new Joined());
        assertThat(JsonSerde.of(Tags.class).serializer().serialize("t", tags))
                .isEqualTo(mapper.writeValueAsBytes(tags));
    }

    @Test
    void escapesExponentsAndOptionalsNeedNoParser() throws IOException {
        var id = new UUID(1, 2);
        String json = "{\n\t'id' : '" + id
                + "' ,'cents':9223372036854775807\r\n,'text':'a\\'\\u00e9\\n','unitPrice':1.0E7 }\n";
        assertThat(read(Maybe.class, json))
                .isEqualTo(new Maybe(
                        id, Optional.of(Long.MAX_VALUE), Optional.of("a\"é\n"), Optional.of(1e7), Optional.empty()));
    }

    @Test
    void rowsOfFilesAndUsualObjectsNeedNoParser() throws IOException {
        assertThat(read(Primitives.class, "{'x':'a','ID':'1','cents':'-2','unit_price':'0.5','isPaid':'true'}"))
                .isEqualTo(new Primitives(1, -2, 0.5, true));
        assertThat(read(Boxes.class, "{'isPaid': false, 'unitPrice': 3, 'id': null}"))
                .isEqualTo(new Boxes(null, null, 3.0, false));
        assertThat(read(Others.class, "{'text':'é','unitPrice':1.50,'size':'XL','time':'1970-01-01T00:00:00Z'}"))
                .isEqualTo(new Others("é", new BigDecimal("1.50"), Size.XL, Instant.EPOCH, null));
    }

    @Test
    void nestedRecordsAndListsNeedNoParser() throws IOException {
        String json =
                "{'x':{'y':[1,{},[]]},'boxes':{'id':1},'others':[],'numbers':[[1, 2],null],'times':['1970-01-01T00:00:00Z']}";
        assertThat(read(Nested.class, json))
                .isEqualTo(new Nested(
                        new Boxes(1, null, null, null),
                        List.of(),
                        Arrays.asList(List.of(1, 2), null),
                        List.of(Instant.EPOCH),
                        null));
    }

    @Test
    void nestedValuesWithOneChangeAreReadAndRefusedAsByJackson() throws IOException {
        JsonSerde<?> quick = JsonSerde.of(Nested.class);
        JsonSerde<?> general = JsonSerde.of(Nested.class, mapper);
        int plain = 0;
        for (int round = 0; round < rounds; round++) {
            int changed = random.nextInt(6);
            String json = "{"
                    + String.join(
                            ",",
                            field("x", changed == 0 ? randomStructure(3) : "{}"),
                            field("boxes", changed == 1 ? randomObject(Boxes.class) : "null"),
                            field(
                                    "numbers",
                                    changed == 2
                                            ? randomStructure(2)
                                            : "[[" + (changed == 3 ? randomValue() : "") + "]]"),
                            field("times", changed == 4 ? "[" + randomValue() + "]" : "[]"),
                            field("others", changed == 5 ? "[" + randomObject(Others.class) + ",null]" : "null"))
                    + "}";
            json = random.nextInt(8) == 0 ? damaged(json) : json;
            assertThat(result(quick, json)).as("%s, -Dseed=%d", json, seed).isEqualTo(result(general, json));
            plain += readAhead(Nested.class, json) == null ? 0 : 1;
        }
        assertThat(plain).isGreaterThan(rounds / 10);
    }

    @Test
    void onlyRecordsWithoutCodeOfTheirOwnAreReadAhead() {
        record Owner(List<Named> named) {}

        record Initialized(int id) {
            static final List<Integer> IDS = new ArrayList<>();
        }

        assertThat(readAhead(Boxes.class, "{\"id\":1}")).isEqualTo(new Boxes(1, null, null, null));
        assertThat(readAhead(Boxes.class, "{\"id\":\"one\"}")).isNull();
        assertThat(readAhead(Initialized.class, "{\"id\":1}")).isNull();
        assertThat(readAhead(Named.class, "{\"id\":1}")).isNull();
        assertThat(readAhead(Owner.class, "{\"named\":[{\"id\":1}]}")).isNull();
    }

    private static Object readAhead(Class<?> type, String json) {
        byte[] bytes = json.getBytes(ISO_8859_1);
        return Codecs.forTopic(JsonSerde.of(type), "t").deserializeAhead(bytes, 0, bytes.length);
    }

    private String randomStructure(int depth) {
        boolean isObject = random.nextBoolean();
        var elements = new StringJoiner(values.oneOf(",", ", "), isObject ? "{" : "[", isObject ? "}" : "]");
        for (int left = random.nextInt(3); left > 0; left--) {
            String element =
                    depth > 1 && random.nextBoolean() ? randomStructure(depth - 1) : values.oneOf("1", randomValue());
            elements.add(isObject ? field(values.oneOf(NAMES), element) : element);
        }
        return elements.toString();
    }

    @Test
    void jsonWithEverNewNamesIsStillRead() {
        record Sparse(int id) {}

        for (int i = 0; i < 300; i++) {
            assertThat(result(JsonSerde.of(Sparse.class), "{\"x" + i + "\":0,\"id\":" + i + "}"))
                    .isEqualTo(new Sparse(i));
        }
    }

    @Test
    void equalShortTextsAreOneStringAndSimilarOnesStayApart() throws IOException {
        record Code(String text) {}

        assertThat(((Code) read(Code.class, "{'text':'A17'}")).text())
                .isSameAs(((Code) read(Code.class, "{'text': 'A17','x':1}")).text());
        // These texts fill the table, and differ only in their last characters.
        for (int length = 0; length <= 26; length++) {
            for (int i = 0; i < 200; i++) {
                String text = "a".repeat(length) + i;
                assertThat(read(Code.class, "{'text':'" + text + "'}")).isEqualTo(new Code(text));
            }
        }
    }

    @Test
    void theBytesAroundAValueHaveNoEffect() {
        byte[] json = "7{'x':['a'],'id':'12','isPaid':null,'cents':123456789012}  }"
                .replace('\'', '"')
                .getBytes(UTF_8);
        int length = json.length - 4;
        for (int cut = 0; cut <= length + 3; cut++) {
            Object expected = cut >= length && cut < length + 3 ? new Boxes(12, 123456789012L, null, null) : null;
            assertThat(PlainRecordReader.of(Boxes.class).read(json, 1, cut)).isEqualTo(expected);
            assertThat(PlainRecordReader.of(Boxes.class).read(Arrays.copyOf(json, 1 + cut), 1, cut))
                    .isEqualTo(expected);
        }
    }

    @Test
    void recordsWithFurtherRulesAreLeftToJackson() {
        record Recursive(Recursive next) {}

        record Box<T>(T content) {}

        record Generic(Box<String> box) {}

        record Counted(Map<Size, Long> counts) {}

        record Hashed(Set<CityDay> places) {}

        record Annotated(Status status) {}

        record Formatted(@JsonFormat(pattern = "yyyyMMdd") LocalDate day) {}

        for (Class<?> type : List.of(
                Recursive.class,
                Generic.class,
                Counted.class,
                Hashed.class,
                Annotated.class,
                Formatted.class,
                Size.class)) {
            assertThat(PlainRecordReader.of(type)).isNull();
            assertThat(PlainRecordWriter.of(type)).isNull();
        }
    }

    /** Returns an object with few changes, so that each change decides the result. */
    private String randomObject(Class<?> type) {
        List<String> fields = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            String usual = component.getType().isPrimitive() ? "1" : "null";
            fields.add(field(component.getName(), component.getType() == boolean.class ? "true" : usual));
        }
        int at = random.nextInt(fields.size());
        fields.set(at, field(type.getRecordComponents()[at].getName(), randomValue()));
        switch (random.nextInt(12)) {
            case 0 -> fields.remove(random.nextInt(fields.size()));
            case 1 -> fields.add(fields.get(at));
            case 2, 3 -> fields.add(at, field(values.oneOf(NAMES), randomValue()));
            case 4 -> fields.set(at, field(values.oneOf(NAMES), randomValue()));
            case 5 -> Collections.shuffle(fields, random);
            default -> {}
        }
        String json = "{" + String.join(values.oneOf(",", ", "), fields) + "}";
        return random.nextInt(8) == 0 ? damaged(json) : json;
    }

    private String field(String name, String value) {
        return '"' + name + '"' + values.oneOf(":", ": ") + value;
    }

    private String randomValue() {
        String value = random.nextInt(8) > 0
                ? values.oneOf(VALUES)
                : BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(20))
                        .toPlainString();
        return random.nextBoolean() ? value : '"' + value + '"';
    }

    private String damaged(String json) {
        int at = random.nextInt(json.length() + 1);
        int end = Math.min(json.length(), values.oneOf(at, at + 1, json.length()));
        return json.substring(0, at)
                + values.oneOf("", " ", "\n", ",", "}", "\"", "\\", "0", "\0")
                + json.substring(end);
    }

    private static Object read(Class<?> type, String json) throws IOException {
        byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
        return PlainRecordReader.of(type).read(bytes, 0, bytes.length);
    }

    private static Object result(Serde<?> serde, String json) {
        try {
            return serde.deserializer().deserialize("t", json.getBytes(ISO_8859_1));
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }
}
