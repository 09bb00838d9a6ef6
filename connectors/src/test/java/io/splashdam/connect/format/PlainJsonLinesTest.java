package io.splashdam.connect.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class PlainJsonLinesTest {
    private static final List<String> NAMES = List.of("a", "a.b", "b", "A", "");
    private static final List<String> VALUES = List.of("""
            17 -0 17.0 "x" "" "ø" "\\u0041" null true NaN [1] {} {"b":1} {"b":"x","b":2} {"b":null} {"b":{"c":3}} {"b.c":4} "{}"
            """.split("\\s+"));

    @Test
    void aPlainObjectHasTheKeyThatJacksonFinds() throws Exception {
        for (String key : Arrays.asList(null, "a", "a.b", "a.b.c")) {
            var format = new JsonLines(key);
            for (String name : NAMES) {
                for (String value : VALUES) {
                    for (String other : List.of("", ",\"a\":5", ", \"a.b\": 6", ",\"a\":{\"b\":7}")) {
                        byte[] line = ("{\"" + name + "\":" + value + other + "}").getBytes(UTF_8);

                        assertThat(outcome(() -> format.parse(line, List.of())))
                                .isEqualTo(outcome(() -> format.parseAny(line)));
                    }
                }
            }
        }
    }

    private static String outcome(Callable<Parsed> parse) throws Exception {
        try {
            Parsed parsed = parse.call();
            return Arrays.toString(parsed.key()) + new String(parsed.value(), UTF_8);
        } catch (BadFormat e) {
            return e.getMessage();
        }
    }
}
