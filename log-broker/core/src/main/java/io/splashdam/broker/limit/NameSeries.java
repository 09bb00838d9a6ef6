package io.splashdam.broker.limit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds series of generated names, such as {@code job-0-1}, {@code job-0-2} and so on. The names of a series have the same
 * beginning and the same number of words, and continue with many different words of the same form.
 *
 * <p>{@code job-1-2} belongs to another series, and {@code job-0-sink} to none. A word is a run of letters and digits.
 */
final class NameSeries {
    /** Limits the recursion. */
    private static final int MAX_WORDS = 32;

    private static final Pattern RANDOM_NUMBER = Pattern.compile("[0-9a-fA-F]{8,}+");
    private static final Pattern NUMBERED = Pattern.compile("(\\p{L}*+)[0-9]++");

    private final int minWords;
    private final List<List<String>> found = new ArrayList<>();

    private NameSeries(int minWords) {
        this.minWords = minWords;
    }

    /** Returns the series with at least {@code minWords} different words. Each name is in at most one. */
    static List<List<String>> of(List<String> names, int minWords) {
        NameSeries series = new NameSeries(minWords);
        series.collect(names, 0, 1);
        return series.found;
    }

    /** Returns a test for the names that can be in one series with this one: their first different words have one form. */
    static Predicate<String> siblingsOf(String name) {
        Map<Integer, String> forms = new HashMap<>();
        return other -> {
            int from = 0;
            for (int word = 1; word < MAX_WORDS; word++) {
                int next = endOfWord(other, from) + 1;
                if (next > other.length() || !other.regionMatches(from, name, from, next - from)) {
                    break;
                }
                from = next;
            }
            return form(other, from).equals(forms.computeIfAbsent(from, at -> form(name, at)));
        };
    }

    /** Looks at the word that begins at {@code from}. The names are equal up to there. */
    private void collect(List<String> names, int from, int wordCount) {
        Map<String, List<String>> byWord = new HashMap<>();
        for (String name : names) {
            String wordAndSeparator = name.substring(from, Math.min(name.length(), endOfWord(name, from) + 1));
            byWord.computeIfAbsent(wordAndSeparator, word -> new ArrayList<>(1)).add(name);
        }
        Map<String, List<List<String>>> byForm = new HashMap<>();
        byWord.forEach((word, same) -> {
            if (same.size() >= minWords && wordCount < MAX_WORDS) {
                collect(same, from + word.length(), wordCount + 1);
            } else {
                byForm.computeIfAbsent(form(same.get(0), from), form -> new ArrayList<>())
                        .add(same);
            }
        });
        for (List<List<String>> words : byForm.values()) {
            if (words.size() >= minWords) {
                found.add(words.stream().flatMap(List::stream).toList());
            }
        }
    }

    private static String form(String name, int from) {
        int separators = 0;
        for (int at = endOfWord(name, from); at < name.length(); at = endOfWord(name, at + 1)) {
            separators++;
        }
        return separators + " " + formOfWord(name.substring(from, endOfWord(name, from)));
    }

    /** Returns {@code #} for a number, {@code test#} for {@code test17}, and the length for other words. */
    private static String formOfWord(String word) {
        if (RANDOM_NUMBER.matcher(word).matches()) {
            return "#";
        }
        Matcher numbered = NUMBERED.matcher(word);
        if (numbered.matches()) {
            return numbered.group(1) + "#";
        }
        return word.length() + (word.chars().anyMatch(Character::isDigit) ? " characters" : " letters");
    }

    private static int endOfWord(String name, int from) {
        int end = from;
        while (end < name.length() && Character.isLetterOrDigit(name.charAt(end))) {
            end++;
        }
        return end;
    }
}
