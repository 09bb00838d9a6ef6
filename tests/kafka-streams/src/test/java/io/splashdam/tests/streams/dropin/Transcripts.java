package io.splashdam.tests.streams.dropin;

import java.util.List;

/** Compares what the two libraries have done. */
final class Transcripts {
    private static final int LINES_BEFORE = 12;
    private static final int LINES_AFTER = 6;

    private Transcripts() {}

    /** Returns the lines around the first difference. */
    static String difference(List<String> expected, List<String> found) {
        int line = 0;
        while (line < Math.min(expected.size(), found.size())
                && expected.get(line).equals(found.get(line))) {
            line++;
        }
        return String.join(
                "\n",
                "Both libraries:",
                lines(expected, Math.max(0, line - LINES_BEFORE), line),
                "Then Kafka Streams:",
                lines(expected, line, line + LINES_AFTER),
                "But Splashdam:",
                lines(found, line, line + LINES_AFTER));
    }

    private static String lines(List<String> transcript, int from, int to) {
        int end = Math.min(to, transcript.size());
        return String.join("\n", transcript.subList(Math.min(from, end), end));
    }
}
