package io.splashdam.streams.engine.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LetterTopicNames;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.LetterHeaders;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.task.ReplayedLetter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the compacted topic through which dead letters return to an application. The console writes a record for each letter.
 * The task that processes the letter deletes that record in the same commit, so the topic has exactly the letters that wait.
 *
 * <pre>
 *   APPLICATION_ID-splashdam-replay    key: the position of the letter    headers: see LetterHeaders
 * </pre>
 *
 * <p>Any thread may {@link #read}. The other methods belong to the stream thread.
 */
final class ReplayTopic {
    private static final RepeatLog log = RepeatLog.of(ReplayTopic.class);

    private final String name;
    private final LogClient logClient;
    private final LetterTopicNames letterTopics;
    private @Nullable String createdId;

    /** Brokers log each refusal, so the request is not repeated. */
    private volatile boolean isDenied;

    /**
     * Holds the records behind an offset.
     *
     * @param changes by key, in the order of the topic. The value is empty for a deletion
     * @param logEnd is greater than {@code next} while a transaction is open
     */
    record Page(String topicId, Map<String, Optional<ReplayedLetter>> changes, long next, long logEnd) {
        static final Page NONE = new Page("", Map.of(), 0, 0);
    }

    ReplayTopic(String applicationId, LogClient logClient) {
        this.letterTopics = new LetterTopicNames(logClient, applicationId);
        this.name = applicationId + LetterHeaders.TOPIC_SUFFIX;
        this.logClient = logClient;
    }

    /**
     * Creates the topic for the first dead letter. Returns its id, or an empty text if that is not allowed.
     *
     * @param letterTopic receives the letter
     */
    String create(String letterTopic) {
        try {
            if (createdId == null) {
                logClient.createTopicIfAbsent(name, 1, LetterHeaders.TOPIC_SETTINGS);
                createdId = logClient.topicId(name);
                isDenied = false;
            }
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            log.warn("Dead letters cannot be replayed without topic {}: {}", name, e.getMessage());
            createdId = "";
        }
        if (!createdId.isEmpty()) {
            letterTopics.add(letterTopic);
        }
        return createdId;
    }

    /** Returns the records that follow a page, or null if they cannot be read now. */
    @Nullable
    Page read(Page last) {
        String id = "";
        try {
            id = isDenied ? "" : logClient.knownTopicId(name);
            return id.isEmpty() ? Page.NONE : readAfter(last, id);
        } catch (RuntimeException e) {
            if (e.getCause() instanceof AuthorizationException) {
                isDenied = true;
                // Without the permission to see the topic, the application cannot have created it.
                if (!id.isEmpty()) {
                    log.warn(
                            "Replayed dead letters wait; allow all operations on topic {}, and restart: {}",
                            name,
                            e.getMessage());
                }
                return Page.NONE;
            }
            if (!Thread.currentThread().isInterrupted()) {
                log.warn("Replayed dead letters wait until topic {} can be read: {}", name, e.getMessage());
            }
            return null;
        }
    }

    private Page readAfter(Page last, String id) {
        var partition = new TopicPartition(name, 0);
        long from = id.equals(last.topicId()) ? last.next() : 0;
        long logEnd = logClient.logEndOffsets(Set.of(partition)).getOrDefault(partition, 0L);
        if (logEnd <= from) {
            return new Page(id, Map.of(), from, logEnd);
        }
        var changes = new Changes();
        long next = CompactedTopic.forEach(logClient.changelog(name, 0), from, changes);
        return new Page(id, changes.byKey, next, logEnd);
    }

    void delete(String key, Outputs outputs, long nowMs) {
        outputs.topic(name).append(0, Row.reusable().wrap(key.getBytes(UTF_8), null, nowMs, List.of()));
    }

    private static final class Changes implements ChangelogReader.RecordReceiver {
        private final Map<String, Optional<ReplayedLetter>> byKey = new LinkedHashMap<>();
        private final List<Header> headers = new ArrayList<>();

        @Override
        public boolean needsHeaders() {
            return true;
        }

        @Override
        public void acceptHeader(String name, byte @Nullable [] value) {
            headers.add(new RecordHeader(name, value));
        }

        @Override
        public void accept(
                long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            byKey.put(
                    new String(key, keyAt, keyLength, UTF_8),
                    valueLength < 0 ? Optional.empty() : Optional.of(new ReplayedLetter(headers)));
            headers.clear();
        }
    }
}
