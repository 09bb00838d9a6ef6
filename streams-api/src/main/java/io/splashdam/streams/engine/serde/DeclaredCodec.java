package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.metrics.ExpectedField;
import io.splashdam.streams.serde.ImmutableSerde;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The codec of an {@link ImmutableSerde}, or of a {@link RegistrySerde} with immutable values. It either lets the engine
 * keep its objects, or checks that it could.
 */
final class DeclaredCodec<T> implements Codec<T> {
    private final Codec<T> inner;
    private final Predicate<Object> isPreserved;
    private final @Nullable DeclarationCheck check;
    private @Nullable Headers currentHeaders;

    DeclaredCodec(Codec<T> inner, Predicate<Object> isPreserved, @Nullable DeclarationCheck check) {
        this.isPreserved = isPreserved;
        this.inner = inner;
        this.check = check;
    }

    DeclaredCodec<T> checkedBy(DeclarationCheck driver) {
        return new DeclaredCodec<>(inner, isPreserved, driver);
    }

    @Override
    public @Nullable String whyConverted() {
        return check != null ? "the test driver checks its declaration" : null;
    }

    @Override
    public boolean canKeep(Object value) {
        return check == null && isPreserved.test(value);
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

    private void check(@Nullable T value) {
        if (check != null && value != null && isPreserved.test(value)) {
            check.check(inner, value);
            inner.setHeaders(currentHeaders);
        }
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
    public @Nullable T deserializeNull() {
        return inner.deserializeNull();
    }

    @Override
    public boolean mayBeNull(byte[] bytes, int at, int length) {
        return inner.mayBeNull(bytes, at, length);
    }

    @Override
    public Codec<T> format() {
        return inner.format();
    }

    @Override
    public String name() {
        return inner.name();
    }

    @Override
    public Codec<T> forInput() {
        return new DeclaredCodec<>(inner.forInput(), isPreserved, check);
    }

    @Override
    public boolean readsJson() {
        return inner.readsJson();
    }

    @Override
    public List<ExpectedField> expectedFields(byte[] bytes, int at, int length) {
        return inner.expectedFields(bytes, at, length);
    }
}
