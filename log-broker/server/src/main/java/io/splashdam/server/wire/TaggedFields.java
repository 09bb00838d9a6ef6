package io.splashdam.server.wire;

import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** Reads and writes tagged fields that are not part of Kafka's schemas (KIP-482). Stateless. */
public final class TaggedFields {
    private TaggedFields() {}

    /** Returns the content of a field, or empty if the message lacks it. */
    public static Optional<byte[]> find(Message message, int tag) {
        return message.unknownTaggedFields().stream()
                .filter(field -> field.tag() == tag)
                .findFirst()
                .map(RawTaggedField::data);
    }

    /** Adds a field. The message must be sent in a flexible version. */
    public static void add(Message message, int tag, byte[] content) {
        message.unknownTaggedFields().add(new RawTaggedField(tag, content));
    }
}
