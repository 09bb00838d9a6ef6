package io.splashdam.console.errors;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.console.http.User;
import io.splashdam.console.messages.Content;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.Topics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Adds dead letters to a transaction, as many as one request can handle. */
abstract class Replay {
    private static final int MAX_LETTERS = 1_000;
    private static final long MAX_BYTES = 1 << 20;
    private static final long MAX_MS = 1_000;

    final Topics topics;
    final TopicImage target;
    final Selection selection;
    private final Topics.Limits limits;
    private final User user;
    private final TopicReader letters;
    private final Set<Letter.Origin> written = new HashSet<>();
    private final Map<String, Integer> refused = new TreeMap<>();
    private final List<Letter> unverified = new ArrayList<>();
    private long bytes;
    private @Nullable Position next;

    Replay(Topics topics, User user, TopicReader letters, TopicImage target, Selection selection) {
        this.topics = topics;
        this.limits = topics.limits(target);
        this.user = user;
        this.letters = letters;
        this.target = target;
        this.selection = selection;
    }

    /** Returns the partition of the target that receives a letter. */
    abstract int partition(Letter letter);

    /** Returns the record that replays a letter, or the result of {@link #refuse} or {@link #leaveUnverified}. */
    abstract @Nullable NewRecord prepare(Letter letter, NewRecord dead);

    /** Returns the only reader of the target that takes the replay of a letter, or an empty text if all do. */
    String recipient(Letter letter) {
        // Compaction removes the original, so a reader that passed over the copy could miss both.
        return limits.isCompacted() ? "" : letter.recipient();
    }

    void run(List<Letter> selected, LedgerTransaction transaction) {
        BooleanSupplier hasTime = Readers.timer(MAX_MS);
        for (Letter letter : selected) {
            if (written.size() == MAX_LETTERS || bytes >= MAX_BYTES || !hasTime.getAsBoolean()) {
                next = letter.position();
                return;
            }
            NewRecord record = covers(letter) ? null : recordOf(letter);
            if (record != null) {
                transaction.append(target.name(), partition(letter), record);
                written.add(letter.origin(recipient(letter)));
                int size = record.toBatch().remaining();
                bytes += size;
                user.charge(QuotaType.PRODUCE, size);
            }
        }
    }

    /** Returns whether the original record of a letter has been replayed, possibly for another letter. */
    boolean covers(Letter letter) {
        return written.contains(letter.origin(recipient(letter))) || written.contains(letter.origin(""));
    }

    Handled result(int count) {
        // A newer letter may have replayed the same record.
        unverified.removeIf(this::covers);
        return new Handled(count, written.size(), unverified.size(), refused, next);
    }

    private @Nullable NewRecord recordOf(Letter letter) {
        NewRecord dead = letters.find(
                letter.position().partition(),
                letter.position().offset(),
                (record, outcome) -> NewRecord.copyOf(record));
        NewRecord record = dead == null ? refuse("The dead letter has been deleted.") : prepare(letter, dead);
        String obstacle = record == null ? null : record.obstacle(limits, target, partition(letter));
        return obstacle == null ? record : refuse(obstacle);
    }

    /** Returns the value of a letter, or the one that the user has edited. */
    byte @Nullable [] value(NewRecord dead) {
        return selection.value() == null ? dead.value() : Content.Input.parse(selection.value(), "value");
    }

    @Nullable
    NewRecord leaveUnverified(Letter letter) {
        unverified.add(letter);
        return null;
    }

    @Nullable
    NewRecord refuse(String reason) {
        refused.merge(reason, 1, Integer::sum);
        return null;
    }
}
