package io.splashdam.connect.internal.jdbc.source;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The position of the last row that was read, with the values in the database's text format: {@code id 17}, or {@code
 * time 2026-11-21T19:00:00.123456 id 17}.
 *
 * @param timestamp null if the source uses only the incrementing column
 */
public record JdbcPosition(@Nullable String timestamp, String incrementing) {
    private static final Pattern FORMAT = Pattern.compile("(?:time (.+) )?id (\\S.*)");

    public static @Nullable JdbcPosition parse(@Nullable String text, boolean hasTimestamp) throws IOException {
        if (text == null) {
            return null;
        }
        Matcher matcher = FORMAT.matcher(text);
        if (matcher.matches() && hasTimestamp == (matcher.group(1) != null)) {
            return new JdbcPosition(matcher.group(1), matcher.group(2));
        }
        throw ofAnotherMode(text);
    }

    public static IOException ofAnotherMode(String text) {
        return new IOException("the source offset '" + text + "' was written with another configuration of the columns"
                + " incrementing and timestamp; choose a new connector name to read the table from its beginning,"
                + " which can repeat records");
    }

    @Override
    public String toString() {
        return timestamp == null ? "id " + incrementing : "time " + timestamp + " id " + incrementing;
    }
}
