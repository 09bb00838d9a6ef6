package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StandardCodecs;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Converts a key from the text in a URL to the bytes that the store contains. */
final class Keys {
    private record NumberFormat<T>(Codec<T> serde, Function<String, T> parse) {
        byte[] bytes(String text) {
            ByteSink sink = new ByteSink(Long.BYTES);
            serde.serialize(parse.apply(text), sink);
            return Arrays.copyOf(sink.array(), sink.size());
        }
    }

    private static final List<NumberFormat<?>> NUMBERS = List.of(
            new NumberFormat<>(StandardCodecs.LONG, Long::valueOf),
            new NumberFormat<>(StandardCodecs.INTEGER, Integer::valueOf),
            new NumberFormat<>(StandardCodecs.SHORT, Short::valueOf),
            new NumberFormat<>(StandardCodecs.DOUBLE, Double::valueOf),
            new NumberFormat<>(StandardCodecs.FLOAT, Float::valueOf));

    private Keys() {}

    /**
     * Returns the serialized key. The text of a number is parsed. For all other types, such as strings, JSON and UUIDs,
     * the serde reads the text in UTF-8 and writes the key again.
     *
     * @throws QueryFailure if the text is not a valid key
     */
    static <T> byte[] bytes(Codec<T> serde, String text) {
        try {
            for (NumberFormat<?> number : NUMBERS) {
                if (number.serde().equals(serde)) {
                    return number.bytes(text);
                }
            }
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            T key = serde.deserialize(bytes, 0, bytes.length);
            return key == null ? bytes : SerdeMismatch.bytes(serde, key);
        } catch (RuntimeException e) {
            throw new QueryFailure(
                    Page.BAD_REQUEST,
                    "Key " + text + " is not valid: the keys of the store have the type " + serde.name() + " ("
                            + e.getMessage() + ")");
        }
    }
}
