package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.KeyFacts;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.KeyOwner;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.apache.kafka.common.serialization.Serde;

/** Finds the {@link KeyFacts} of one start in the log. Thread-safe: each answer is read once, so that all plans agree. */
public final class SampledKeys implements KeyFacts {
    /** A key that the sample misses is found when it is processed. */
    private static final int MAX_PARTITIONS = 8;

    private static final int RECORDS_PER_END = 500;

    private final ProcessorTopology topology;
    private final EarlierRuns earlier;
    private final DefaultSerdes serdes;
    private final LogClient logClient;
    private final Predicate<String> hasPartitioner;
    private final KeySamples changelogs;
    private final Map<String, Integer> tasks = new HashMap<>();
    private final Map<String, Sample> unread = new HashMap<>();
    private final Map<String, Boolean> misplacedEntries = new HashMap<>();
    private final Map<String, Boolean> sourceTopics = new HashMap<>();
    private final Set<String> reported = new HashSet<>();

    /** @param hasPartitioner implements {@link #hasPartitioner} */
    public SampledKeys(
            ProcessorTopology topology,
            EarlierRuns earlier,
            DefaultSerdes serdes,
            LogClient logClient,
            Predicate<String> hasPartitioner) {
        this.topology = topology;
        this.earlier = earlier;
        this.serdes = serdes;
        this.logClient = logClient;
        this.hasPartitioner = hasPartitioner;
        this.changelogs = new KeySamples(logClient, earlier.topics());
    }

    /** Makes the stores keep the tasks of a plan that is about to run. */
    public synchronized void adopt(ExecutionPlan plan) {
        plan.topology()
                .subTopologies()
                .forEach(subTopology -> subTopology
                        .stores()
                        .forEach(store -> tasks.put(
                                store.storedName(), plan.tasks().partitions().getOrDefault(subTopology.id(), 0))));
    }

    /** Notes that a source has read a key of another task. */
    public synchronized void onMisplaced(String source) {
        reported.add(source);
        unread.remove(source);
        // The same producer has probably begun to write other inputs, which can then share one new plan.
        unread.values().removeIf(Sample.PLACED::equals);
    }

    @Override
    public int tasks(StoreSpec store) {
        StoreDefinition recorded = earlier.entry(store.storedName());
        return once(
                tasks,
                store.storedName(),
                0,
                () -> recorded.tasks() > 0 || !earlier.topics().contains(changelog(store))
                        ? recorded.tasks()
                        : new StateReader(logClient, earlier.applicationId())
                                .tasks(store.storedName(), recorded, changelogs));
    }

    @Override
    public boolean isGivenUp(String store) {
        return earlier.entry(store).isGivenUp();
    }

    @Override
    public synchronized Sample unread(SourceNode source, KeyRoute.Hash hash) {
        Sample found = once(unread, source.name(), Sample.PLACED, () -> new Sampler(source, hash).read(true));
        return found == Sample.PLACED && reported.contains(source.name()) ? Sample.OTHER_HASH : found;
    }

    @Override
    public boolean hasMisplacedEntries(StoreSpec store, List<SourceNode> inputs, KeyRoute.Hash hash) {
        return once(misplacedEntries, store.name(), false, () -> {
            Serde<?> keys = topology.storeNames().contains(store.name())
                    ? serdes.keyOrDefault(topology.storeSerdes(store.name()).key())
                    : null;
            int windowBytes = hash.ignoresWindow() && keys != null ? Codecs.windowBytes(keys) : 0;
            int suffixBytes = store.shape().kind() == StoreShape.Kind.VERSIONED
                    ? 0
                    : store.shape().kind().suffixBytes();
            Set<Placement.Keys> found = changelogs.sample(
                    changelog(store),
                    suffixBytes + windowBytes,
                    () -> Math.min(hash.tasks(), logClient.partitionCount(changelog(store))));
            return found.isEmpty()
                    ? inputs.stream().anyMatch(input -> new Sampler(input, hash).read(false) != Sample.PLACED)
                    : found.contains(Placement.Keys.OTHER);
        });
    }

    @Override
    public boolean needsSourceTopic(StoreSpec store) {
        String topic = store.sourceTopic();
        StoreDefinition recorded = earlier.entry(store.storedName());
        return topic != null
                && once(
                        sourceTopics,
                        topic,
                        true,
                        () -> recorded.isKnown()
                                ? recorded.get(StoreDefinition.CHANGELOG).equals(StoreDefinition.INPUT)
                                : !earlier.topics().contains(changelog(store))
                                        && new StateReader(logClient, earlier.applicationId()).isProcessed(topic));
    }

    @Override
    public boolean hasPartitioner(String topic) {
        return hasPartitioner.test(topic);
    }

    private String changelog(StoreSpec store) {
        return EngineConfig.changelogTopic(earlier.applicationId(), store.storedName());
    }

    /** The other applications of a pipeline also ask while this one does not run, and has no connection. */
    private synchronized <T> T once(Map<String, T> known, String key, T ifForbidden, Supplier<T> read) {
        return known.computeIfAbsent(key, any -> {
            logClient.retain();
            try (logClient) {
                return EarlierRuns.ifAllowed(earlier.applicationId(), "sample its keys", read, ifForbidden);
            }
        });
    }

    /** Reads both ends of the unread or of the processed records of a source. Used once. */
    private final class Sampler {
        private final SourceNode source;
        private final Serde<?> serde;
        private final KeyOwner owner;
        private final int taskCount;
        private final Set<ClientHash> fitting = EnumSet.allOf(ClientHash.class);
        private boolean isMisplaced;

        Sampler(SourceNode source, KeyRoute.Hash hash) {
            String user = "operator " + topology.nodeLabel(source.name());
            this.source = source;
            this.serde = serdes.key(user, source.keySerde());
            this.taskCount = hash.tasks();
            // Planning must not register a schema.
            this.owner = new KeyOwner(
                    RegistrySerde.of(serde) == null ? hash : new KeyRoute.Hash(null, "", false, taskCount),
                    serdes,
                    user);
        }

        Sample read(boolean isUnread) {
            Map<TopicPartition, Long> committed = logClient.latestCommittedOffsets(earlier.applicationId());
            for (String topic : source.topics()) {
                Map<TopicPartition, Long> starts = isUnread ? committed : Map.of();
                Map<TopicPartition, Long> ends =
                        isUnread ? new StateReader(logClient, earlier.applicationId()).ends(topic) : committed;

                ends.entrySet().stream()
                        .filter(end -> end.getKey().topic().equals(topic)
                                && end.getValue() > starts.getOrDefault(end.getKey(), 0L))
                        .limit(MAX_PARTITIONS)
                        .forEach(end -> read(end.getKey(), starts.getOrDefault(end.getKey(), 0L), end.getValue()));
            }

            return !isMisplaced ? Sample.PLACED : fitting.isEmpty() ? Sample.CUSTOM : Sample.OTHER_HASH;
        }

        private void read(TopicPartition partition, long from, long to) {
            Codec<?> codec = Codecs.forTopic(serde, partition.topic());
            try (ChangelogReader reader = logClient.sample(partition.topic(), partition.partition())) {
                long at = Math.max(from, reader.beginningOffset());
                long end = Math.min(to, reader.endOffset());
                for (long limit : List.of(Math.min(end, at + RECORDS_PER_END), end)) {
                    for (at = Math.max(at, limit - RECORDS_PER_END);
                            at < limit;
                            at = Math.max(at, reader.beginningOffset())) {
                        at = reader.read(
                                at,
                                limit,
                                (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> add(
                                        Arrays.copyOfRange(key, keyAt, keyAt + keyLength),
                                        codec,
                                        partition.partition()));
                    }
                }
            }
        }

        private void add(byte[] produced, Codec<?> codec, int partition) {
            fitting.removeIf(hash -> hash.partition(produced, taskCount) != partition);
            Field key = Field.of(produced, codec);
            try {
                if (!Codecs.isStandard(codec) && !codec.usesHeaders()) {
                    // A field that has been read is serialized again instead of copied.
                    key.get();
                }
                isMisplaced = isMisplaced || owner.of(key, partition) != partition;
            } catch (RuntimeException e) {
                // The task reports the key to the application's handlers.
            }
        }
    }

    /** The default partitioners of the common clients. */
    private enum ClientHash {
        JAVA,
        LIBRDKAFKA,
        SARAMA;

        int partition(byte[] key, int partitions) {
            return switch (this) {
                case JAVA -> PartitionHash.partition(key, 0, key.length, partitions);
                case LIBRDKAFKA -> {
                    var crc = new CRC32();
                    crc.update(key);
                    yield (int) (crc.getValue() % partitions);
                }
                case SARAMA -> {
                    int hash = 0x811c9dc5;
                    for (byte each : key) {
                        hash = (hash ^ (each & 0xff)) * 0x01000193;
                    }
                    yield Math.abs(hash % partitions);
                }
            };
        }
    }
}
