package io.splashdam.console.errors;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.console.messages.Content;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.BlockRows;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.TopicReader;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds dead letters to a transaction. A letter does not always hold the record that was read from its original topic: a
 * retry or a join keeps what it has received from earlier operators. So each letter is compared with the original record,
 * which also provides the headers and the timestamp.
 */
final class Replay {
    private static final int MAX_LETTERS = 1_000;
    private static final long MAX_BYTES = 1 << 20;
    private static final long MAX_MS = 1_000;

    private final Broker broker;
    private final TopicReader letters;
    private final TopicImage target;
    private final TopicReader originals;
    private final Selection selection;
    private final Set<Letter.Origin> written = new HashSet<>();
    private final Map<String, Integer> refused = new TreeMap<>();
    private int unverified;
    private long bytes;
    private @Nullable Position next;

    /** @param rows null unless the record is a block */
    private record Original(
            NewRecord record, Outcome outcome, @Nullable List<RowBlock.Row> rows) {}

    Replay(Broker broker, Readers readers, TopicImage topic, TopicImage target, Selection selection) {
        this.broker = broker;
        this.letters = readers.open(topic);
        this.target = target;
        // The pauses of the other reader cover the work of both.
        this.originals = new TopicReader(broker, target, () -> {});
        this.selection = selection;
    }

    void run(List<Letter> selected, LedgerTransaction transaction) {
        BooleanSupplier hasTime = Readers.timer(MAX_MS);
        for (Letter letter : selected) {
            if (written.size() == MAX_LETTERS || bytes >= MAX_BYTES || !hasTime.getAsBoolean()) {
                next = letter.position();
                return;
            }
            NewRecord record = covers(letter) ? null : prepare(letter);
            if (record != null) {
                transaction.append(target.name(), letter.originalPartition(), record);
                written.add(letter.origin());
                bytes += record.toBatch().remaining();
            }
        }
    }

    /** Returns whether the original record of a letter has been replayed, possibly for another letter. */
    boolean covers(Letter letter) {
        return written.contains(letter.origin());
    }

    Handled result(int count) {
        return new Handled(count, written.size(), unverified, refused, next);
    }

    private @Nullable NewRecord prepare(Letter letter) {
        if (letter.originalPartition() >= target.partitions()) {
            return refuse("The original partition does not exist.");
        }
        NewRecord dead = letters.find(
                letter.position().partition(),
                letter.position().offset(),
                (record, outcome) -> NewRecord.copyOf(record));
        if (dead == null) {
            return refuse("The dead letter has been deleted.");
        }
        Original found = original(letter, dead);
        if (found != null && found.outcome().isUncommitted()) {
            return refuse("The transaction of the original message was aborted or is still open.");
        }
        NewRecord original = found == null ? null : found.record();
        if (original == null && !Boolean.TRUE.equals(selection.unverified())) {
            unverified++;
            return null;
        }
        if (original == null ? dead.key() == null && dead.value() == null : !hasSameContent(dead, original)) {
            return refuse(
                    "The dead letter does not hold the original message, but probably what an operator made of it."
                            + " Republish the original message instead.");
        }
        // With the timestamp of a deleted record, retention could delete the new one before it is read.
        var record = new NewRecord(
                original == null || original.timestampMs() < 0 ? broker.clock().millis() : original.timestampMs(),
                dead.key(),
                selection.value() == null ? dead.value() : Content.Input.parse(selection.value(), "value"),
                original == null ? Failure.withoutOwn(dead.headers()) : original.headers());
        String obstacle = record.obstacle(broker.client(), target, letter.originalPartition());
        return obstacle == null ? record : refuse(obstacle);
    }

    /** The offset of a row is derived from that of its block. The exchange may have changed, so both meanings are tried. */
    private @Nullable Original original(Letter letter, NewRecord dead) {
        long offset = letter.originalOffset();
        Original found = find(letter, offset);
        if (!BlockRows.mayBeIn(target.name())
                || offset < 0
                || (found != null && hasSameContent(dead, found.record()))) {
            return found;
        }
        Original block = find(letter, offset / RowBlock.MAX_ROWS);
        int index = (int) (offset % RowBlock.MAX_ROWS);
        if (block != null) {
            List<RowBlock.Row> rows = block.rows();
            if (rows != null && index < rows.size()) {
                RowBlock.Row row = rows.get(index);
                return new Original(
                        new NewRecord(row.timestampMs(), row.key(), row.value(), row.headers()), block.outcome(), null);
            }
            // A replayed record counts as a block with one row.
            if (index == 0 && hasSameContent(dead, block.record())) {
                return block;
            }
        }
        return found == null || found.rows() != null ? null : found;
    }

    private @Nullable Original find(Letter letter, long offset) {
        return originals.find(
                letter.originalPartition(),
                offset,
                (record, outcome) -> new Original(NewRecord.copyOf(record), outcome, BlockRows.of(record)));
    }

    private static boolean hasSameContent(NewRecord a, NewRecord b) {
        return Arrays.equals(a.key(), b.key()) && Arrays.equals(a.value(), b.value());
    }

    private @Nullable NewRecord refuse(String reason) {
        refused.merge(reason, 1, Integer::sum);
        return null;
    }
}
