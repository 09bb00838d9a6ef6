package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LetterTopicNames;
import io.splashdam.streams.engine.log.LogClient;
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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Passes replayed dead letters to the {@code retry} steps of a thread's tasks (docs/internals/design/errors.md). The
 * console writes them to a topic with one partition:
 *
 * <pre>
 *   STEP-replay    key: TASK_PARTITION/CHANGELOG_TOPIC_ID    value, timestamp, headers: those of the letter
 * </pre>
 *
 * <p>Owned by the stream thread. The topics are read in the background.
 */
final class Replays {
    private static final RepeatLog log = RepeatLog.of(Replays.class);

    /** Holds the key of the letter. */
    private static final String KEY_HEADER = "splashdam.retry.key";

    private static final long POLL_MS = 2_000;

    private final LogClient logClient;
    private final LetterTopicNames letterTopics;
    private List<ReplayTarget> targets = List.of();
    private @Nullable Executor background;
    private Runnable wakeup = () -> {};
    private @Nullable CompletableFuture<Response> request;
    private long requestedMs;
    private long requests;

    /** The number of the last request that has found nothing. */
    private long emptyRequest;

    /** @param letters by the keys of their records */
    private record Page(Map<String, List<Letter>> letters, Cursor next) {}

    /** @param isComplete false if a topic could not be read */
    private record Response(Map<Cursor, Page> pages, boolean isComplete) {}

    Replays(LogClient logClient, String applicationId) {
        this.letterTopics = new LetterTopicNames(logClient, applicationId);
        this.logClient = logClient;
    }

    void attach(Executor reader, Runnable onRead) {
        background = reader;
        wakeup = onRead;
    }

    void setTasks(List<Task> tasks) {
        targets = tasks.stream().flatMap(Task::replayTargets).toList();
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
        targets.stream().map(ReplayTarget::letterTopic).filter(Objects::nonNull).forEach(letterTopics::add);
        Set<Cursor> cursors = targets.stream().map(ReplayTarget::cursor).collect(Collectors.toSet());
        request = CompletableFuture.supplyAsync(() -> readAll(cursors), reader);
        var _ = request.thenAccept(response -> {
            if (response.isComplete()) {
                wakeup.run();
            }
        });
        requests++;
    }

    /** Returns a test for whether the steps have received all letters that have been replayed until now. */
    BooleanSupplier check() {
        long before = requests;
        return () -> targets.isEmpty()
                || (hasFoundNothingSince(before) && targets.stream().noneMatch(ReplayTarget::hasDueRecords));
    }

    /** Makes its own requests, because a paused thread does not poll. */
    private boolean hasFoundNothingSince(long before) {
        if (request != null && request.isDone() && request.join().pages().isEmpty()) {
            deliver(request.join());
            request = null;
        }
        if (request == null && emptyRequest <= before && background != null) {
            beginRequest(background);
        }
        return emptyRequest > before;
    }

    /** A task that has been restored since the request began takes only a page that begins at its own cursor. */
    private boolean deliver(Response response) {
        if (response.pages().isEmpty() && response.isComplete()) {
            emptyRequest = requests;
        }
        for (ReplayTarget target : targets) {
            Page page = response.pages().get(target.cursor());
            if (page != null) {
                target.replay(page.letters().getOrDefault(target.key(), List.of()), page.next());
            }
        }
        return !response.pages().isEmpty();
    }

    private Response readAll(Set<Cursor> cursors) {
        Map<Cursor, Page> pages = new HashMap<>();
        try {
            cursors.forEach(cursor -> pages.computeIfAbsent(cursor, this::read));
            return new Response(pages, true);
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                log.warn("Replayed dead letters wait until their topic can be read: {}", e.getMessage());
            }
            // Without the permission to see the topic, an application could never catch up.
            return new Response(pages, e.getCause() instanceof AuthorizationException);
        }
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
            return next <= offset ? null : new Page(letters.byKey, new Cursor(cursor.step(), topicId, next));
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
