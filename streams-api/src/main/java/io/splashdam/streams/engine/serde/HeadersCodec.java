package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoredHeaders;
import io.splashdam.state.store.RawStore;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of a store with headers, which begin with {@link StoredHeaders}. These include the headers that
 * the serializer has added, and the deserializer receives them again.
 *
 * @param current returns the headers of the current record, which a deletion has in the changelog
 */
public record HeadersCodec<T>(Codec<T> inner, Supplier<Headers> current) implements Codec<T> {
    /** Creates a codec for a caller that has no current record. */
    public HeadersCodec(Codec<T> inner) {
        this(inner, StoreCodec.NO_HEADERS);
    }

    /** Returns the headers of the changelog record of a changed slot. */
    public static List<Header> ofChange(RawStore store, int slot) {
        if (store.isPresent(slot)) {
            return List.of(headers(
                            store.arena(),
                            store.valueAt(slot) + store.spec().layout().prefixBytes())
                    .toArray());
        }
        byte[] stored = store.deletionHeaders(slot);
        return stored == null ? List.of() : List.of(headers(stored, 0).toArray());
    }

    /** Appends headers in the form that {@link #headers} reads. */
    public static void write(Headers headers, ByteSink into) {
        StoredHeaders.write(Arrays.asList(headers.toArray()), Header::key, Header::value, into);
    }

    /** Returns the headers that begin at a position. */
    public static Headers headers(byte[] bytes, int at) {
        Headers headers = new RecordHeaders();
        StoredHeaders.read(bytes, at, headers::add);
        return headers;
    }

    @Override
    public void serialize(T value, ByteSink into) {
        serialize(value, null, into);
    }

    @Override
    public void serialize(T value, @Nullable Headers given, ByteSink into) {
        Headers headers = given != null ? given : new RecordHeaders();
        ByteSink bytes = new ByteSink(32);
        inner.serialize(value, headers, bytes);
        write(headers, into);
        into.write(bytes.array(), 0, bytes.size());
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        return deserialize(bytes, at, length, null);
    }

    /** @param stored the result of {@link #headers}, or null if the caller has not read them */
    @Override
    public T deserialize(byte[] bytes, int at, int length, @Nullable Headers stored) {
        int valueAt = StoredHeaders.end(bytes, at);
        return inner.deserialize(bytes, valueAt, at + length - valueAt, stored != null ? stored : headers(bytes, at));
    }

    @Override
    public Codec<T> format() {
        return inner.format().equals(inner) ? this : new HeadersCodec<>(inner.format(), current);
    }

    @Override
    public String name() {
        return inner.name();
    }
}
