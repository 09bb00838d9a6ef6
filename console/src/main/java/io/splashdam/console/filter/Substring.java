package io.splashdam.console.filter;

import java.util.stream.IntStream;

/** Finds a sequence of characters or bytes in linear time, with the algorithm of Knuth, Morris and Pratt. */
final class Substring implements BytesPredicate {
    private final int[] wanted;
    private final boolean isText;

    /** For each length of a partial match, the length with which the search continues after a mismatch. */
    private final int[] fallback;

    private Substring(int[] wanted, boolean isText) {
        this.wanted = wanted;
        this.isText = isText;
        fallback = new int[wanted.length + 1];
        for (int i = 1; i < wanted.length; i++) {
            fallback[i + 1] = extend(fallback[i], wanted[i]);
        }
    }

    static Substring ignoringCase(String text) {
        return new Substring(text.codePoints().map(Substring::fold).toArray(), true);
    }

    static Substring of(byte[] bytes) {
        return new Substring(IntStream.range(0, bytes.length).map(i -> bytes[i]).toArray(), false);
    }

    @Override
    public boolean test(byte[] bytes, int from, int to) {
        int matched = 0;
        for (int at = from; at < to && matched < wanted.length; ) {
            int next = isText ? Utf8.decode(bytes, at, to) : bytes[at];
            matched = extend(matched, isText ? fold(next) : next);
            at += Utf8.size(next);
        }
        return matched == wanted.length;
    }

    private int extend(int matched, int next) {
        int length = matched;
        while (length > 0 && wanted[length] != next) {
            length = fallback[length];
        }
        return wanted[length] == next ? length + 1 : 0;
    }

    private static int fold(int character) {
        if (character < 0x80) {
            return character >= 'A' && character <= 'Z' ? character + ('a' - 'A') : character;
        }
        return Character.toLowerCase(Character.toUpperCase(character));
    }
}
