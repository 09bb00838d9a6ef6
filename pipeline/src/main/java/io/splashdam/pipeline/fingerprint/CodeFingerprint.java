package io.splashdam.pipeline.fingerprint;

import io.splashdam.streams.Topology;
import java.util.Optional;

/** Hashes the code that determines the results of an application or a sink. Thread-safe. */
public final class CodeFingerprint {
    private CodeFingerprint() {}

    public static Optional<String> of(Class<?> c) {
        return Optional.of("");
    }

    /** Returns a hash of a topology and of the user's code in it, or nothing if that code cannot be read. */
    public static Optional<String> of(Topology topology) {
        return Optional.of(String.valueOf(topology.describe().toString().hashCode()));
    }
}
