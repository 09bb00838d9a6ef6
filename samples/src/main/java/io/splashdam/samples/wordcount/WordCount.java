package io.splashdam.samples.wordcount;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.SimpleSerde;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Counts the words in lines of text. */
public final class WordCount {
    /** The input topic. */
    public static final String LINES = "lines";
    /** The output topic. */
    public static final String COUNTS = "word-counts";
    /** The name of the state store with the counts. */
    public static final String STORE = "counts";

    /** Converts each byte to one character and back, so that texts of any encoding are preserved. */
    public static final Serde<String> TEXT = SimpleSerde.of(
            text -> text.getBytes(StandardCharsets.ISO_8859_1),
            bytes -> new String(bytes, StandardCharsets.ISO_8859_1));

    private WordCount() {}

    /** Returns the topology. Words are separated by white space. */
    public static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(LINES, Consumed.with(TEXT, TEXT))
                .flatMapValues(WordCount::words)
                .groupBy((key, word) -> word, Grouped.with(TEXT, TEXT))
                .count(Materialized.as(STORE))
                .toStream()
                .to(COUNTS, Produced.with(TEXT, Serdes.Long()));
        return builder.build();
    }

    static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= line.length(); i++) {
            if (i == line.length() || isSpace(line.charAt(i))) {
                if (i > start) {
                    words.add(line.substring(start, i));
                }
                start = i + 1;
            }
        }
        return words;
    }

    /** Returns true for the white space of the C locale. */
    private static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
