package io.splashdam.connect.internal.file.data;

/**
 * Orders paths as text, but their numbers by value: {@code month=9} precedes {@code month=10}, and {@code v9} precedes
 * {@code v10}. A word in which a letter follows a digit is text, so that ids such as {@code 01HZ9A} keep their order. Pure.
 */
final class PathOrder {
    private PathOrder() {}

    static int compare(String first, String second) {
        int wordStart = 0;
        int at = 0;
        for (; at < first.length() && at < second.length() && first.charAt(at) == second.charAt(at); at++) {
            wordStart = isLetter(first.charAt(at)) || isDigit(first.charAt(at)) ? wordStart : at + 1;
        }
        int order = sortable(first, wordStart).compareTo(sortable(second, wordStart));
        return order != 0 ? order : first.compareTo(second);
    }

    static String greater(String first, String second) {
        return compare(first, second) < 0 ? second : first;
    }

    /** Returns a word with the character that ends it. Its number gets its length in the place of leading zeros. */
    private static String sortable(String path, int from) {
        int number = from;
        while (number < path.length() && isLetter(path.charAt(number))) {
            number++;
        }
        int end = number;
        boolean isText = false;
        for (; end < path.length() && (isLetter(path.charAt(end)) || isDigit(path.charAt(end))); end++) {
            isText |= isLetter(path.charAt(end));
        }
        int next = Math.min(end + 1, path.length());
        if (isText || number == end) {
            return path.substring(from, next);
        }
        int significant = number;
        while (significant < end && path.charAt(significant) == '0') {
            significant++;
        }
        return path.substring(from, number) + '0' + (char) (end - significant) + path.substring(significant, next);
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
