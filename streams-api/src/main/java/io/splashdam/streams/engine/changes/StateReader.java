package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the {@link StoredState} of an application from the log. Used once, by one thread. */
public final class StateReader {
    private static final String CHANGELOG = "-changelog";

    /** Matches from the beginning, so that application {@code a} does not claim the topics of {@code a-b}. */
    private static final Pattern OF_OPERATOR =
            Pattern.compile("(COGROUPKSTREAM|KSTREAM|KTABLE)-[A-Z-]+-[0-9]{10}(-[a-zA-Z0-9-]+)?");

    private static final Pattern OF_TABLE = Pattern.compile("(.+)-STATE-STORE-[0-9]{10}");

    private final LogClient logClient;
    private final String applicationId;
    private @Nullable Map<TopicPartition, Long> offsets;
    private @Nullable Set<String> processed;

    public StateReader(LogClient logClient, String applicationId) {
        this.logClient = logClient;
        this.applicationId = applicationId;
    }

    /**
     * @param topics all topics of the log
     * @param declared the stored names of the topology's stores and repartition topics
     * @param ignoresUnread true to report that the repartition topics have no unread records
     */
    StoredState read(
            Set<String> topics,
            Map<String, StoreDefinition> definitions,
            Map<String, StoreDefinition> schemas,
            Set<String> declared,
            boolean ignoresUnread) {
        Set<String> changelogs = new TreeSet<>();
        Set<String> repartitions = new TreeSet<>();
        for (String topic : topics) {
            String name = topic.startsWith(applicationId + "-") ? topic.substring(applicationId.length() + 1) : "";
            if (name.endsWith(CHANGELOG)) {
                String store = name.substring(0, name.length() - CHANGELOG.length());
                if (declared.contains(store) || definitions.containsKey(store) || isGeneratedStore(store)) {
                    changelogs.add(store);
                }
            } else if (name.matches(".*-(repartition|subscription-(registration|response)-topic|[0-9]{10}-topic)")
                    && (declared.contains(name) || OF_OPERATOR.matcher(name).matches() || hasOffsets(topic))) {
                repartitions.add(name);
            }
        }
        KeySamples samples = new KeySamples(logClient, topics);
        Map<String, Integer> known = new HashMap<>();
        ToIntFunction<String> tasks = store -> known.computeIfAbsent(
                store, any -> tasks(store, definitions.getOrDefault(store, StoreDefinition.UNKNOWN), samples));
        return new StoredState(
                definitions,
                schemas,
                changelogs,
                repartitions,
                this::isWritten,
                topic -> !ignoresUnread && hasUnread(topic),
                this::isProcessed,
                tasks,
                store -> samples.keyFields(EngineConfig.changelogTopic(applicationId, store)),
                new HeldClasses(logClient, applicationId)::holdsAny,
                new ChangedKeys(
                        logClient, applicationId, topics, each -> offsets().getOrDefault(each, 0L))::find,
                (store, before, now) -> {
                    String changelog = EngineConfig.changelogTopic(applicationId, store);
                    StoreDefinition stored = definitions.getOrDefault(store, StoreDefinition.UNKNOWN);
                    return samples.placement(changelog, stored, () -> tasks.applyAsInt(store))
                                    .movesKeys(before, now)
                            && logClient.partitionCount(changelog) != 1
                            && tasks.applyAsInt(store) != 1;
                });
    }

    /**
     * Returns the number of tasks that have written a changelog, or 0 if none has. Kafka Streams records
     * no number. Its changelogs have a partition for each task, unless the keys show that partitions were added.
     */
    int tasks(String store, StoreDefinition stored, KeySamples samples) {
        String changelog = EngineConfig.changelogTopic(applicationId, store);
        Map<TopicPartition, Long> ends = ends(changelog);
        int used = ends.entrySet().stream()
                .mapToInt(end -> end.getValue() > 0 ? end.getKey().partition() + 1 : 0)
                .max()
                .orElse(0);
        if (used > 0 && used <= stored.tasks()) {
            return stored.tasks();
        }
        return used == 0 || (used < ends.size() && samples.isHashedOver(used, changelog, stored)) ? used : ends.size();
    }

    private boolean isGeneratedStore(String store) {
        Matcher table = OF_TABLE.matcher(store);
        return OF_OPERATOR.matcher(store).matches()
                ? !store.endsWith(DeclaredState.EXPIRY)
                : table.matches() && hasOffsets(table.group(1));
    }

    private boolean hasOffsets(String topic) {
        return offsets().keySet().stream()
                .anyMatch(partition -> partition.topic().equals(topic));
    }

    private boolean isWritten(String store) {
        return ends(EngineConfig.changelogTopic(applicationId, store)).values().stream()
                .anyMatch(end -> end > 0);
    }

    /** Returns true if a repartition topic has records behind the committed offsets. */
    public boolean hasUnread(String repartition) {
        return ends(ExchangeMode.physical(applicationId, repartition)).entrySet().stream()
                .anyMatch(end -> end.getValue() > offsets().getOrDefault(end.getKey(), 0L) && hasUnread(end.getKey()));
    }

    /** Markers and aborted records may follow the committed offset, so the records have to be read. */
    private boolean hasUnread(TopicPartition partition) {
        RowFinder rows = new RowFinder();
        try (ChangelogReader reader = logClient.changelog(partition.topic(), partition.partition())) {
            long at = Math.max(reader.beginningOffset(), offsets().getOrDefault(partition, 0L));
            while (at < reader.endOffset() && !rows.isFound) {
                long next = reader.read(at, rows);
                at = Math.max(next, reader.beginningOffset());
            }
        }
        return rows.isFound;
    }

    private static final class RowFinder implements ChangelogReader.RecordReceiver {
        boolean isFound;

        @Override
        public void accept(
                long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            isFound = true;
        }

        @Override
        public void acceptWithoutKey(byte[] value, int valueAt, int valueLength) {
            RowBlock block = RowBlock.of(value, valueAt, valueLength);
            isFound |= block == null || block.nextRow();
        }
    }

    Map<TopicPartition, Long> ends(String topic) {
        return logClient.logEndOffsets(IntStream.range(0, logClient.partitionCount(topic))
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .collect(Collectors.toSet()));
    }

    /** An offset that a tool has set has no metadata. It says where to begin, and not that records were processed. */
    boolean isProcessed(String topic) {
        if (processed == null) {
            processed = logClient.committedMetadata(applicationId, offsets().keySet()).entrySet().stream()
                    .filter(each -> !each.getValue().equals(CommitMetadata.NONE.encode()))
                    .filter(each -> !each.getValue().isEmpty())
                    // Records that have bypassed a repartition topic leave only their time.
                    .filter(each -> offsets().getOrDefault(each.getKey(), 0L) > 0
                            || CommitMetadata.decode(each.getValue()).partitionTimeMs() >= 0)
                    .map(each -> each.getKey().topic())
                    .collect(Collectors.toSet());
        }
        return processed.contains(topic);
    }

    private Map<TopicPartition, Long> offsets() {
        if (offsets == null) {
            offsets = logClient.latestCommittedOffsets(applicationId);
        }
        return offsets;
    }
}
