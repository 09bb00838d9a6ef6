package io.splashdam.shell;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats values for messages and tables. Stateless. */
public final class Words {
    private static final int MAX_EXAMPLES = 3;

    private Words() {}

    /** Returns a text such as "1 topic" or "2 topics". */
    public static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns the ids separated by commas. */
    public static String ids(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns a text such as "a, b, c and 7 more". */
    public static String examples(Collection<?> all) {
        String first = all.stream().limit(MAX_EXAMPLES).map(String::valueOf).collect(Collectors.joining(", "));
        return all.size() > MAX_EXAMPLES ? first + " and " + (all.size() - MAX_EXAMPLES) + " more" : first;
    }

    /** Returns a text such as "12 B" or "1.5 GiB". */
    public static String bytes(long bytes) {
        int power = (63 - Long.numberOfLeadingZeros(bytes | 1)) / 10;
        return power == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %ciB", bytes / Math.pow(1024, power), "KMGTPE".charAt(power - 1));
    }
}
