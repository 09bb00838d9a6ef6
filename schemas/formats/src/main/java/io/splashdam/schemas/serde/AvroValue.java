package io.splashdam.schemas.serde;

import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;

/** Gives a generic serde the schema for a value that does not know its own, such as a date, a decimal or a map. */
public record AvroValue(Schema schema, Object value) implements GenericContainer {
    @Override
    public Schema getSchema() {
        return schema;
    }
}
