package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.serde.RoundTripTest.Nested;
import io.splashdam.streams.serde.RoundTripTest.Primitives;
import io.splashdam.streams.serde.RoundTripTest.Scalars;
import io.splashdam.streams.serde.RoundTripTest.Status;
import io.splashdam.streams.serde.RoundTripTest.Times;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Changes the JSON of random records, and compares {@link JsonSerde#of(Class)} with Jackson, which a given mapper uses. */
class ChangedJsonTest {
    private static final String[] NAMES = {"x", "id", "ID", "old", "city", "name", "valid", "text"};
    private static final String[] VALUES =
            ("null true 0 -0 1.5 1e400 7.038531e-26 99999999999999999999 '' '1' 'NaN' '1d' '0x1p3'"
                            + " 'OPEN' '\u00c3' '\u00ed\u00a0\u0080' '\\u12' [] [null] {} {'id':1,'id':2} [{'name':'a','id':1}] 1e9999999999")
                    .replace('\'', '"')
                    .split(" ", -1);

    record Order(long id, String customer, String city, double amount, Status status, Instant time) {}

    @JsonPropertyOrder({"name", "id"})
    record Item(
            int id,
            @JsonAlias("old") String name,
            @JsonProperty(required = true) String city) {
        Item {
            if ("0x1p3".equals(name) || "1.5".equals(name)) {
                throw new IllegalArgumentException("refused by the constructor");
            }
        }

        public boolean isValid() {
            return true;
        }
    }

    record Cart(List<Item> items, Order order) {}

    record Clash(String id, @JsonAlias("id") String name) {}

    record Changing(
            @JsonIgnoreProperties("city") Order ignoring,

            @JsonFormat(with = JsonFormat.Feature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
            Order anyCase,

            Order plain) {}

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);
    private final RandomValues values = new RandomValues(random);
    private final ObjectMapper mapper = JsonSerde.newMapper();

    @Test
    void validAndDamagedJsonHasTheSameResultsAndMessages() throws IOException {
        for (Class<?> type : List.of(
                Order.class,
                Item.class,
                Cart.class,
                Clash.class,
                Changing.class,
                Primitives.class,
                Scalars.class,
                Times.class,
                Nested.class,
                PlainRecordsTest.Sale.class,
                PlainRecordsTest.Boxes.class,
                PlainRecordsTest.Maybe.class,
                PlainRecordsTest.Small.class,
                PlainRecordsTest.Keyed.class,
                PlainRecordsTest.Basket.class)) {
            compare(type);
        }
    }

    private <T> void compare(Class<T> type) throws IOException {
        JsonSerde<T> quick = JsonSerde.of(type);
        JsonSerde<T> general = JsonSerde.of(type, mapper);
        for (int round = Integer.getInteger("rounds", 200); round > 0; round--) {
            T value = type.cast(values.of(type));
            byte[] written = quick.serializer().serialize("t", value);
            assertThat(written).as("-Dseed=%d", seed).isEqualTo(mapper.writeValueAsBytes(value));
            // Each character of these texts is a byte.
            String json = new String(written, ISO_8859_1);
            String changed = result(general, json) instanceof Record ? changed(mapper.readTree(written)) : json;
            for (String text : List.of(json, changed, damaged(json), damaged(changed))) {
                assertThat(result(quick, text)).as("%s, -Dseed=%d", text, seed).isEqualTo(result(general, text));
            }
        }
    }

    @Test
    void validRecordsAreReadOnceAndWithoutTheGeneralCode() {
        record Traced(long id, String city) {
            static final List<String> callers = new ArrayList<>();

            Traced {
                callers.add(List.of(new Throwable().getStackTrace()).toString());
            }
        }

        for (String json : List.of("{'id':1,'city':'a'}", "{ 'city' : 'a', 'x':[{}], 'id':1 }", "{'id':1}")) {
            Traced.callers.clear();
            assertThat(result(JsonSerde.of(Traced.class), json.replace('\'', '"')))
                    .isInstanceOf(Traced.class);
            assertThat(Traced.callers).singleElement().asString().doesNotContain("BeanDeserializer");
        }
    }

    /** Returns the JSON with other spaces, and with fields that are reordered, removed, repeated, added or replaced. */
    private String changed(JsonNode node) {
        List<String> parts = new ArrayList<>();
        if (random.nextInt(20) == 0) {
            return values.oneOf(VALUES);
        } else if (node.isArray()) {
            node.forEach(element -> parts.add(changed(element)));
            return parts.toString();
        } else if (!node.isObject()) {
            return new String(node.toString().getBytes(UTF_8), ISO_8859_1);
        }
        node.properties().forEach(field -> {
            String name = random.nextInt(20) == 0 ? values.oneOf(NAMES) : field.getKey();
            parts.add('"' + name + '"' + values.oneOf(":", " : ") + changed(field.getValue()));
        });
        if (parts.isEmpty()) {
            return "{ }";
        }
        int at = random.nextInt(parts.size());
        switch (random.nextInt(8)) {
            case 0 -> parts.remove(at);
            case 1 -> parts.add(parts.get(at));
            case 2, 3 -> parts.add(at + random.nextInt(2), '"' + values.oneOf(NAMES) + "\":" + values.oneOf(VALUES));
            default -> {}
        }
        if (random.nextBoolean()) {
            Collections.shuffle(parts, random);
        }
        return "{" + String.join(values.oneOf(",", " ,\n\t"), parts) + values.oneOf("}", " } ");
    }

    private String damaged(String json) {
        int at = random.nextInt(json.length() + 1);
        int end = Math.min(json.length(), values.oneOf(at, at + 1, at + 1, json.length()));
        String other = values.oneOf("", "" + (char) random.nextInt(256), "" + "{}[],:\"\\0".charAt(random.nextInt(9)));
        return json.substring(0, at) + other + json.substring(end);
    }

    private static Object result(JsonSerde<?> serde, String json) {
        try {
            return Codecs.forStore(serde, "").deserialize(("[" + json + "]").getBytes(ISO_8859_1), 1, json.length());
        } catch (RuntimeException e) {
            return e.toString();
        }
    }
}
