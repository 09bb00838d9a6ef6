package io.splashdam.kraft.controller;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Finds what a request names more than once. As in Kafka, none of these entries is executed. */
final class Duplicates {
    static final ApiError ERROR =
            new ApiError(Errors.INVALID_REQUEST, "The request contains this entry more than once.");

    private Duplicates() {}

    static <T, K> Set<K> in(Collection<T> entries, Function<T, K> key) {
        Set<K> seen = new HashSet<>();
        Set<K> repeated = new LinkedHashSet<>();
        for (T entry : entries) {
            if (!seen.add(key.apply(entry))) {
                repeated.add(key.apply(entry));
            }
        }
        return repeated;
    }
}
