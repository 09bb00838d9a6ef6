package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sorts the members of each map, set and JSON object by their text, after Jackson has written them. Annotations and the
 * application's serializers therefore apply as usual, and the members need not be comparable.
 */
final class SortingGenerator extends JsonGeneratorDelegate {
    private final Text text;
    private final UnaryOperator<BigDecimal> decimals;

    private SortingGenerator(JsonGenerator generator, Text text, UnaryOperator<BigDecimal> decimals) {
        super(generator, false);
        this.text = text;
        this.decimals = decimals;
    }

    /**
     * Returns the sorted JSON of a key.
     *
     * @param decimals returns the form in which a decimal is written
     */
    static byte[] write(ObjectWriter writer, Object key, UnaryOperator<BigDecimal> decimals) {
        var text = new Text();
        try (JsonGenerator plain = writer.createGenerator(text)) {
            boolean isJson = JsonFactory.FORMAT_NAME_JSON.equals(
                    writer.generatorFactory().getFormatName());
            writer.writeValue(isJson ? new SortingGenerator(plain, text, decimals) : plain, key);
        }
        return text.toByteArray();
    }

    /** Returns a writer that also sorts the map of a {@code JsonAnyGetter}, which has no braces of its own. */
    static ObjectWriter configure(ObjectWriter writer) {
        return writer.with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .without(SerializationFeature.FAIL_ON_ORDER_MAP_BY_INCOMPARABLE_KEY)
                .without(SerializationFeature.INDENT_OUTPUT);
    }

    /** Some serializers assign their value to the enclosing container, which would make a list look like a set. */
    @Override
    public void assignCurrentValue(Object value) {
        if (currentValue() == null) {
            super.assignCurrentValue(value);
        }
    }

    @Override
    public JsonGenerator writeNumber(@Nullable BigDecimal number) {
        return super.writeNumber(number == null ? null : decimals.apply(number));
    }

    @Override
    public JsonGenerator writeEndObject() {
        sortIf(currentValue() instanceof Map || currentValue() instanceof ObjectNode);
        return super.writeEndObject();
    }

    @Override
    public JsonGenerator writeEndArray() {
        sortIf(currentValue() instanceof Set);
        return super.writeEndArray();
    }

    private void sortIf(boolean isUnordered) {
        if (isUnordered) {
            flush();
            text.sortOpenContainer();
        }
    }

    private static final class Text extends ByteArrayOutputStream {
        /** Reads backwards to the bracket that is still open, and writes the members behind it again. */
        void sortOpenContainer() {
            List<String> members = new ArrayList<>();
            int end = count;
            int depth = 0;
            boolean isInString = false;
            for (int at = count - 1; depth >= 0; at--) {
                byte next = buf[at];
                if (next == '"' && !isEscaped(at)) {
                    isInString = !isInString;
                } else if (!isInString) {
                    depth += next == '}' || next == ']' ? 1 : next == '{' || next == '[' ? -1 : 0;
                    if (depth < 0 || (depth == 0 && next == ',')) {
                        members.add(new String(buf, at + 1, end - at - 1, UTF_8));
                        end = at;
                    }
                }
            }
            members.sort(null);
            count = end + 1;
            writeBytes(String.join(",", members).getBytes(UTF_8));
        }

        private boolean isEscaped(int at) {
            int backslashes = 0;
            while (buf[at - backslashes - 1] == '\\') {
                backslashes++;
            }
            return backslashes % 2 == 1;
        }
    }
}
