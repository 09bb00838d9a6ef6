package io.splashdam.console.errors;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.record.RecordView;
import io.splashdam.console.read.Gap;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.UnavailableException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Holds the open dead letters of one topic, without their content. Each record is read once. */
final class LetterIndex {
    /** Further messages are not distinguished. At twice this number, the topic is not read any further. */
    static final int MAX_CAUSES = 50;

    private final Ledger ledger;
    private final ArrayList<Letter> letters = new ArrayList<>();
    private final Map<Cause, Cause> causes = new HashMap<>();
    private final Map<Integer, Long> ends = new HashMap<>();
    private long ledgerPosition;
    private String skipped = "";
    private int capacity;
    private int causeCapacity;
    private long spentNs;
    private boolean isUpToDate;

    LetterIndex(Ledger ledger) {
        this.ledger = ledger;
    }

    List<Letter> letters() {
        return letters;
    }

    int causeCount() {
        return causes.size();
    }

    /** Returns how long the updates have taken. */
    long spentNs() {
        return spentNs;
    }

    /** Returns the selected letters in the order of their positions. */
    List<Letter> select(Selection selection) {
        Cause cause = causes.keySet().stream()
                .filter(each -> each.id().equals(selection.group()))
                .findAny()
                .orElse(null);
        return letters.stream()
                .filter(letter -> letter.cause().equals(cause) && selection.includes(letter.position()))
                .sorted(Comparator.comparing(Letter::position))
                .toList();
    }

    /** Returns whether the last update has read all that fits. */
    boolean isUpToDate() {
        return isUpToDate;
    }

    private boolean isFull() {
        return letters.size() >= capacity || causes.size() >= causeCapacity;
    }

    /** Removes the letters that have been handled or deleted, and adds new ones up to these totals. */
    TopicErrors update(TopicImage topic, TopicReader reader, int maxLetters, int maxCauses, BooleanSupplier hasTime) {
        long startNs = System.nanoTime();
        causeCapacity = Math.min(2 * MAX_CAUSES, maxCauses);
        capacity = maxLetters;
        removeHandled(topic.id());
        long unexamined = 0;
        String problem = "";
        for (int partition = 0; partition < topic.partitions(); partition++) {
            try {
                unexamined += read(topic.id(), partition, reader, hasTime);
            } catch (UnavailableException e) {
                problem = "Partition " + partition + " cannot be read: " + e.reason() + ".";
            }
        }
        spentNs += System.nanoTime() - startNs;
        isUpToDate = problem.isEmpty() && (unexamined == 0 || isFull());
        return new TopicErrors(
                topic.name(),
                topic.id(),
                letters.size(),
                TopicErrors.group(letters),
                Map.copyOf(ends),
                unexamined,
                problem.isEmpty() ? skipped : problem);
    }

    void removeHandled(UUID topicId) {
        if (ledgerPosition != ledger.position()) {
            ledgerPosition = ledger.position();
            remove(letter -> ledger.isHandled(topicId, letter.position()));
        }
    }

    private void remove(Predicate<Letter> isGone) {
        if (letters.removeIf(isGone)) {
            letters.trimToSize();
            causes.clear();
            letters.forEach(letter -> causes.put(letter.cause(), letter.cause()));
        }
    }

    /** Returns the number of offsets that remain. */
    private long read(UUID topicId, int partition, TopicReader reader, BooleanSupplier hasTime) {
        long start = reader.start(partition);
        long end = reader.stableEnd(partition);
        remove(letter ->
                letter.position().partition() == partition && letter.position().offset() < start);
        long reached = reader.read(partition, ends.merge(partition, start, Math::max), end, new TopicReader.Visitor() {
            @Override
            public void onRecord(RecordView record, Outcome outcome) {
                var position = new Position(partition, record.offset());
                if (!LetterIndex.this.isFull()) {
                    ends.put(partition, record.offset() + 1);
                    if (!outcome.isUncommitted() && !ledger.isHandled(topicId, position)) {
                        add(position, record);
                    }
                }
            }

            @Override
            public void onGap(Gap gap) {
                if (!gap.reason().equals(Gap.DELETED)) {
                    skipped = "Partition " + partition + " was not read at offset " + gap.from() + ": " + gap.reason()
                            + ".";
                }
            }

            @Override
            public boolean isFull() {
                return LetterIndex.this.isFull() || !hasTime.getAsBoolean();
            }
        });
        // A full index may have ignored the rest of a batch.
        return Math.max(0, end - ends.merge(partition, isFull() ? start : reached, Math::max));
    }

    private void add(Position position, RecordView record) {
        Failure failure = Failure.of(record);
        Cause cause = failure == null ? Cause.UNKNOWN : Cause.of(failure);
        if (causes.size() >= causeCapacity / 2 && !causes.containsKey(cause)) {
            cause = cause.withAnyMessage();
        }
        letters.add(new Letter(
                position,
                record.timestampMs(),
                causes.computeIfAbsent(cause, first -> first),
                failure == null ? null : failure.topicId(),
                failure == null ? -1 : cause.step().isEmpty() ? failure.partition() : failure.task(),
                failure == null ? -1 : failure.offset(),
                failure == null ? "" : failure.recipient()));
    }
}
