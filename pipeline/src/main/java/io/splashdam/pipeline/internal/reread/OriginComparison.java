package io.splashdam.pipeline.internal.reread;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.Printable;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.task.SourceTopic;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares the records that a source has in its topic with those that its origin has now. It reads both once, and changes nothing.
 * Used by one thread.
 */
public final class OriginComparison {

    /** A source may lose this many records without a question. */
    private static final int HARMLESS_RECORDS = 100;

    /** It may also lose one in this many. */
    private static final int HARMLESS_SHARE = 10;

    private final Origin origin;
    private final ConnectorDefinition source;
    private final InputTopic topic;
    private final InputReview review;
    private final boolean isTable;

    private final RecordBag present = new RecordBag();
    private final RecordBag presentKeys = new RecordBag();

    /** The keys of the rows that the table has from this source. Earlier versions and deleted rows do not count. */
    private final Set<Long> rows = new HashSet<>();

    /** The offset of the first record of each partition that is gone. */
    private final Map<TopicPartition, Long> firstGone = new HashMap<>();

    /** Tells for the name of each file whether the origin still has the file, or one of its records. */
    private final Map<String, Boolean> remainsByFile = new HashMap<>();

    /** Null until the first record of the origin has been read. */
    private @Nullable SameRecords same;

    private @Nullable SourceRecord firstPresent;

    /** The place and the reason of the first record of the origin that cannot be parsed. */
    private String firstUnreadable = "";

    private long unreadable;
    private long replaced;
    private long gone;
    private long others;

    /** True if the topic keeps a line of a file that a feed no longer has. */
    private boolean keepsLines;

    private OriginComparison(Origin origin, InputReview review, InputTopic topic) {
        this.topic = topic;
        this.origin = origin;
        this.source = origin.source();
        this.review = review;
        this.isTable = origin.use().isTable();
    }

    /** @throws IOException if the origin cannot be read */
    public static OriginComparison of(Origin origin, InputReview review, InputTopic topic) throws IOException {
        var comparison = new OriginComparison(origin, review, topic);
        origin.read(review.offsets(), new DryReading(comparison::onPresent, comparison::onUnreadable));
        topic.readHistory(comparison::onStored);
        return comparison;
    }

    private void onPresent(SourceRecord record) {
        if (record.value() == null) {
            // A source that keeps its keys repeats the deletions of rows.
            return;
        }
        if (same == null) {
            firstPresent = record;
            same = topic.first(stored -> stored.value() != null && isSelected(stored))
                    .map(stored -> SameRecords.inColumnsOf(stored, record))
                    .orElse(SameRecords.EQUAL);
        }
        present.add(same.hash(record));
        noteFile(record, true);
        if (review.kind() == InputReview.Kind.KEYED_FEED) {
            presentKeys.add(keyOf(record));
        }
    }

    private void onUnreadable(String place, String reason) {
        if (unreadable++ == 0) {
            firstUnreadable = Printable.line(place + ": " + reason);
        }
    }

    private void onStored(long offset, SourceRecord record) {
        if (!isReplaced(record)) {
            others++;
            keepsLines = keepsLines
                    || (review.kind() != InputReview.Kind.MIRROR && LineHeader.fileOf(record.headers()) != null);
        } else if (record.value() == null) {
            rows.remove(keyOf(record));
        } else {
            replaced++;
            boolean remains = present.take(columns().hash(record)) >= 0;
            noteFile(record, remains);
            if (!remains) {
                gone++;
                firstGone.putIfAbsent(new TopicPartition(topic.name(), record.partition()), offset);
            }
            if (isTable) {
                rows.add(keyOf(record));
            }
        }
    }

    private void noteFile(SourceRecord record, boolean remains) {
        if (review.kind() == InputReview.Kind.MIRROR
                && !isTable
                && LineHeader.fileOf(record.headers()) instanceof String file) {
            remainsByFile.merge(file, remains, Boolean::logicalOr);
        }
    }

    /** Returns the name of a file that a mirror has lost with all its events. It may read the origin and the topic again. */
    public Optional<String> lostFile() {
        if (remainsByFile.containsValue(false) && changed() > 0) {
            try (SameEvents events = compareEvents()) {
                topic.readHistory((_, record) -> {
                    if (isReplaced(record) && events.isPresent(record)) {
                        noteFile(record, true);
                    }
                });
            }
        }
        return remainsByFile.entrySet().stream()
                .filter(file -> !file.getValue())
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    /** Returns the first record with a value that the origin has now. */
    Optional<SourceRecord> firstPresent() {
        return Optional.ofNullable(firstPresent);
    }

    /** Returns which records have the same content. */
    SameRecords columns() {
        return same == null ? SameRecords.EQUAL : same;
    }

    /** Returns the number of events that may have been corrected. */
    private long changed() {
        return isTable ? 0 : Math.min(gone, present.left());
    }

    /** Returns true if a reader with these offsets has passed a record that is gone. It has not if it has stopped at a bad value. */
    public boolean hasPassedGoneRecord(Map<TopicPartition, Long> offsets) {
        return firstGone.entrySet().stream()
                .anyMatch(first -> first.getValue() < offsets.getOrDefault(first.getKey(), 0L));
    }

    /** Returns an empty set of events that knows their ids, unless no event can have been corrected. */
    SameEvents newEvents() {
        Function<SourceRecord, byte @Nullable []> ids = record -> null;
        if (changed() > 0 && source.source() instanceof RereadableSourceConnector rereadable) {
            ids = review.kind() == InputReview.Kind.KEYED_FEED ? SourceRecord::key : rereadable.eventIds();
        }
        return new SameEvents(ids, topic.cluster().logClient().partitionCount(topic.name()));
    }

    private static long keyOf(SourceRecord record) {
        return RecordBag.hash(record.key(), null);
    }

    /** Returns true if the new reading takes the place of a record of the topic. */
    boolean isReplaced(SourceRecord record) {
        return isSelected(record)
                && (review.kind() != InputReview.Kind.KEYED_FEED || presentKeys.contains(keyOf(record)));
    }

    /** After an interrupted rewrite, only its marks show which old records the source had selected. */
    private boolean isSelected(SourceRecord record) {
        CopyHeader copy = CopyHeader.of(record.headers());
        return (copy != null && copy.isReplaced()) || review.isReplaced().test(record);
    }

    ConnectorDefinition source() {
        return source;
    }

    SourceTopic use() {
        return origin.use();
    }

    /** Returns the offsets from which the source reads its origin again. */
    Map<String, String> offsets() {
        return review.offsets();
    }

    /** Returns true if the new readings of some sources of one topic replace all its records. */
    public static boolean replaceAll(List<OriginComparison> sources, InputTopic topic) {
        if (sources.size() == 1) {
            return sources.get(0).others == 0;
        }
        var kept = new LongAdder();
        topic.readHistory(
                (offset, record) -> kept.add(sources.stream().anyMatch(each -> each.isReplaced(record)) ? 0 : 1));
        return kept.sum() == 0;
    }

    /** Describes a loss that the user has to allow, without a final period. */
    public Optional<String> loss() {
        if (review.kind() == InputReview.Kind.KEYED_FEED) {
            return Optional.of(gone)
                    .filter(count -> count > 0)
                    .map(count -> count(count, "earlier version")
                            + " of its rows would be lost, so past events would be joined with the present rows");
        }
        long before = isTable ? rows.size() : replaced;
        long fewer = before - present.size();
        boolean hasShrunk = fewer > 0 && (present.size() == 0 || isMany(fewer, before));
        if (!hasShrunk) {
            return Optional.empty();
        }
        String cause = unreadable == 0
                ? "it has " + count(present.size(), "record") + " instead of " + before
                : "it cannot read " + count(unreadable, "record") + " (" + firstUnreadable + "), and has "
                        + present.size() + " instead of " + before;
        return Optional.of(cause + ", so " + fewer + " would be lost");
    }

    /**
     * Says so if changed events would not keep their places in the topic. Reads the origin and the topic again if events have changed.
     *
     * @param isAlone false if other sources of the topic are read again too. Their ids cannot be told apart
     */
    public Optional<String> unrecognizedChanges(boolean isAlone) {
        if (changed() == 0) {
            return Optional.empty();
        }
        String unknown = "up to " + changed() + " of its " + replaced + " records have changed";
        if (!isAlone) {
            return Optional.of(unknown + " together with those of another source");
        }
        try (SameEvents events = compareEvents()) {
            if (!events.hasIds()) {
                return Optional.of(unknown + ", which have no ids (for files, declare them with id=COLUMNS"
                        + PipelineRemedies.inJava("identifiedBy") + ")");
            }
            long exchanged = Math.min(changed(), events.exchanged());
            if (isMany(exchanged, replaced)) {
                return Optional.of(exchanged + " of its " + replaced + " records have changed");
            }
            return Optional.of(events.moved() + " of its records have got a key of another partition")
                    .filter(any -> events.moved() > 0);
        }
    }

    private SameEvents compareEvents() {
        SameEvents events = newEvents();
        try {
            origin.read(review.offsets(), events::addPresent);
            topic.readHistory((offset, record) -> {
                if (isReplaced(record)) {
                    events.addStored(record);
                }
            });
            return events;
        } catch (IOException e) {
            events.close();
            throw new PipelineException(PipelineException.Reason.FAILED, source + ": " + e.getMessage(), e);
        }
    }

    private static boolean isMany(long count, long total) {
        return count > HARMLESS_RECORDS && count > total / HARMLESS_SHARE;
    }

    /** Returns a text such as {@code 3 files with 1.2 MB: 1 record gone, 2 new}. */
    public String describe() {
        return review.input() + ": " + count(gone, "record") + " gone, " + present.left() + " new"
                + (others == 0
                        ? ""
                        : "; topic " + source.topic() + " keeps " + count(others, "record")
                                + " that this input does not contain")
                + (keepsLines
                        ? ". A feed keeps deleted lines and files; to cancel one line, put it back with a correction."
                                + " If the files have all records that should count, declare a mirror, and recalculate"
                        : "");
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
