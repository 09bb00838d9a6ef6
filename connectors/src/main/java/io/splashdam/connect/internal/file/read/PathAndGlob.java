package io.splashdam.connect.internal.file.read;

import io.splashdam.broker.storage.Schemes;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds the two parts of a pattern such as {@code in/2027/*.csv}.
 *
 * @param path the names before the first one with a wildcard
 * @param glob the other names, separated by slashes also on Windows; null if there is no wildcard
 */
public record PathAndGlob(Path path, @Nullable String glob) {
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    /** Splits a pattern. A backslash separates names on Windows, and escapes a wildcard elsewhere. */
    public static PathAndGlob parse(String pattern, FileSystem disk) {
        String slashed = pattern.replace(disk.getSeparator(), "/");
        Matcher wildcard = WILDCARD.matcher(slashed);
        if (!wildcard.find()) {
            return new PathAndGlob(Schemes.path(slashed, disk), null);
        }
        int start = slashed.lastIndexOf('/', wildcard.start()) + 1;
        return new PathAndGlob(Schemes.path(slashed.substring(0, start), disk), slashed.substring(start));
    }
}
