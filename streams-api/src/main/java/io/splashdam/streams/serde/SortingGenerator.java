package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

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
    static byte[] write(ObjectWriter writer, Object key, UnaryOperator<BigDecimal> decimals) throws IOException {
        var text = new Text();
        try (JsonGenerator plain = writer.createGenerator(text)) {
            boolean isJson =
                    JsonFactory.FORMAT_NAME_JSON.equals(writer.getFactory().getFormatName());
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
    public void writeNumber(@Nullable BigDecimal number) throws IOException {
        super.writeNumber(number == null ? null : decimals.apply(number));
    }

    @Override
    public void writeEndObject() throws IOException {
        sortIf(currentValue() instanceof Map || currentValue() instanceof ObjectNode);
        super.writeEndObject();
    }

    @Override
    public void writeEndArray() throws IOException {
        sortIf(currentValue() instanceof Set);
        super.writeEndArray();
    }

    private void sortIf(boolean isUnordered) throws IOException {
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
