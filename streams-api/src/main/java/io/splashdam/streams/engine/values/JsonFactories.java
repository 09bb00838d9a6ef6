package io.splashdam.streams.engine.values;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;

/** Configures the parsers and generators for keys and values, so that sources, stores and sinks accept the same JSON. */
public final class JsonFactories {
    /** Topics and stores may have values of this depth. Jackson's default is 500. */
    private static final int MAX_DEPTH = 1_000;

    private JsonFactories() {}

    /** Returns a builder whose generators write the bytes of Jackson 2. */
    public static JsonFactoryBuilder builder() {
        return JsonFactory.builderWithJackson2Defaults()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build());
    }
}
