package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.serde.RoundTripTest.Status;
import io.splashdam.streams.serde.RoundTripTest.Times;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@link FlatRecordReader} and {@link FlatRecordWriter} with Jackson's general code, which a given mapper uses. */
class FlatRecordsTest {
    /** Each character is a byte. Most values are tried with and without quotes. */
    private static final String[] VALUES =
            ("null true false True nul 0 -0 7 -7 07 +7 - 1.0 -0.0 1.50 1. .5 00.5 1.5.2 1e3 NaN"
                            + " 2147483647 2147483648 -2147483648 -2147483649 999999999999999999 9223372036854775808"
                            + " 999999999999999 9007199254740993 0.1000000000000000055511151 123456789012345.678901234567890"
                            + " S s XL 2026-03-01T12:00:05Z 2026-02-30T12:00:05Z 2026-03-01T24:00:00Z 2026-03-01 a,b} a\\\\ \\n \t \u007f"
                            + " \u00c3\u00a9 \u00c3 \u00c0\u0080 \u00ed\u00a0\u0080 \u00ef\u00bf\u00bd \u00f0\u009f\u0098\u0080 [] {} ")
                    .split(" ", -1);

    private static final String[] NAMES = {"x", "", "old", "ID", "unit_price", "unitPrice", "@type", "\u00c3\u00a9"};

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

    private final long seed = Long.getLong("seed", 1);
    private final int rounds = Integer.getInteger("rounds", 1_500);
    private final Random random = new Random(seed);
    private final RandomValues values = new RandomValues(random);
    private final ObjectMapper mapper = JsonSerde.newMapper();

    @ParameterizedTest
    @ValueSource(classes = {Primitives.class, Boxes.class, Others.class, Named.class, Times.class})
    void writtenBytesAreThoseOfJackson(Class<?> type) throws IOException {
        int flat = 0;
        for (int round = 0; round < rounds; round++) {
            Object value = values.of(type);
            var sink = new ByteSink(1);
            sink.writeByte('[');
            boolean isWritten = FlatRecordWriter.of(type).write(value, sink);
            assertThat(new String(sink.array(), 0, sink.size(), ISO_8859_1))
                    .as("-Dseed=%d", seed)
                    .isEqualTo("[" + (isWritten ? new String(mapper.writeValueAsBytes(value), ISO_8859_1) : ""));
            flat += isWritten ? 1 : 0;
        }
        assertThat(flat).isGreaterThan(rounds / 10);
    }

    @ParameterizedTest
    @ValueSource(classes = {Primitives.class, Boxes.class, Others.class, Named.class, Times.class})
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
    void jsonWithEverNewNamesIsStillRead() {
        record Sparse(int id) {}

        for (int i = 0; i < 300; i++) {
            assertThat(result(JsonSerde.of(Sparse.class), "{\"x" + i + "\":0,\"id\":" + i + "}"))
                    .isEqualTo(new Sparse(i));
        }
    }

    @Test
    void recordsWithFurtherRulesAreLeftToJackson() {
        record Nested(Boxes boxes) {}

        record Annotated(Status status) {}

        record Formatted(@JsonFormat(pattern = "yyyyMMdd") LocalDate day) {}

        for (Class<?> type : List.of(Nested.class, Annotated.class, Formatted.class, Size.class)) {
            assertThat(FlatRecordReader.of(type)).isNull();
            assertThat(FlatRecordWriter.of(type)).isNull();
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
        return json.substring(0, at) + values.oneOf("", " ", ",", "}", "\"", "0", "\0") + json.substring(end);
    }

    private static Object read(Class<?> type, String json) throws IOException {
        byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
        return FlatRecordReader.of(type).read(bytes, 0, bytes.length);
    }

    private static Object result(Serde<?> serde, String json) {
        try {
            return serde.deserializer().deserialize("t", json.getBytes(ISO_8859_1));
        } catch (RuntimeException e) {
            return e.getClass();
        }
    }
}
