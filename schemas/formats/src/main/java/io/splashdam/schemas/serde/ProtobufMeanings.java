package io.splashdam.schemas.serde;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.ProtobufSchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Protobuf lets an int64 become an int32, and a list a single value. Stored values would be truncated. */
final class ProtobufMeanings {
    private static final Set<String> WIDENINGS =
            Set.of("int32 int64", "uint32 int64", "uint32 uint64", "sint32 sint64");

    private final Set<Descriptor> seen = new HashSet<>();
    private final List<String> reasons = new ArrayList<>();

    private ProtobufMeanings() {}

    /** Returns a sentence for each such field of a message in two schemas that are compatible by Protobuf's rules. */
    static List<String> changes(ParsedSchema reader, ParsedSchema writer, String message) {
        var meanings = new ProtobufMeanings();
        meanings.compare(((ProtobufSchema) reader).message(message), ((ProtobufSchema) writer).message(message));
        return meanings.reasons;
    }

    private void compare(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor before : writer.getFields()) {
            FieldDescriptor now = reader.findFieldByNumber(before.getNumber());
            if (now == null) {
                continue;
            }
            if (!type(before).equals(type(now)) && !WIDENINGS.contains(type(before) + " " + type(now))) {
                reasons.add("The field " + now.getFullName() + " has changed from " + type(before) + " to " + type(now)
                        + ".");
            } else if (before.getJavaType() == FieldDescriptor.JavaType.MESSAGE && seen.add(before.getMessageType())) {
                compare(now.getMessageType(), before.getMessageType());
            }
        }
    }

    private static String type(FieldDescriptor field) {
        return (field.isRepeated() ? "repeated " : "") + field.getType().name().toLowerCase(Locale.ROOT);
    }
}
