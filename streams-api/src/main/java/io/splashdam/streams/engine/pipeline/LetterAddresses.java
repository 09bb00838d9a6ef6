package io.splashdam.streams.engine.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.engine.delay.Attempts;
import io.splashdam.streams.engine.delay.HeldRecords;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.ReplayTarget.Cursor;
import io.splashdam.streams.engine.task.LetterHeaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Reads and renews the headers with which dead letters return to their steps. Such an address ends with the id of an internal topic,
 * so it expires when a rollback creates that topic again (docs/internals/design/errors.md). Used by one thread.
 */
final class LetterAddresses implements StoredApplication.Letters {
    private static final String CHANGELOG = "-changelog";

    /** A letter with an obstacle belongs to a step too, but names no topic. */
    private static final Set<String> OF_STEPS = Set.of(LetterHeaders.TO, LetterHeaders.OBSTACLE, Attempts.STEP);

    private final LogClient logClient;
    private final Set<String> internalTopics;
    private final Map<String, String> topicIds = new HashMap<>();

    LetterAddresses(LogClient logClient, Set<String> internalTopics) {
        this.logClient = logClient;
        this.internalTopics = internalTopics;
    }

    @Override
    public boolean isOfStep(List<Header> headers) {
        return indexOfAddress(headers) >= 0;
    }

    @Override
    public boolean canReturn(List<Header> headers) {
        int index = indexOfAddress(headers);
        if (index < 0) {
            return false;
        }
        Header address = headers.get(index);
        String topic = topicOf(address);
        return internalTopics.contains(topic) && text(address).endsWith("/" + idOf(topic));
    }

    @Override
    public List<Header> renew(List<Header> headers) {
        int index = indexOfAddress(headers);
        Header old = headers.get(index);
        String topic = topicOf(old);
        if (!topicIds.containsKey(topic) && topic.endsWith(LetterHeaders.TOPIC_SUFFIX)) {
            logClient.createTopicIfAbsent(topic, 1, LetterHeaders.TOPIC_SETTINGS);
        }
        String address = text(old).substring(0, text(old).lastIndexOf('/') + 1) + idOf(topic);
        List<Header> renewed = new ArrayList<>(headers);
        renewed.set(index, new RecordHeader(old.key(), address.getBytes(UTF_8)));
        return renewed;
    }

    /** A record that has failed before has several sets of headers, of which the last one applies. */
    private static int indexOfAddress(List<Header> headers) {
        for (int i = headers.size() - 1;
                i >= 0 && !headers.get(i).key().matches("__(streams|connect)[.]errors[.].*");
                i--) {
            if (OF_STEPS.contains(headers.get(i).key())) {
                return i;
            }
        }
        return -1;
    }

    private static String topicOf(Header address) {
        return text(address).split("/", 2)[0] + (address.key().equals(Attempts.STEP) ? CHANGELOG : "");
    }

    private static String text(Header header) {
        return header.value() == null ? "" : new String(header.value(), UTF_8);
    }

    private String idOf(String topic) {
        return topicIds.computeIfAbsent(topic, logClient::topicId);
    }

    @Override
    public boolean areWaiting() {
        return internalTopics.stream()
                .filter(topic -> topic.endsWith(ReplayTarget.TOPIC_SUFFIX))
                .anyMatch(topic -> topic.endsWith(LetterHeaders.TOPIC_SUFFIX)
                        ? !CompactedTopic.read(logClient, topic, 0).isEmpty()
                        : areWaitingForRetry(topic));
    }

    private boolean areWaitingForRetry(String topic) {
        String step = topic.substring(0, topic.length() - ReplayTarget.TOPIC_SUFFIX.length());
        return IntStream.range(0, logClient.partitionCount(step + CHANGELOG)).anyMatch(task -> {
            Cursor cursor = cursorOf(step, task);
            String wanted = task + "/" + idOf(step + CHANGELOG);
            var isFound = new AtomicBoolean();
            CompactedTopic.forEach(
                    logClient.changelog(topic, 0),
                    cursor.topicId().equals(idOf(topic)) ? cursor.offset() : 0,
                    (_, key, keyAt, keyLength, _, _, _) ->
                            isFound.compareAndSet(false, wanted.equals(new String(key, keyAt, keyLength, UTF_8))));
            return isFound.get();
        });
    }

    private Cursor cursorOf(String step, int task) {
        var last = new AtomicReference<>(new Cursor(step, "", 0));
        CompactedTopic.forEach(
                logClient.changelog(step + CHANGELOG, task), 0, (_, key, keyAt, keyLength, value, at, length) -> {
                    if (length >= 0 && HeldRecords.isOwnerKey(key, keyAt, keyLength)) {
                        last.set(Cursor.parse(step, new String(value, at, length, UTF_8)));
                    }
                });
        return Objects.requireNonNull(last.get());
    }
}
