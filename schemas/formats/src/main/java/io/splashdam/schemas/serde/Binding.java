package io.splashdam.schemas.serde;

import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.format.ParsedSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects a class to its schema.
 *
 * @param name the full name of the record or message
 * @param stored the schema that decides whether stored entries can be read
 * @param readers returns the reader for the payloads of a writer's schema
 * @param preserved tests whether a value equals what is read from its payload; null if values may be mutable
 */
record Binding(
        Class<?> type,
        String name,
        SchemaFiles schema,
        SchemaFiles stored,
        Writer writer,
        Function<ParsedSchema, Reader> readers,
        @Nullable Predicate<Object> preserved) {
    /** The size of objects in a cache is only estimated, so long strings could fill the heap. */
    private static final int MAX_KEPT_CHARACTERS = 10_000;

    interface Writer {
        byte[] write(Object value) throws IOException;
    }

    interface Reader {
        Object read(ByteBuffer payload) throws IOException;
    }

    /** Returns false if a string is long, or if UTF-8 may not preserve it, as with half a surrogate pair. */
    static boolean isPreserved(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (i == MAX_KEPT_CHARACTERS || Character.isSurrogate(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }
}
