package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/** Compares the reading and writing of plain JSON with Jackson and with the decoder of the JDK. */
class PlainObjectTest {
    private static final String OBJECT = """
            {"a":-0.5e+3, "ø":"x\\"\\u00e9\\ud83d\\ude00€😀","n":{"b":[1,true,null,{}],"c":[]},"z":0,"f":false,"t":""}""";
    private static final byte[] DAMAGE = "{}[]\",:\\ \n\t-+.0189eEtfnud\0".getBytes(UTF_8);

    private final Random random = new Random(126);
    private final PlainObject object = new PlainObject();

    @Test
    void whatItAcceptsHasTheFieldsThatJacksonReads() throws BadRowException {
        int accepted = 0;
        for (int round = 0; round < 30_000; round++) {
            byte[] json = OBJECT.getBytes(UTF_8);
            for (int changes = random.nextInt(3); changes > 0; changes--) {
                json[random.nextInt(json.length)] =
                        random.nextInt(4) == 0 ? (byte) random.nextInt() : DAMAGE[random.nextInt(DAMAGE.length)];
            }
            int length = random.nextInt(10) == 0 ? random.nextInt(json.length) : json.length;
            if (object.read(json, 0, length)) {
                accepted++;
                byte[] read = Arrays.copyOf(json, length);
                assertThat(Arrays.equals(new String(read, UTF_8).getBytes(UTF_8), read))
                        .isTrue();
                List<String> expected = new ArrayList<>();
                JsonRow.parseFields(read, (name, value) -> expected.add(name + "=" + value));
                assertThat(fields()).isEqualTo(expected);
            }
        }
        assertThat(accepted).isBetween(10_000, 20_000);
    }

    private List<String> fields() {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < object.count(); i++) {
            fields.add(object.name(i) + "=" + object.text(i));
        }
        return fields;
    }

    @Test
    void aNameIsOnlyRepeatedWithinOneObject() {
        assertThat(object.read("{\"a\":{\"a\":{\"a\":1,\"b\":1},\"b\":[{\"b\":1},{\"b\":2}]}}".getBytes(UTF_8)))
                .isTrue();
        assertThat(object.mayRepeatNestedNames()).isFalse();
        assertThat(object.read("{\"a\":[{\"b\":{\"c\":1},\"b\":2}]}".getBytes(UTF_8)))
                .isTrue();
        assertThat(object.mayRepeatNestedNames()).isTrue();
    }

    @Test
    void deepNestingIsLeftToJackson() {
        assertThat(object.read(("{\"a\":" + "[".repeat(100_000) + "]".repeat(100_000) + "}").getBytes(UTF_8)))
                .isFalse();
    }

    @Test
    void stringsAndNumbersHaveTheBytesOfJackson() {
        List<String> parts = List.of("a", "long enough", "\"", "\\", "/", "\n", "\u001f", "\u007f", "ø", "€", "😀");
        for (int round = 0; round < 2_000; round++) {
            String text = Stream.generate(() -> parts.get(random.nextInt(parts.size())))
                    .limit(random.nextInt(4))
                    .collect(Collectors.joining());
            long number = round == 0 ? Long.MIN_VALUE : random.nextLong() >> random.nextInt(64);
            var expected = new ByteArrayOutputStream();
            try (JsonGenerator out = SerdeFormat.JSON.createGenerator(ObjectWriteContext.empty(), expected)) {
                out.writeString(text).writeString(text).writeNumber(number);
            }

            var buffer = new TextBuffer();
            buffer.writeString(text);
            buffer.write(" \"");
            int from = buffer.size();
            buffer.write(text);
            assertThat(buffer.escapeFrom(from)).isTrue();
            buffer.write("\" ");
            buffer.writeNumber(number);

            assertThat(new String(buffer.toBytes(), UTF_8)).isEqualTo(expected.toString(UTF_8));
        }
    }

    @Test
    void exactlyTheUtf8OfTheJdkIsValid() {
        int[] edges = {
            0x41, 0x7f, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbf, 0xc0, 0xc1, 0xc2, 0xe0, 0xed, 0xef, 0xf0, 0xf4, 0xf5
        };
        for (int round = 0; round < 50_000; round++) {
            byte[] bytes = new byte[1 + random.nextInt(4)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) edges[random.nextInt(edges.length)];
            }
            var buffer = new TextBuffer();
            buffer.write(bytes);

            assertThat(buffer.escapeFrom(0)).isEqualTo(Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes));
        }
    }
}
