package io.splashdam.console.errors;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.User;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.UnavailableException;
import io.splashdam.console.snapshot.Snapshot;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the indexes of all dead letter topics up to date, and handles their letters. Thread-safe. */
final class DeadLetters {
    /** A letter takes about 100 bytes. A topic may use half of what the others leave, but always gets a minimum. */
    private static final int MAX_LETTERS = 100_000;

    private static final int MIN_LETTERS = 100;

    /** A cause takes up to 2 kB. They are divided like the letters. */
    private static final int MAX_CAUSES = 400;

    private static final int MIN_CAUSES = 4;
    private static final int MAX_TOPICS = 200;
    private static final long MAX_WAIT_MS = 3_000;
    private static final long CATCH_UP_MS = 600;

    private final LetterLog log;
    private final Readers readers;
    private final Ledger ledger;

    private final Interests interests = new Interests();
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Map<UUID, LetterIndex> indexes = new HashMap<>();

    /** The versions of a topic and of the ledger for which its summary needs no update. */
    private final Map<UUID, List<Long>> versions = new HashMap<>();

    /** Is read without the lock. */
    private final Map<UUID, TopicErrors> summaries = new ConcurrentHashMap<>();

    private volatile String problem = "";

    DeadLetters(LetterLog log, Readers readers) {
        this.log = log;
        this.readers = readers;
        ledger = new Ledger(log, readers);
    }

    Stream<TopicErrors> summaries() {
        return summaries.values().stream().sorted(Comparator.comparing(TopicErrors::topic));
    }

    /** Makes sure that topics of this user are among those that are examined. */
    void prefer(User user) {
        interests.add(user);
    }

    /** Returns why topics may be missing or out of date, or an empty text. */
    String problem() {
        return problem.isEmpty() && !log.isComplete() ? "The search for dead letter topics is still running." : problem;
    }

    /** Reads what has changed. The search for further topics takes about {@code maxMs} at most. */
    void refresh(Snapshot snapshot, long maxMs) {
        lock.lock();
        try {
            List<LetterLog.Found> topics = log.find(snapshot, Readers.timer(maxMs));
            List<LetterLog.Found> examined = interests.choose(topics, MAX_TOPICS);
            Set<UUID> ids = examined.stream().map(topic -> topic.image().id()).collect(Collectors.toSet());
            Stream.of(indexes, versions, summaries)
                    .forEach(map -> map.keySet().removeIf(id -> !ids.contains(id) || !log.exists(id)));
            BooleanSupplier hasTime = Readers.timer(CATCH_UP_MS);
            // A topic with expensive records only gets the time that the others leave.
            examined.stream()
                    .sorted(Comparator.comparingLong(
                            topic -> indexOf(topic.image()).spentNs()))
                    .forEach(topic -> updateIfChanged(topic, hasTime));
            ledger.forgetUnknownTopics();
            problem = topics.size() > MAX_TOPICS ? "Only " + MAX_TOPICS + " dead letter topics are examined." : "";
        } catch (UnavailableException e) {
            problem = "The list is out of date, because " + Objects.requireNonNullElse(log.ledger(), "a topic")
                    + " cannot be read: " + e.reason() + ".";
        } finally {
            lock.unlock();
        }
    }

    private void updateIfChanged(LetterLog.Found topic, BooleanSupplier hasTime) {
        List<Long> version = topic.version();
        if (!version.equals(versions.get(topic.image().id())) && update(topic.image(), hasTime)) {
            versions.put(topic.image().id(), version);
        }
    }

    /** Returns false if a further update could find more letters. */
    private boolean update(TopicImage topic, BooleanSupplier hasTime) {
        LetterIndex index = indexOf(topic);
        ledger.catchUp();
        TopicErrors summary = index.update(
                topic,
                readers.open(topic),
                Math.max(
                        MIN_LETTERS,
                        share(MAX_LETTERS, index, each -> each.letters().size())),
                Math.max(MIN_CAUSES, share(MAX_CAUSES, index, LetterIndex::causeCount)),
                hasTime);
        summaries.put(topic.id(), summary);
        return index.isUpToDate();
    }

    private int share(int limit, LetterIndex own, ToIntFunction<LetterIndex> size) {
        return (limit - indexes.values().stream().mapToInt(size).sum() + size.applyAsInt(own)) / 2;
    }

    private LetterIndex indexOf(TopicImage topic) {
        return indexes.computeIfAbsent(topic.id(), id -> {
            ledger.onNewTopic();
            return new LetterIndex(ledger);
        });
    }

    /**
     * Handles selected letters in one transaction.
     *
     * @param replays checks the permissions for a group, and returns its replay, or nothing to dismiss the letters
     */
    Handled handle(TopicImage topic, Selection selection, Function<Cause, Optional<Replay>> replays) {
        if (!tryLock()) {
            throw Refusal.unavailable("Other dead letters are being handled, so try again.");
        }
        try {
            if (!indexes.containsKey(topic.id())) {
                throw Refusal.notFound("No dead letters have been found in this topic.");
            }
            boolean isUpToDate = update(topic, Readers.timer(CATCH_UP_MS));
            LetterIndex index = indexOf(topic);
            if (!isUpToDate) {
                throw Refusal.unavailable("The dead letters have not been read completely, so try again.");
            }
            List<Letter> selected = index.select(selection);
            return selected.isEmpty()
                    ? Handled.withoutReplay(0)
                    : commit(topic, selection, replays.apply(selected.get(0).cause()));
        } finally {
            lock.unlock();
        }
    }

    private Handled commit(TopicImage topic, Selection selection, Optional<Replay> replay) {
        ledger.create();
        try (LedgerTransaction transaction = log.openTransaction()) {
            // Another node may have handled letters until this transaction began.
            ledger.catchUpTo(transaction.begin());
            LetterIndex index = indexOf(topic);
            index.removeHandled(topic.id());
            List<Letter> selected = index.select(selection);
            replay.ifPresent(each -> each.run(selected, transaction));
            List<Letter> handled = replay.map(each ->
                            index.letters().stream().filter(each::covers).toList())
                    .orElse(selected);
            ledger.entries(topic.id(), handled).forEach(entry -> transaction.append(ledger.name(), 0, entry));
            transaction.commit();
            // The next list must not wait for a snapshot that shows the change.
            versions.remove(topic.id());
            return replay.map(each -> each.result(handled.size())).orElse(Handled.withoutReplay(handled.size()));
        }
    }

    private boolean tryLock() {
        try {
            return lock.tryLock(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
