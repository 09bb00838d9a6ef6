package io.splashdam.broker.config.setting;

import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a properties file that a person has written. Pure. */
public final class PropertiesText {
    /** Notepad and PowerShell can write this before the first key. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Matches a line whose key names a file or a folder. Other values, such as certificates, have escapes on purpose. */
    private static final Pattern PATH = Pattern.compile(
            "\\s*((?:[\\w.-]*\\.)?(?:paths?|directory|dirs?|files?|location|url|embedded|move\\.to|command\\.config))\\s*[=:](.*)");

    private static final Pattern INTENDED_ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|[\\\\:=#! ]|$)");

    private PropertiesText() {}

    /**
     * Adds the keys of a text to some properties.
     *
     * @throws IllegalArgumentException if an escape is invalid, or would change a path such as {@code out\totals}
     */
    public static void load(String text, Properties properties) throws IOException {
        String content = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        List<String> lines = content.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher path = PATH.matcher(lines.get(i));
            if (path.matches()
                    && INTENDED_ESCAPE.matcher(path.group(2)).replaceAll("").contains("\\")) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + path.group(1)
                        + " has a backslash, which begins an escape in this kind of file; write / or \\\\ instead");
            }
        }
        properties.load(new StringReader(content));
    }
}
