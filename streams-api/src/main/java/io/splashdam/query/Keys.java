package io.splashdam.query;

import io.splashdam.state.ByteSink;
import io.splashdam.state.serde.Serde;
import io.splashdam.state.serde.Serdes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Converts a key from the text in a URL to the bytes that the store contains. */
final class Keys {
    private record NumberFormat<T>(Serde<T> serde, Function<String, T> parse) {
        byte[] bytes(String text) {
            ByteSink sink = new ByteSink(Long.BYTES);
            serde.serialize(parse.apply(text), sink);
            return Arrays.copyOf(sink.array(), sink.size());
        }
    }

    private static final List<NumberFormat<?>> NUMBERS = List.of(
            new NumberFormat<>(Serdes.Long(), Long::valueOf),
            new NumberFormat<>(Serdes.Integer(), Integer::valueOf),
            new NumberFormat<>(Serdes.Short(), Short::valueOf),
            new NumberFormat<>(Serdes.Double(), Double::valueOf),
            new NumberFormat<>(Serdes.Float(), Float::valueOf));

    private Keys() {}

    /**
     * Returns the serialized key. The text of a number is parsed. For all other types, such as strings, JSON and UUIDs,
     * the serialized key is the text in UTF-8.
     *
     * @throws QueryFailure if the text is not a valid key
     */
    static byte[] bytes(Serde<?> serde, String text) {
        try {
            for (NumberFormat<?> number : NUMBERS) {
                if (number.serde().equals(serde)) {
                    return number.bytes(text);
                }
            }
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            serde.deserialize(bytes, 0, bytes.length);
            return bytes;
        } catch (RuntimeException e) {
            throw new QueryFailure(
                    QueryResponse.BAD_REQUEST,
                    "Key " + text + " is not valid: the keys of the store have the type " + serde.name() + " ("
                            + e.getMessage() + ")");
        }
    }
}
