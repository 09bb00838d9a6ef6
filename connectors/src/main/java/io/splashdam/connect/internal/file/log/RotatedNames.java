package io.splashdam.connect.internal.file.log;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the names that log rotation gives to the earlier files of a log. Immutable.
 *
 * <pre>
 *   app.log.1  app.log-20261223  app.log.2026-12-23.0  app.log.old       logrotate, Python, Spring Boot, kubelet
 *   app.log1234567890.tmp                                                Logback, while it compresses
 *   app-20261223.log  app.2026-12-23.1.log  app.1.log                    Logback, Log4j 2, lumberjack
 *   each of them also with .gz
 * </pre>
 *
 * If a link points to {@code 2.log}, then {@code 0.log} and {@code 1.log} are its earlier files, because Kubernetes
 * begins a new one with each start of a container. {@code app.log.err}, {@code app.log.swp}, {@code app.log~} and
 * {@code app-2.log} are other files.
 */
final class RotatedNames {
    private static final String COMPRESSION = "(?:\\.gz|[0-9]{6,}\\.tmp|\\.tmp)?";
    private static final String DATE_CHARACTER = "[0-9TZ:._+-]";
    private static final Pattern UNSUPPORTED_COMPRESSION = Pattern.compile(".*\\.(?:zip|bz2|xz|lzma|zst|lz4|lzo|7z|Z)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final Pattern CONTAINER_LOG = Pattern.compile("([0-9]{1,9})\\.log(.*)");
    private static final Pattern DIRECTORY_SUFFIX =
            Pattern.compile("[._-](?:old|20[0-9]{2}-?[0-9]{2}" + DATE_CHARACTER + "*)|[.][0-9]{1,2}");

    private final String name;
    private final Pattern pattern;
    private final int containerStart;

    /** Creates the names for the active file {@code name}, which may be the target of a symbolic link. */
    RotatedNames(String name, boolean isLinkTarget) {
        String names = Pattern.quote(name) + "(?:[._-](?:[0-9]" + DATE_CHARACTER + "*|old)" + COMPRESSION
                + "|[0-9]{6,}\\.tmp|\\.gz)?";
        int dot = name.lastIndexOf('.');
        if (dot > 0) {
            // A short number after a hyphen often names another instance that has a log of its own.
            String date = "(?:[._-][0-9]" + DATE_CHARACTER + "{5,}|[.][0-9]{1,4})";
            names += "|" + Pattern.quote(name.substring(0, dot)) + date + Pattern.quote(name.substring(dot))
                    + COMPRESSION;
        }
        Matcher container = CONTAINER_LOG.matcher(name);
        this.name = name;
        this.pattern = Pattern.compile(names);
        this.containerStart = isLinkTarget && container.matches() ? Integer.parseInt(container.group(1)) : -1;
    }

    /** Returns true for the name of the active file and for those of its rotated files. */
    boolean matches(String candidate) {
        Matcher container = CONTAINER_LOG.matcher(candidate);
        boolean isEarlierStart = container.matches() && Integer.parseInt(container.group(1)) < containerStart;
        return pattern.matcher(isEarlierStart ? name + container.group(2) : candidate)
                .matches();
    }

    /** Returns true for {@code logs.old}, {@code logs.1} and {@code logs-20261223}, but not for {@code logs-2}. */
    static boolean isRotatedDirectory(String directory, String candidate) {
        return candidate.startsWith(directory)
                && DIRECTORY_SUFFIX
                        .matcher(candidate.substring(directory.length()))
                        .matches();
    }

    /** Returns true for a compressed file whose bytes would be mistaken for lines. */
    static boolean hasUnsupportedCompression(String name) {
        return UNSUPPORTED_COMPRESSION.matcher(name).matches();
    }

    /** Extends a glob to the names that its files have before, during and after their compression. */
    static String withStagesOfCompression(String glob) {
        String plain = glob.endsWith(".gz") ? glob.substring(0, glob.length() - ".gz".length()) : glob;
        // Without its suffix, *.gz would match every file.
        return plain.endsWith("*") ? glob : plain + "{,.gz,[0-9]*.tmp}";
    }

    /**
     * Orders files that were last written at the same time. Dates and the numbers after them increase ({@code 2026-12-23.9} before
     * {@code 2026-12-23.10}); rotation also increases plain numbers, so that {@code .2} was written before {@code .1}.
     */
    static int compareAge(String name, String other) {
        Matcher container = CONTAINER_LOG.matcher(name);
        Matcher otherContainer = CONTAINER_LOG.matcher(other);
        if (container.matches()
                && otherContainer.matches()
                && !container.group(1).equals(otherContainer.group(1))) {
            return Integer.compare(Integer.parseInt(container.group(1)), Integer.parseInt(otherContainer.group(1)));
        }
        long[] numbers = numbers(name);
        long[] others = numbers(other);
        int order = Boolean.compare(isDated(others), isDated(numbers));
        if (order == 0) {
            order = isDated(numbers) ? Arrays.compare(numbers, others) : Arrays.compare(others, numbers);
        }
        return order != 0 ? order : name.compareTo(other);
    }

    private static boolean isDated(long[] numbers) {
        return numbers.length > 2 || Arrays.stream(numbers).anyMatch(number -> number >= 100_000);
    }

    private static long[] numbers(String name) {
        return NUMBER.matcher(name)
                .results()
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
    }
}
