package io.splashdam.connect.internal.jdbc.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.jdbc.sql.BinaryText;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes what Debezium writes for a large value that an update has not changed. PostgreSQL leaves such a value out of
 * its log, unless the table has {@code REPLICA IDENTITY FULL}.
 */
final class DebeziumPlaceholder {
    private static final String TEXT = "__debezium_unavailable_value";
    private static final String HEX = HexFormat.of().formatHex(TEXT.getBytes(UTF_8));
    private static final int MAX_LENGTH = 128;

    /** The forms for texts, bytes and {@code hstore}, and for arrays of texts, bytes, whole numbers and UUIDs. */
    private static final Set<String> FORMS = Set.of(
            TEXT,
            BinaryText.HEX_PREFIX + HEX,
            "{\"" + TEXT + "\":\"" + TEXT + "\"}",
            "[\"" + TEXT + "\"]",
            "[\"\\\\x" + HEX + "\"]",
            Arrays.toString(TEXT.getBytes(UTF_8)).replace(" ", ""),
            "[\"" + UUID.nameUUIDFromBytes(TEXT.getBytes(UTF_8)) + "\"]");

    private DebeziumPlaceholder() {}

    static boolean is(@Nullable Object value) {
        String text = value == null || value == JsonRow.ABSENT ? "" : value.toString();
        return text.length() >= TEXT.length() && text.length() <= MAX_LENGTH && FORMS.contains(text);
    }

    static String noRow(String field) {
        return "the field " + field
                + " has Debezium's placeholder for an unchanged value, but no row has that value; run"
                + " ALTER TABLE … REPLICA IDENTITY FULL for the source table, and update the row there";
    }
}
