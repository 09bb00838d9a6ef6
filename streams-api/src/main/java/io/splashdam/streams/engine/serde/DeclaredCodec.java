package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.serde.ImmutableSerde;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** The codec of an {@link ImmutableSerde}. It either lets the engine keep its objects, or checks that it could. */
final class DeclaredCodec<T> implements Codec<T> {
    /** A change of an object is noticed if this codec is used again before it has seen so many others. */
    private static final int WATCHED_OBJECTS = 16;

    private final Codec<T> inner;

    /** Null unless the declaration is checked. */
    private final @Nullable Deque<Watched> watched;

    private @Nullable Headers currentHeaders;

    private record Watched(Object object, @Nullable Object copy) {}

    DeclaredCodec(Codec<T> inner, boolean isChecked) {
        this.inner = inner;
        this.watched = isChecked ? new ArrayDeque<>() : null;
    }

    Codec<T> inner() {
        return inner;
    }

    @Override
    public @Nullable String whyConverted() {
        return watched != null ? "the test driver checks its declaration" : null;
    }

    @Override
    public boolean canKeep(Object value) {
        return watched == null;
    }

    @Override
    public void serialize(T value, ByteSink into) {
        inner.serialize(value, into);
        check(value);
    }

    @Override
    public void serialize(T value, @Nullable Headers headers, ByteSink into) {
        inner.serialize(value, headers, into);
        check(value);
    }

    @Override
    public boolean serializeNullable(@Nullable T value, ByteSink into) {
        boolean hasBytes = inner.serializeNullable(value, into);
        check(value);
        return hasBytes;
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length) {
        T value = inner.deserialize(bytes, at, length);
        check(value);
        return value;
    }

    @Override
    public T deserialize(byte[] bytes, int at, int length, @Nullable Headers headers) {
        T value = inner.deserialize(bytes, at, length, headers);
        check(value);
        return value;
    }

    // These are errors, so that no exception handler of the application hides them.
    private void check(@Nullable T value) {
        if (watched == null || value == null) {
            return;
        }
        for (Watched each : watched) {
            if (!each.object().equals(each.copy())) {
                throw broken(each.copy() + " has been changed to " + each.object() + ". Create a new value instead");
            }
        }
        Object copy = copy(value);
        if (!value.equals(copy)) {
            throw broken(value + " is read back as " + copy + ", which is not equal. Correct the serde or equals()");
        }
        if (watched.size() == WATCHED_OBJECTS) {
            watched.removeFirst();
        }
        watched.addLast(new Watched(value, copy));
    }

    private @Nullable Object copy(T value) {
        ByteSink bytes = new ByteSink(0);
        inner.setHeaders(new RecordHeaders());
        try {
            return inner.serializeNullable(value, bytes) ? inner.deserialize(bytes.array(), 0, bytes.size()) : null;
        } catch (RuntimeException e) {
            return e;
        } finally {
            inner.setHeaders(currentHeaders);
        }
    }

    private AssertionError broken(String how) {
        return new AssertionError(
                name() + " is declared as an ImmutableSerde, but " + how + ", or remove the declaration");
    }

    @Override
    public void setHeaders(@Nullable Headers headers) {
        currentHeaders = headers;
        inner.setHeaders(headers);
    }

    @Override
    public boolean usesHeaders() {
        return inner.usesHeaders();
    }

    @Override
    public boolean convertsNull() {
        return inner.convertsNull();
    }

    @Override
    public @Nullable T deserializeNull() {
        return inner.deserializeNull();
    }

    @Override
    public boolean mayBeNull(byte[] bytes, int at, int length) {
        return inner.mayBeNull(bytes, at, length);
    }

    @Override
    public Codec<T> format() {
        return inner;
    }

    @Override
    public String name() {
        return inner.name();
    }
}
