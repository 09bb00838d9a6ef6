package io.splashdam.connect.internal.jdbc.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Holds the parts of the name of a table, each with its quotes.
 *
 * @param schema the schema with its dot, or an empty text
 */
record TableName(String schema, String nameInSchema) {
    private static final Pattern NAME = Pattern.compile("((?:\"[^\"]*\"|`[^`]*`|[^.\"`]+)\\.|)(.*)", Pattern.DOTALL);

    static TableName parse(String sql) {
        Matcher name = NAME.matcher(sql);
        if (!name.matches()) {
            throw new IllegalStateException("Expected the name of a table, but got " + sql);
        }
        return new TableName(name.group(1), name.group(2));
    }

    /** Returns eight characters that stand for a text in a name, and need no quotes. */
    static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().substring(0, 8);
    }
}
