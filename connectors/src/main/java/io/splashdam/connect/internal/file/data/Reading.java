package io.splashdam.connect.internal.file.data;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the records that a file has held from its beginning up to its position. A feed begins another reading when the file is
 * overwritten. Owned by one thread.
 *
 * <pre>
 *   event-reading:N     since MS uncompared 0 earlier N,N,…
 *   event-spans:N:PAGE  {@link Span}s of the records that the file holds, and of its rejected lines
 *   event-repeats:N     for each reading whose records the file repeats, a span from the first of them to the last
 * </pre>
 */
final class Reading {
    static final String HEAD = "event-reading:";
    private static final String SPANS = "event-spans:";
    private static final String REPEATS = "event-repeats:";

    /** The repeats show whether records have expired. The oldest expire first, so later readings are left out. */
    private static final int MAX_REPEATED_READINGS = 100;

    /** Each commit writes the last page again. */
    private static final int SPANS_PER_PAGE = 200;

    private final long number;
    private final long sinceMs;
    private final List<Long> earlier;
    private final List<Span> spans = new ArrayList<>();
    private final TreeMap<Long, Span> repeats = new TreeMap<>();
    private boolean hasNewRepeats;
    private boolean hasSkipped;
    private long count;
    private long delivered;

    /** The number of the latest deliveries that are not in the spans yet. */
    private long unlisted;

    private boolean isHeadStored;
    private int storedSpans;

    /** @param earlier the readings from before the file was overwritten */
    Reading(long number, long sinceMs, List<Long> earlier) {
        this.number = number;
        this.sinceMs = sinceMs;
        this.earlier = List.copyOf(earlier);
    }

    /** Parses the offsets that {@link #store} has written. */
    static Reading parse(long number, String head, Map<String, String> offsets) {
        String[] words = head.split(" ", -1);
        if (words.length != 6) {
            throw new IllegalArgumentException("Expected a reading, but got " + head);
        }
        List<Long> earlier = words[5].equals("none")
                ? List.of()
                : Arrays.stream(words[5].split(",", -1)).map(Long::valueOf).toList();
        Reading reading = new Reading(number, Long.parseLong(words[1]), earlier);
        String page = offsets.get(reading.pageKey(0));
        for (int next = 1; page != null; next++) {
            Arrays.stream(page.split(" ", -1)).map(Span::parse).forEach(reading::add);
            page = offsets.get(reading.pageKey(next));
        }
        if (offsets.get(REPEATS + number) instanceof String repeated) {
            Arrays.stream(repeated.split(" ", -1))
                    .map(Span::parse)
                    .forEach(span -> reading.repeats.put(span.reading(), span));
        }
        reading.isHeadStored = true;
        reading.storedSpans = reading.spans.size();
        return reading;
    }

    private String pageKey(int page) {
        return SPANS + number + ":" + page;
    }

    long number() {
        return number;
    }

    List<Long> earlier() {
        return earlier;
    }

    boolean isOverwritten() {
        return !earlier.isEmpty();
    }

    List<Span> spans() {
        listDeliveries();
        return Collections.unmodifiableList(spans);
    }

    /** Returns spans that cover all records of the topic that the file holds. Those of its repeats can have further records. */
    List<Span> held() {
        return Stream.concat(spans().stream().filter(span -> span.hash() == null), repeats.values().stream())
                .toList();
    }

    boolean hasRepeats() {
        return !repeats.isEmpty();
    }

    /** Returns true if the file has had no line, apart from rejected ones. */
    boolean isEmpty() {
        return count + unlisted == 0 && !hasRepeats() && !hasSkipped;
    }

    /** Returns the id that the next new record gets. */
    long nextId() {
        return (number << Integer.SIZE) + delivered + unlisted;
    }

    /** Notes that the topic has received some records, from that with the {@link #nextId} on. */
    void onDelivered(int records) {
        unlisted += records;
    }

    /** Notes that the file has a line which the topic has as the record with this id. */
    void onRepeated(long id) {
        Span known = repeats.get(Span.readingOf(id));
        if (known == null || id < known.first() || id >= known.end()) {
            Span span = known == null
                    ? new Span(id, 1, 0, null)
                    : known.slice(Math.min(id, known.first()), Math.max(id + 1, known.end()));
            repeats.put(span.reading(), span);
            if (repeats.size() > MAX_REPEATED_READINGS) {
                repeats.pollLastEntry();
            }
            hasNewRepeats = true;
        }
    }

    /** Notes that the file has a line which a later line corrects. */
    void onSkipped() {
        hasSkipped = true;
    }

    void add(Span span) {
        listDeliveries();
        count += span.count();
        delivered += span.reading() == number ? span.count() : 0;
        int last = spans.size() - 1;
        if (last >= 0 && spans.get(last).isContinuedBy(span)) {
            spans.set(last, spans.get(last).slice(spans.get(last).first(), span.end()));
            storedSpans = Math.min(storedSpans, last);
        } else {
            spans.add(span);
        }
    }

    private void listDeliveries() {
        if (unlisted > 0) {
            Span latest = new Span(nextId() - unlisted, unlisted, sinceMs, null);
            unlisted = 0;
            add(latest);
        }
    }

    /** Passes on the offsets that have changed since the last call. */
    void store(BiConsumer<String, @Nullable String> offsets) {
        listDeliveries();
        if (!isHeadStored) {
            String numbers = earlier.stream().map(String::valueOf).collect(joining(","));
            offsets.accept(
                    HEAD + number,
                    "since " + sinceMs + " uncompared 0 earlier " + (earlier.isEmpty() ? "none" : numbers));
            isHeadStored = true;
        }
        if (hasNewRepeats) {
            offsets.accept(
                    REPEATS + number,
                    repeats.values().stream().map(Span::toString).collect(joining(" ")));
            hasNewRepeats = false;
        }
        while (storedSpans < spans.size()) {
            int page = storedSpans / SPANS_PER_PAGE;
            storedSpans = Math.min(spans.size(), (page + 1) * SPANS_PER_PAGE);
            List<Span> ofPage = spans.subList(page * SPANS_PER_PAGE, storedSpans);
            offsets.accept(pageKey(page), ofPage.stream().map(Span::toString).collect(joining(" ")));
        }
    }

    /** Deletes all offsets of this reading. */
    void delete(BiConsumer<String, @Nullable String> offsets) {
        offsets.accept(HEAD + number, null);
        if (hasRepeats()) {
            offsets.accept(REPEATS + number, null);
        }
        for (int page = 0; page * SPANS_PER_PAGE < spans.size(); page++) {
            offsets.accept(pageKey(page), null);
        }
    }
}
