package io.splashdam.schemas.serde;

import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.SchemaType;
import java.io.IOException;

/** Converts objects to the payloads of one format and back. */
interface Format {
    SchemaType type();

    /** Returns the name for people. */
    String title();

    /** Returns the beginning of Confluent's settings that name the class to read. */
    String settingPrefix();

    /** Returns the binding of a class, or of a schema in the form of the format's library. */
    Binding bind(Object source);

    /** Returns the argument of {@link #bind} with which a value can be written. */
    Object sourceOf(Object value);

    /**
     * Returns an equal key whose bytes do not depend on the order of its maps, unless the writer sorts them
     * (docs/internals/order.md#where-keys-are).
     */
    default Object sorted(Object key) throws IOException {
        return key;
    }

    /** Returns the reader of a serde that has no class or schema of its own. */
    Binding.Reader genericReader(ParsedSchema writer);
}
