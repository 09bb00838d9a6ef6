package io.splashdam.registry;

import io.splashdam.schemas.format.SchemaType;
import java.util.List;

/**
 * Holds a schema as it is stored. Several versions of several subjects can share it.
 *
 * @param digest is equal for schemas that differ only in spelling. It is stored, so that replay does not parse schemas
 */
record Schema(int id, SchemaType type, String text, List<Reference> references, String digest) {
    /** Names the version that provides an import of Protobuf, a type of Avro, or a URL of JSON Schema. */
    record Reference(String name, String subject, int version) {}

    Schema withId(int given) {
        return new Schema(given, type, text, references, digest);
    }

    /** Also compares the texts, because a later release of a format may calculate another digest. */
    boolean hasContentOf(Schema other) {
        return digest.equals(other.digest)
                || (type == other.type && text.equals(other.text) && references.equals(other.references));
    }

    boolean refersTo(String subject, int version) {
        return references.stream().anyMatch(each -> each.version == version && each.subject.equals(subject));
    }
}
