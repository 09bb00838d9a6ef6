package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.state.ByteSink;
import io.splashdam.state.store.StorePage;
import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.query.AskedStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.kstream.Windowed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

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

    /** Returns true if windows are part of the keys, as in a table that is derived from a windowed aggregation. */
    static boolean haveWindows(AskedStore store) {
        return !Codecs.withoutWindow(store.key()).equals(store.key());
    }

    /** Returns an upper bound for a key with any of its windows. The first byte of a time is 0. */
    static byte[] upTo(AskedStore store, byte[] key) {
        if (!haveWindows(store)) {
            return key;
        }
        byte[] bound = Arrays.copyOf(key, key.length + 1);
        bound[key.length] = 1;
        return bound;
    }

    /** Returns the serialized key without a window. With declared types, the text gets the class of any key that the store has here. */
    static byte[] bytes(AskedStore store, String text) {
        Codec<?> keys = Codecs.withoutWindow(store.key());
        if (!(keys.format() instanceof TaggedCodec tagged)) {
            return bytes(keys, text);
        }
        Object example = IntStream.range(0, store.owner().partitions())
                .filter(store.owner()::has)
                .mapToObj(partition -> store.ask(partition, open -> {
                    var all = new StorePage.Query(null, null, open.time().completeFromMs(), Long.MAX_VALUE);
                    return StorePage.read(open, all, null, 1, 1);
                }))
                .flatMap(page -> page.entries().stream())
                .<Object>map(entry -> store.key().deserialize(entry.key(), 0, entry.key().length))
                .map(key -> key instanceof Windowed<?> windowed ? windowed.key() : key)
                .findFirst()
                .orElse(text);
        Codec<?> plain = tagged.plain(example);
        byte[] key = bytes(plain, text);
        return SerdeMismatch.bytes(tagged, plain.deserialize(key, 0, key.length));
    }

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
