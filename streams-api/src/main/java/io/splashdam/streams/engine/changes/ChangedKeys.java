package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a key that {@linkplain KeyForms is no longer written as it was stored}. It reads the whole changelog of a store, and
 * the unread records of the repartition topics before that store. Used by one thread.
 */
final class ChangedKeys {
    /** So many changed keys are remembered, because a later tombstone may delete them. */
    private static final int MAX_CHANGED_KEYS = 100_000;

    private final LogClient logClient;
    private final String applicationId;
    private final Set<String> topics;
    private final ToLongFunction<TopicPartition> committed;
    private final Map<String, Optional<String>> answers = new HashMap<>();

    /** @param topics all topics of the log */
    ChangedKeys(
            LogClient logClient, String applicationId, Set<String> topics, ToLongFunction<TopicPartition> committed) {
        this.logClient = logClient;
        this.applicationId = applicationId;
        this.topics = topics;
        this.committed = committed;
    }

    /** Returns {@link KeyForms#change} for the first such key. */
    Optional<String> find(String store, StoreKeys keys) {
        return answers.computeIfAbsent(store, any -> {
            String changelog =
                    Objects.requireNonNullElse(keys.sourceTopic(), EngineConfig.changelogTopic(applicationId, store));
            Optional<String> found = inTopic(changelog, each -> inChangelog(each, keys));
            for (Map.Entry<String, KeyForms> topic : keys.repartitions().entrySet()) {
                found = found.or(() -> inTopic(
                        ExchangeMode.physical(applicationId, topic.getKey()),
                        each -> inUnread(each, topic.getValue())));
            }
            return found;
        });
    }

    private Optional<String> inTopic(String topic, Function<TopicPartition, Optional<String>> search) {
        return IntStream.range(0, topics.contains(topic) ? logClient.partitionCount(topic) : 0)
                .mapToObj(partition -> search.apply(new TopicPartition(topic, partition)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> inChangelog(TopicPartition partition, StoreKeys keys) {
        Map<ByteBuffer, String> changed = new LinkedHashMap<>();
        read(partition, 0, changed, (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> {
            if (valueLength < 0) {
                changed.remove(ByteBuffer.wrap(key, keyAt, keyLength));
            } else {
                add(keys.change(key, keyAt, keyLength), key, keyAt, keyLength, changed);
            }
        });
        return changed.values().stream().findFirst();
    }

    private Optional<String> inUnread(TopicPartition partition, KeyForms forms) {
        Map<ByteBuffer, String> changed = new LinkedHashMap<>();
        read(partition, committed.applyAsLong(partition), changed, new ChangelogReader.RecordReceiver() {
            @Override
            public void accept(
                    long timestampMs,
                    byte[] key,
                    int keyAt,
                    int keyLength,
                    byte[] value,
                    int valueAt,
                    int valueLength) {
                check(key, keyAt, keyLength);
            }

            @Override
            public void acceptWithoutKey(byte[] value, int valueAt, int valueLength) {
                RowBlock block = RowBlock.of(value, valueAt, valueLength);
                while (block != null && block.nextRow()) {
                    check(block.bytes(), block.keyAt(), block.keyLength());
                }
            }

            private void check(byte[] key, int at, int length) {
                if (length > 0) {
                    add(forms.change(ByteBuffer.wrap(key, at, length)), key, at, length, changed);
                }
            }
        });
        return changed.values().stream().findFirst();
    }

    private static void add(@Nullable String change, byte[] key, int at, int length, Map<ByteBuffer, String> changed) {
        if (change != null) {
            changed.put(ByteBuffer.wrap(Arrays.copyOfRange(key, at, at + length)), change);
        }
    }

    private void read(
            TopicPartition partition,
            long fromOffset,
            Map<ByteBuffer, String> changed,
            ChangelogReader.RecordReceiver receiver) {
        try (ChangelogReader reader = logClient.changelog(partition.topic(), partition.partition())) {
            long at = Math.max(fromOffset, reader.beginningOffset());
            while (at < reader.endOffset() && changed.size() < MAX_CHANGED_KEYS) {
                at = Math.max(reader.read(at, receiver), reader.beginningOffset());
            }
        }
    }
}
