package io.splashdam.schemas.format;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.avro.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Gives the cells of a row, which are all texts in CSV, the types of the fields of a record. */
final class AvroCells {
    private static final Pattern LITERAL = Pattern.compile("true|false|-?(0|[1-9]\\d*)([.]\\d+)?([eE][+-]?\\d+)?");

    private AvroCells() {}

    /** Returns the JSON without the quotes around numbers and booleans whose fields take no text. */
    static String typed(Schema schema, String json) {
        if (schema.getType() != Schema.Type.RECORD || !(Json.readDocument(json) instanceof ObjectNode row)) {
            return json;
        }
        for (Schema.Field field : schema.getFields()) {
            JsonNode cell = row.path(field.name());
            if (cell.isString()
                    && !takesText(field.schema())
                    && LITERAL.matcher(cell.asString("")).matches()) {
                row.set(field.name(), Json.readDocument(cell.asString("")));
            }
        }
        return row.toString();
    }

    private static boolean takesText(Schema type) {
        return (type.isUnion() ? type.getTypes() : List.of(type))
                .stream().anyMatch(each -> each.getType() == Schema.Type.STRING || each.getType() == Schema.Type.ENUM);
    }
}
