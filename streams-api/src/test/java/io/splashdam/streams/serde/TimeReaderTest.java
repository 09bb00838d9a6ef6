package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.TimeReader;
import io.splashdam.streams.kstream.internals.FunctionCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A scan reads only the field with the time if the class files prove that the function of the program returns that field. */
class TimeReaderTest {
    record Order(String id, Instant placed, Instant paid) {}

    record Shifted(Instant placed) {
        @Override
        public Instant placed() {
            return placed.plusSeconds(60);
        }
    }

    record Rounded(Instant placed) {
        Rounded {
            placed = Instant.ofEpochSecond(placed.getEpochSecond());
        }
    }

    record Derived(Instant placed) {
        Instant due() {
            return placed.plusSeconds(60);
        }
    }

    private static <V> @Nullable TimeReader readerOf(Class<V> type, Function<V, Instant> unused) {
        Codec<V> codec = new JsonCodec<>(type, JsonSerde.DEFAULT_MAPPER, true, false);
        return FunctionCall.ofCaller()
                .accessor()
                .map(time -> codec.timeReader(time.owner(), time.name()))
                .orElse(null);
    }

    private static long read(@Nullable TimeReader reader, String json) {
        byte[] bytes = json.getBytes(UTF_8);
        return Objects.requireNonNull(reader).timeMs(bytes, 0, bytes.length);
    }

    @Test
    void aReferenceAndALambdaNameTheirComponent() {
        String json = "{\"id\":\"a\",\"placed\":\"1970-01-01T00:00:01Z\",\"paid\":\"1970-01-01T00:00:02Z\"}";

        assertThat(read(readerOf(Order.class, Order::placed), json)).isEqualTo(1_000);
        assertThat(read(readerOf(Order.class, order -> order.paid()), json)).isEqualTo(2_000);
    }

    @Test
    void anyOtherFunctionNeedsTheWholeValue() {
        Function<Order, Instant> variable = Order::placed;
        boolean isPaid = new Random(1).nextBoolean();

        assertThat(readerOf(Order.class, variable)).isNull();
        assertThat(readerOf(Order.class, isPaid ? Order::paid : Order::placed)).isNull();
        assertThat(readerOf(Order.class, order -> order.paid() == null ? order.placed() : order.paid()))
                .isNull();
        assertThat(readerOf(Order.class, order -> order.placed().plusSeconds(1)))
                .isNull();
        assertThat(readerOf(Shifted.class, Shifted::placed)).isNull();
        assertThat(readerOf(Rounded.class, Rounded::placed)).isNull();
        assertThat(readerOf(Derived.class, Derived::due)).isNull();
    }

    @Test
    void aKnownTimeIsThatOfTheWholeValue() {
        long seed = Long.getLong("splashdam.seed", 1);
        var random = new Random(seed);
        TimeReader reader = readerOf(Order.class, Order::placed);
        List<String> names = List.of("placed", "placed", "Placed", "PLACED");
        List<String> times = List.of(
                "\"2026-03-01T12:00:05Z\"",
                "\"2026-03-01T12:00:05.250+01:00\"",
                "\"2026-02-30T12:00:05Z\"",
                "\"1969-03-01T12:00:05Z\"",
                "null",
                "\"\"",
                "1772366405000");
        List<String> others = List.of(
                "\"id\":\"a\"",
                "\"paid\":\"2027-01-01T00:00:00Z\"",
                "\"more\": {\"placed\":\"2020-01-01T00:00:00Z\"}",
                "\"note\":\"\\\"placed\\\":\"",
                "\"n\":[1, 2.5]");
        int known = 0;
        for (int round = 0; round < 3_000; round++) {
            List<String> fields = new ArrayList<>(
                    others.stream().filter(_ -> random.nextBoolean()).toList());
            fields.add('"' + names.get(random.nextInt(names.size())) + "\":" + times.get(random.nextInt(times.size())));
            Collections.shuffle(fields, random);
            String json = "{" + String.join(random.nextBoolean() ? "," : ", ", fields) + "}";

            long timeMs = read(reader, json);

            if (timeMs >= 0) {
                Order whole = JsonSerde.of(Order.class).deserializer().deserialize("orders", json.getBytes(UTF_8));
                assertThat(timeMs)
                        .as("%s; repeat with -Dsplashdam.seed=%s", json, seed)
                        .isEqualTo(whole.placed().toEpochMilli());
                known++;
            }
        }
        assertThat(known).isGreaterThan(300);
    }
}
