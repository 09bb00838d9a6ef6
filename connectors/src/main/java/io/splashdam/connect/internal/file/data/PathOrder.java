package io.splashdam.connect.internal.file.data;

import java.util.function.IntPredicate;

/**
 * Orders paths as text, but the first number of each word by value: {@code month=9} precedes {@code month=10}, and {@code v9b}
 * precedes {@code v10}. A number that begins with 0 is padded, so it stays text, and ids such as {@code 01HZ9A} keep their order. Pure.
 */
final class PathOrder {
    private PathOrder() {}

    static int compare(String first, String second) {
        int wordStart = 0;
        int at = 0;
        for (; at < first.length() && at < second.length() && first.charAt(at) == second.charAt(at); at++) {
            wordStart = isLetter(first.charAt(at)) || isDigit(first.charAt(at)) ? wordStart : at + 1;
        }
        return sortable(first, wordStart).compareTo(sortable(second, wordStart));
    }

    static String greater(String first, String second) {
        return compare(first, second) < 0 ? second : first;
    }

    /** Returns a word with the character that ends it. Its first number is preceded by its length, unless it begins with 0. */
    private static String sortable(String path, int from) {
        int number = skip(path, from, PathOrder::isLetter);
        int digits = skip(path, number, PathOrder::isDigit) - number;
        int next = Math.min(skip(path, number, c -> isLetter(c) || isDigit(c)) + 1, path.length());
        return digits == 0 || path.charAt(number) == '0'
                ? path.substring(from, next)
                : path.substring(from, number) + '1' + (char) digits + path.substring(number, next);
    }

    private static int skip(String path, int from, IntPredicate isSkipped) {
        int at = from;
        while (at < path.length() && isSkipped.test(path.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }
}
