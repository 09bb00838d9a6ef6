package io.splashdam.perf.jmh;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/** Generates the same inputs in every run. */
public final class SampleText {
    private SampleText() {}

    /** Returns ASCII text of this length, which consists of random words. */
    public static byte[] ofBytes(int length) {
        var random = new SplittableRandom(length);
        var text = new StringBuilder();
        while (text.length() < length) {
            text.append("word").append(random.nextInt(10_000)).append(' ');
        }
        return text.substring(0, length).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the key with this number. */
    public static byte[] key(int number) {
        return ("key-" + number).getBytes(StandardCharsets.US_ASCII);
    }
}
