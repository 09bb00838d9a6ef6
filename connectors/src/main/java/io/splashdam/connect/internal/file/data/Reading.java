package io.splashdam.connect.internal.file.data;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lists the records that a file has held from its beginning up to its position, in their order. A feed begins another reading
 * when the file is overwritten. Owned by one thread.
 *
 * <pre>
 *   event-reading:N     since MS uncompared COUNT earlier N,N,…
 *   event-spans:N:PAGE  {@link Span}s. A file that has only grown has one; a file that was sorted again can have one for each record
 * </pre>
 */
final class Reading {
    static final String HEAD = "event-reading:";
    static final String SPANS = "event-spans:";

    /** Each commit writes the last page again. */
    private static final int SPANS_PER_PAGE = 200;

    private final long number;
    private final long sinceMs;
    private final long uncompared;
    private final List<Long> earlier;
    private final List<Span> spans = new ArrayList<>();
    private long count;
    private long delivered;

    /** The number of the latest deliveries that are not in the spans yet. */
    private long unlisted;

    private boolean isHeadStored;
    private int storedSpans;

    /**
     * @param uncompared the number of records at the beginning of the file that count as new, because the user has asked to read
     *     them again
     * @param earlier the readings with which the records are compared, beginning with the latest
     */
    Reading(long number, long sinceMs, long uncompared, List<Long> earlier) {
        this.number = number;
        this.sinceMs = sinceMs;
        this.uncompared = uncompared;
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
        Reading reading = new Reading(number, Long.parseLong(words[1]), Long.parseLong(words[3]), earlier);
        String page = offsets.get(reading.pageKey(0));
        for (int next = 1; page != null; next++) {
            Arrays.stream(page.split(" ", -1)).map(Span::parse).forEach(reading::add);
            page = offsets.get(reading.pageKey(next));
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

    long uncompared() {
        return uncompared;
    }

    List<Long> earlier() {
        return earlier;
    }

    /** Returns true if the file has been overwritten, so that its records are compared with earlier ones. */
    boolean isCompared() {
        return !earlier.isEmpty();
    }

    List<Span> spans() {
        listDeliveries();
        return Collections.unmodifiableList(spans);
    }

    /** Returns the number of records, without the rejected lines. */
    long count() {
        return count + unlisted;
    }

    /** Returns true if the file has had a record that no earlier reading had. */
    boolean hasDelivered() {
        return delivered + unlisted > 0;
    }

    /** Returns the id that the next new record gets. */
    long nextId() {
        return (number << Integer.SIZE) + delivered + unlisted;
    }

    /** Notes that the topic has received the record with the {@link #nextId}. */
    void onDelivered() {
        unlisted++;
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
                    "since " + sinceMs + " uncompared " + uncompared + " earlier "
                            + (earlier.isEmpty() ? "none" : numbers));
            isHeadStored = true;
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
        for (int page = 0; page * SPANS_PER_PAGE < spans.size(); page++) {
            offsets.accept(pageKey(page), null);
        }
    }

    /** Returns the spans without some records, and without the rejected lines. */
    List<Span> without(RecordIds removed) {
        return spans().stream()
                .flatMap(span -> removed.divide(span).stream())
                .filter(slice -> removed.indexOf(slice.first()) < 0)
                .toList();
    }
}
