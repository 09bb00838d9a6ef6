package io.splashdam.streams.kstream;

import java.util.Objects;

/** Adapts a function of the application to the overload whose function also receives keys. */
final class Overloads {
    private Overloads() {}

    static <K, V, R> ValueMapperWithKey<K, V, R> withKey(ValueMapper<? super V, ? extends R> mapper) {
        Objects.requireNonNull(mapper, "mapper can't be null");
        return (key, value) -> mapper.apply(value);
    }

    static <K, V, O, R> ValueJoinerWithKey<K, V, O, R> withKey(ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        return (key, left, right) -> joiner.apply(left, right);
    }

    static <K, L, V, O, R> ValueJoinerWithStreamAndMappedKey<K, L, V, O, R> withMappedKey(
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        return (key, mapped, left, right) -> joiner.apply(key, left, right);
    }
}
