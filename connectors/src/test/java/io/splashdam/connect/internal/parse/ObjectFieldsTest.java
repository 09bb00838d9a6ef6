package io.splashdam.connect.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ObjectFieldsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CHARACTERS = "an1 \"\\{}[],:\né€";

    @Test
    void findsTheFieldsThatJacksonFinds() throws IOException {
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            Map<String, Object> object = object(random, 3);
            byte[] json =
                    (seed % 2 == 0 ? JSON.writer() : JSON.writerWithDefaultPrettyPrinter()).writeValueAsBytes(object);
            JsonNode expected = JSON.readTree(json);
            List<String> names = new ArrayList<>();
            var fields = new ObjectFields();
            assertThat(fields.open(json)).isTrue();
            while (fields.next()) {
                JsonNode value = expected.get(fields.name());
                names.add(fields.name());
                assertThat((Object)
                                (value.isString() ? JSON.valueToTree(fields.value()) : JSON.readTree(fields.value())))
                        .as("seed " + seed)
                        .isEqualTo(value);
                assertThat(fields.isEmpty()).isEqualTo(value.isNull() || "".equals(value.stringValue(null)));
            }
            assertThat(names).as("seed " + seed).containsExactlyElementsOf(object.keySet());
        }
    }

    @Test
    void staysWithinAnyBytes() {
        for (int seed = 0; seed < 20_000; seed++) {
            var random = new Random(seed);
            byte[] bytes = ("{\"" + text(random) + text(random) + text(random)).getBytes(UTF_8);
            var fields = new ObjectFields();
            assertThat(fields.open(bytes)).isTrue();
            while (fields.next()) {
                assertThat(
                                fields.isEmpty()
                                        ? 0
                                        : fields.value().length()
                                                + fields.name().length())
                        .as("seed " + seed)
                        .isLessThan(bytes.length);
            }
        }
    }

    private static Map<String, Object> object(Random random, int depth) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            object.put(text(random), value(random, depth));
        }
        return object;
    }

    private static @Nullable Object value(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 6)) {
            case 0 -> null;
            case 1 -> random.nextInt();
            case 2 -> random.nextBoolean();
            case 3 -> text(random);
            case 4 -> Arrays.asList(value(random, depth - 1), value(random, depth - 1));
            default -> object(random, depth - 1);
        };
    }

    private static String text(Random random) {
        return random.ints(random.nextInt(6), 0, CHARACTERS.length())
                .mapToObj(index -> String.valueOf(CHARACTERS.charAt(index)))
                .collect(Collectors.joining());
    }
}
