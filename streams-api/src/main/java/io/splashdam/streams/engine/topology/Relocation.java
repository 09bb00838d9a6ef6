package io.splashdam.streams.engine.topology;

import io.splashdam.streams.KeyValue;

/** Tells which of the two artifacts contains these classes. */
public final class Relocation {
    /** True if the API has been relocated to the package names of Kafka Streams. */
    public static final boolean IS_RELOCATED = KeyValue.class.getName().startsWith("org.");

    private Relocation() {}
}
