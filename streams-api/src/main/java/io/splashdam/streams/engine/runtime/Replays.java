package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.ReplayTarget.Cursor;
import io.splashdam.streams.engine.operator.ReplayTarget.Letter;
import io.splashdam.streams.engine.task.Task;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes replayed dead letters to the {@code retry} steps of a thread's tasks (ADR 103). The console writes them to a
 * topic with one partition:
 *
 * <pre>
 *   STEP-replay    key: CHANGELOG_TOPIC_ID/TASK_PARTITION    value, timestamp, headers: those of the letter
 * </pre>
 *
 * <p>Owned by the stream thread. The topics are read in the background.
 */
final class Replays {
    private static final Logger log = LoggerFactory.getLogger(Replays.class);

    /** Holds the key of the letter. */
    private static final String KEY_HEADER = "splashdam.retry.key";

    private static final long POLL_MS = 2_000;

    private final LogClient logClient;
    private List<Target> targets = List.of();
    private @Nullable Executor background;
    private Runnable wakeup = () -> {};
    private @Nullable CompletableFuture<Map<Cursor, Page>> request;
    private long requestedMs;
    private long requests;

    /** The number of the last request that has found nothing. */
    private long emptyRequest;

    private volatile boolean isFailing;

    private record Target(int partition, ReplayTarget step) {}

    /** @param letters by the keys of their records */
    private record Page(String changelogId, Map<String, List<Letter>> letters, Cursor next) {
        /** Letters for an earlier changelog are skipped, because a reset has processed their records again. */
        List<Letter> of(int partition) {
            return letters.getOrDefault(changelogId + "/" + partition, List.of());
        }
    }

    Replays(LogClient logClient) {
        this.logClient = logClient;
    }

    void attach(Executor reader, Runnable onRead) {
        background = reader;
        wakeup = onRead;
    }

    void setTasks(List<Task> tasks) {
        targets = tasks.stream()
                .flatMap(task ->
                        task.replayTargets().map(step -> new Target(task.id().partition(), step)))
                .toList();
    }

    /** Passes on what has been read, and starts the next request if it is due. Returns true if a store has changed. */
    boolean poll(long nowMs) {
        if (targets.isEmpty() || background == null || (request != null && !request.isDone())) {
            return false;
        }
        boolean hasChanged = request != null && deliver(request.join());
        request = null;
        if (hasChanged || Math.abs(nowMs - requestedMs) >= POLL_MS) {
            beginRequest(background);
            requestedMs = nowMs;
        }
        return hasChanged;
    }

    private void beginRequest(Executor reader) {
        Set<Cursor> cursors =
                targets.stream().map(target -> target.step().cursor()).collect(Collectors.toSet());
        request = CompletableFuture.supplyAsync(() -> readAll(cursors), reader);
        var unused = request.thenRun(wakeup);
        requests++;
    }

    /** Returns a test for whether the steps have received all letters that have been replayed until now. */
    BooleanSupplier check() {
        long before = requests;
        return () -> targets.isEmpty()
                || (hasFoundNothingSince(before)
                        && targets.stream().noneMatch(target -> target.step().hasDueRecords()));
    }

    /** Makes its own requests, because a paused thread does not poll. */
    private boolean hasFoundNothingSince(long before) {
        if (request != null && request.isDone() && request.join().isEmpty()) {
            emptyRequest = requests;
            request = null;
        }
        if (request == null && emptyRequest <= before && background != null) {
            beginRequest(background);
        }
        return emptyRequest > before;
    }

    /** A task that has been restored since the request began takes only a page that begins at its own cursor. */
    private boolean deliver(Map<Cursor, Page> pages) {
        if (pages.isEmpty()) {
            emptyRequest = requests;
            return false;
        }
        for (Target target : targets) {
            Page page = pages.get(target.step().cursor());
            if (page != null) {
                target.step().replay(page.of(target.partition()), page.next());
            }
        }
        return true;
    }

    private Map<Cursor, Page> readAll(Set<Cursor> cursors) {
        Map<Cursor, Page> pages = new HashMap<>();
        try {
            cursors.forEach(cursor -> pages.computeIfAbsent(cursor, this::read));
            isFailing = false;
        } catch (RuntimeException e) {
            if (!isFailing && !Thread.currentThread().isInterrupted()) {
                log.warn("Replayed dead letters wait until their topic can be read: {}", e.getMessage());
            }
            isFailing = true;
        }
        return pages;
    }

    /** Returns null if there are no further records. */
    private @Nullable Page read(Cursor cursor) {
        String topic = cursor.step() + ReplayTarget.TOPIC_SUFFIX;
        String topicId = logClient.topicId(topic);
        long offset = topicId.equals(cursor.topicId()) ? cursor.offset() : 0;
        if (topicId.isEmpty() || logClient.endOffset(new TopicPartition(topic, 0)) <= offset) {
            return null;
        }
        try (ChangelogReader reader = logClient.changelog(topic, 0)) {
            long from = Math.max(offset, reader.beginningOffset());
            var letters = new Letters();
            long next = from < reader.endOffset() ? reader.read(from, letters) : from;
            return next <= offset
                    ? null
                    : new Page(
                            logClient.topicId(cursor.step() + "-changelog"),
                            letters.byKey,
                            new Cursor(cursor.step(), topicId, next));
        }
    }

    private static final class Letters implements ChangelogReader.RecordReceiver {
        private final Map<String, List<Letter>> byKey = new HashMap<>();
        private final List<Header> headers = new ArrayList<>();
        private byte @Nullable [] letterKey;

        @Override
        public boolean needsHeaders() {
            return true;
        }

        @Override
        public void acceptHeader(String name, byte @Nullable [] value) {
            if (name.equals(KEY_HEADER)) {
                letterKey = value;
            } else {
                headers.add(new RecordHeader(name, value));
            }
        }

        @Override
        public void accept(
                long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            byte[] letterValue = valueLength < 0 ? null : Arrays.copyOfRange(value, valueAt, valueAt + valueLength);
            byKey.computeIfAbsent(new String(key, keyAt, keyLength, StandardCharsets.UTF_8), any -> new ArrayList<>())
                    .add(new Letter(timestampMs, letterKey, letterValue, List.copyOf(headers)));
            headers.clear();
            letterKey = null;
        }
    }
}
