package io.splashdam.schemas.serde;

import io.splashdam.schemas.format.AvroSchema;
import io.splashdam.schemas.format.ParsedSchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;

/** Avro lets a long become a timestamp or a rounded double, and a string a UUID or bytes. Stored values do not have that meaning. */
final class AvroMeanings {
    private final Set<String> seen = new HashSet<>();
    private final List<String> reasons = new ArrayList<>();

    private AvroMeanings() {}

    /** Returns a sentence for each such field of two schemas that are compatible by Avro's rules. */
    static List<String> changes(ParsedSchema reader, ParsedSchema writer) {
        Schema root = ((AvroSchema) reader).schema();
        var meanings = new AvroMeanings();
        meanings.compare(root.getName(), root, ((AvroSchema) writer).schema());
        return meanings.reasons;
    }

    private void compare(String field, Schema reader, Schema writer) {
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(field, reader, branch));
        } else if (reader.isUnion()) {
            List<Schema> same = reader.getTypes().stream()
                    .filter(branch -> branch.getName().equals(writer.getName()))
                    .toList();
            (same.isEmpty() ? reader.getTypes() : same)
                    .stream()
                            .filter(branch -> !branch.isNullable() && !writer.isNullable())
                            .limit(1)
                            .forEach(branch -> compare(field, branch, writer));
        } else if (!meaning(reader).equals(meaning(writer)) || isRounded(reader, writer)) {
            reasons.add("The field " + field + " has changed from " + writer + " to " + reader + ".");
        } else if (reader.getType() == Schema.Type.ARRAY) {
            compare(field, reader.getElementType(), writer.getElementType());
        } else if (reader.getType() == Schema.Type.MAP) {
            compare(field, reader.getValueType(), writer.getValueType());
        } else if (reader.getType() == Schema.Type.RECORD && seen.add(reader.getFullName())) {
            for (Schema.Field now : reader.getFields()) {
                writer.getFields().stream()
                        .filter(before -> before.name().equals(now.name())
                                || now.aliases().contains(before.name()))
                        .forEach(before -> compare(field + "." + now.name(), now.schema(), before.schema()));
            }
        }
    }

    private static boolean isRounded(Schema reader, Schema writer) {
        return Set.of("int float", "long float", "long double").contains(writer.getName() + " " + reader.getName());
    }

    private static String meaning(Schema type) {
        boolean isNumber = type.getName().matches("int|long|float|double");
        return (isNumber ? "number" : type.getType()) + " " + type.getProp("logicalType");
    }
}
