package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RowTypesTest {
    record Row(
            int small,
            long large,
            double weight,
            BigDecimal price,
            boolean paid,
            String text,
            Instant at,
            LocalDateTime local,
            LocalDate day,
            UUID id,
            List<String> tags) {}

    private final RowTypes types = TopicWriters.NONE.valueTypes(Row.class);

    @Test
    void aPlainObjectHasTheResultOfAnyOther() {
        List<String> values = new ArrayList<>(List.of("""
                null true "true" 5 -0 5.0 "5" "" 1e3 1.0E7 10000000.0 9999999.5 0.001 0.0001 0.0 -0.0 12.50 0.30000000000000004
                "\\u00e9\\/" "\\ud83d" [1,2] {"a":1} "2026-03-01" "2026-02-30T00:00:00Z" "2026-03-01T12:00:05Z"
                "2026-03-01T12:00:05.25Z" "2026-03-01T12:00:05.250Z" "2026-03-01T12:00:05.000Z" "2026-03-01T12:00:05.250000Z"
                "1900-03-01T12:00:05.000000001Z" "2026-03-01T12:00:00" "2026-03-01T12:00:05.25" "2026-03-01T12:00:05.250"
                "2024-02-29" "2026-02-29" "0000-01-01" "2026-13-01" "2026-3-1" "+2026-03-01"
                "0f8fad5b-d9cb-469f-a165-70867728950e" "0F8FAD5B-D9CB-469F-A165-70867728950E"
                """.split("\\s+")));
        var random = new Random(126);
        for (int i = 0; i < 200; i++) {
            values.add(BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(18))
                    .toPlainString());
        }
        for (String name : List.of(
                "small", "large", "weight", "price", "paid", "text", "at", "local", "day", "id", "tags", "other")) {
            for (String value : values) {
                String object = "{\"first\":1," + (random.nextBoolean() ? " " : "") + "\"" + name + "\":" + value + "}";

                // An object that follows a line end is not plain. One that the sink has to reject stays as it is.
                assertThat(converted(object)).isEqualTo(converted("\n" + object).strip());
            }
        }
    }

    private String converted(String object) {
        try {
            RowTypes.Typed typed = types.convert(object.getBytes(UTF_8));
            return new String(typed.bytes(), UTF_8) + typed.types();
        } catch (BadRowException e) {
            return e.getMessage();
        }
    }
}
