package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.commit.ProgressTopic;
import io.splashdam.streams.engine.delay.HeldRecords;
import io.splashdam.streams.engine.input.InputRows;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.RepartitionTopics;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.plan.MoreTasks;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.task.CallMarks;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.time.PartitionClock;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes the changelogs, repartition topics, offsets and definitions that a stopped application has with more tasks
 * (docs/internals/design/backups.md). It changes nothing. With 2 tasks before and 6 afterwards, the tasks 1, 3 and 5
 * share the keys of task 1, and each gets its times. Used by one thread.
 */
public final class Rescaling {
    private final MoreTasks tasks;
    private final ExecutionPlan plan;
    private final ProcessorTopology topology;
    private final EarlierRuns earlier;
    private final LogClient logClient;
    private final KeyHashes hashes;
    private final Map<TopicPartition, Commit> committed;
    private final Map<String, Long> carriedTimes = new HashMap<>();
    private final boolean wasLocal;
    private final List<Move> moves = new ArrayList<>();
    private final Map<String, Integer> grown = new TreeMap<>();
    private final Map<TopicPartition, Commit> offsets = new HashMap<>();
    private final Map<String, StoreDefinition> definitions;
    private Layout layout;

    /**
     * Describes a topic that is replaced. It is read from the committed offsets, if it has any.
     *
     * @param store empty for a repartition topic
     * @param settings apply if the topic does not exist
     * @param router returns a receiver of the old records, which passes the new ones to its argument
     */
    public record Move(
            String topic,
            String store,
            int before,
            int partitions,
            Map<String, String> settings,
            UnaryOperator<RowReceiver> router) {}

    /**
     * Reads the commits of the application.
     *
     * @throws StartFailure if the application has unfinished work, or could not start afterwards
     */
    public Rescaling(
            MoreTasks tasks, StateNames names, EarlierRuns earlier, AppSettings settings, LogClient logClient) {
        this.tasks = tasks;
        this.plan = tasks.plan();
        this.topology = plan.topology();
        this.earlier = earlier;
        this.logClient = logClient;
        this.hashes = new KeyHashes(plan);
        this.committed = ProgressTopic.readCommits(logClient, earlier.applicationId());
        this.wasLocal = earlier.exchange(topology) == ExchangeMode.LOCAL;
        this.definitions = new TreeMap<>(earlier.entries());
        this.layout = plan.layout();
        committed
                .keySet()
                .forEach(input -> metadata(input)
                        .emittedMs()
                        .forEach((name, timeMs) -> carriedTimes.merge(name, timeMs, Math::max)));
        var ofTopics =
                new RepartitionTopics(earlier.applicationId(), logClient, settings.topicSettings()).settings(topology);
        for (SubTopology subTopology : topology.subTopologies()) {
            subTopology.stores().forEach(store -> addStore(subTopology, store));
            subTopology
                    .sources()
                    .forEach(source -> source.topics().stream()
                            .filter(topology::isRepartition)
                            .forEach(topic -> addRepartition(subTopology, source, topic, ofTopics.apply(topic))));
        }
        if (!moves.isEmpty()) {
            definitions.putAll(EarlierRuns.changes(earlier.layout(), layout));
            // The start changes an exchange that has topics, because it has to check their unread rows.
            if (wasLocal || earlier.exchange(topology) == null) {
                definitions.put(StoreDefinitions.EXCHANGE, ExchangeCheck.entry(plan));
            }
            verify(names, settings);
        }
    }

    private void verify(StateNames names, AppSettings settings) {
        if (committed.keySet().stream()
                .map(this::metadata)
                .anyMatch(each -> CallMarks.of(each) != null || PostponedSteps.areLeft(each))) {
            throw unfinished("calls of mapAsync, or deletions of expired rows");
        }
        var check = new ChangeCheck(
                plan,
                names,
                new EarlierRuns(earlier.applicationId(), earlier.topics(), definitions),
                settings,
                logClient,
                false);
        check.verify();
        if (check.hasFills()) {
            throw unfinished("new stores that are filled from their tables");
        }
    }

    private StartFailure unfinished(String work) {
        return new StartFailure(
                StartFailure.Kind.CHANGED_STATE,
                "Application " + earlier.applicationId() + " has unfinished work that cannot move to other tasks: "
                        + work + ". Run it until that is done, if necessary without new input, and rescale it then");
    }

    private void addStore(SubTopology subTopology, StoreSpec store) {
        String topic = EngineConfig.changelogTopic(earlier.applicationId(), store.storedName());
        int count = tasks.tasks(subTopology);
        if (!store.hasOwnChangelog() || !earlier.topics().contains(topic) || CallStore.hasName(store.name())) {
            return;
        }
        if (!(store.type() instanceof StoreType.Companion)
                && !subTopology.storesByKey().contains(store.name())) {
            addDelay(subTopology, store, topic);
            return;
        }
        int before = tasks.earlierTasks(store);
        boolean isMoved = before > 0
                && before < count
                && !tasks.kept()
                        .containsKey(store.type() instanceof StoreType.Companion of ? of.store() : store.name());
        UnaryOperator<RowReceiver> values =
                subscriptions(topology.storeSerdes(store.name()).value(), () -> hashes.writer(store.name()));
        if (isMoved || values != null) {
            definitions.computeIfPresent(
                    store.storedName(), (name, old) -> old.with(StoreDefinition.TASKS, String.valueOf(count)));
            moves.add(new Move(topic, store.name(), before, count, Map.of(), target -> {
                RowReceiver next = values == null ? target : values.apply(target);
                return isMoved ? entries(store, before, count, next) : next;
            }));
        }
    }

    private RowReceiver entries(StoreSpec store, int before, int count, RowReceiver next) {
        ToIntFunction<ByteBuffer> owner = hashes.ofStore(store.name(), count);
        KeyLayout keys = topology.storeSerdes(store.name()).keyLayout();
        int suffixBytes = store.shape().kind().suffixBytes();
        return (partition, offset, row) -> {
            Field stored = row.key();
            boolean isTime = suffixBytes > 0 && StoreShape.isTimeKey(stored.bytes(), stored.at(), stored.length());
            ByteBuffer key = isTime ? null : keys.recordKey(bytes(stored, suffixBytes));
            int task = key == null ? partition : owner.applyAsInt(key);
            if (task % before != partition) {
                throw new StartFailure(
                        StartFailure.Kind.CHANGED_STATE,
                        "Store " + store.name() + " of application " + earlier.applicationId()
                                + " is not partitioned by its keys: task " + partition + " has a key of task "
                                + task % before
                                + ". Leave out its " + Remedy.flagOrJava("--keyed-store", "RescaleOptions.keyedStore")
                                + ", or give its input more partitions and use "
                                + Remedy.START_AGAIN);
            }
            for (; task < count; task += key == null ? before : count) {
                next.accept(task, offset, row);
            }
        };
    }

    /** Waiting records and replayed dead letters stay in their task. That is wrong if they go on to a store. */
    private void addDelay(SubTopology subTopology, StoreSpec store, String topic) {
        int before = tasks.earlierTasks(subTopology);
        if (before == tasks.tasks(subTopology)) {
            return;
        }
        var users = subTopology.nodes().stream()
                .filter(node -> node instanceof ProcessorNode user
                        && !Collections.disjoint(user.stores(), subTopology.storesByKey()));
        if (new Upstream(topology).inTask(users.toList()).noneMatch(hashes.writer(store.name())::equals)) {
            grown.put(topic, tasks.tasks(subTopology));
            return;
        }
        for (int partition = 0; partition < before; partition++) {
            try (ChangelogReader changelog = logClient.changelog(topic, partition)) {
                if (HeldRecords.areLeftIn(changelog)) {
                    throw unfinished("records that wait in store " + topology.storeLabel(store.name()));
                }
            }
        }
        moves.add(new Move(topic, store.name(), before, tasks.tasks(subTopology), Map.of(), target -> target));
    }

    private void addRepartition(SubTopology subTopology, SourceNode source, String name, Map<String, String> settings) {
        String topic = ExchangeMode.physical(earlier.applicationId(), name);
        int count = plan.tasks().repartitionPartitionCounts().getOrDefault(name, 0);
        int before = tasks.earlierTasks(subTopology);
        UnaryOperator<RowReceiver> values = subscriptions(source.valueSerde(), () -> source);
        if (before == tasks.tasks(subTopology)
                && values == null
                && !(wasLocal && plan.exchange().hasTopics())) {
            return;
        }
        int present = logClient.partitionCount(topic);
        layout = before < count ? layout.with(Layout.PARTITIONS + name, String.valueOf(count)) : layout;
        Map<Integer, InputRows> read = new HashMap<>();
        for (int task = 0; task < Math.max(count, present); task++) {
            read.put(task, new InputRows(committed.getOrDefault(new TopicPartition(topic, task), new Commit(0, ""))));
        }
        for (int task = 0; task < count; task++) {
            offsets.put(
                    new TopicPartition(topic, task),
                    new Commit(
                            0, times(subTopology, source, name, task % before).encode()));
        }
        moves.add(new Move(topic, "", before, count, settings, target -> {
            RowReceiver next = values == null ? target : values.apply(target);
            if (present == count || wasLocal) {
                return new UnreadRows(read, next);
            }
            ToIntFunction<ByteBuffer> owner = hashes.ofTopic(source, count);
            Function<Row, Field> keys = hashes.hashedKeys(source);
            return new UnreadRows(read, (partition, offset, row) -> {
                Field key = keys.apply(row);
                next.accept(key.isNull() ? partition : owner.applyAsInt(bytes(key, 0)), offset, row);
            });
        }));
    }

    /** Returns the times of an earlier task. They are in the offset of its repartition topic, or in those of inputs. */
    private CommitMetadata times(SubTopology subTopology, SourceNode source, String name, int parent) {
        CommitMetadata own = metadata(new TopicPartition(ExchangeMode.physical(earlier.applicationId(), name), parent));
        Map<String, Long> entries = new TreeMap<>(own.ofTask().emittedMs());
        long timeMs = own.partitionTimeMs();
        for (String input : source.route() instanceof KeyRoute.Received received
                ? received.input().topics()
                : List.<String>of()) {
            CommitMetadata direct = metadata(new TopicPartition(input, parent)).ofTask();
            direct.emittedMs().forEach((entry, value) -> entries.merge(entry, value, Math::max));
            timeMs = Math.max(
                    timeMs,
                    Objects.requireNonNullElse(entries.remove(TaskProgress.HANDED_OVER), direct.partitionTimeMs()));
        }
        entries.keySet().removeIf(entry -> entry.startsWith(DownstreamTimes.PREFIX));
        CommitMetadata times =
                DownstreamTimes.moveInto(new CommitMetadata(timeMs, entries), carriedTimes, subTopology, name, parent);
        if (wasLocal) {
            return times;
        }
        // The unread rows continue the order of the processed ones.
        Long heldMs = own.emittedMs().get(PartitionClock.HELD);
        return (heldMs == null ? times : times.with(PartitionClock.HELD, heldMs))
                .withOrder(new MergeState(MergeState.promisedBy(own).lowerBound(), Map.of(), new TreeMap<>()).encode());
    }

    /** A subscription names the task of its left row. Returns null for other values, or if the left table keeps its tasks. */
    private @Nullable UnaryOperator<RowReceiver> subscriptions(
            @Nullable Serde<?> values, Supplier<TopologyNode> reader) {
        if (!(values instanceof SubscriptionMessage.MessageSerde serde)) {
            return null;
        }
        SinkNode sink = hashes.subscribing(reader.get());
        SubTopology left = topology.subTopologies().stream()
                .filter(subTopology -> subTopology.sinks().contains(sink))
                .findFirst()
                .orElseThrow();
        if (tasks.earlierTasks(left) == tasks.tasks(left)) {
            return null;
        }
        ToIntFunction<ByteBuffer> owner = hashes.ofLeftKeys(sink, tasks.tasks(left));
        ByteSink buffer = new ByteSink(64);
        return next -> (partition, offset, row) -> {
            Field value = row.value();
            if (!value.isNull()) {
                SubscriptionMessage old = serde.deserialize(value.bytes(), value.at(), value.length());
                int task = owner.applyAsInt(ByteBuffer.wrap(old.primaryKey()));
                buffer.clear();
                serde.serialize(new SubscriptionMessage(old.hash(), old.instruction(), old.primaryKey(), task), buffer);
                value.wrapBytes(buffer.array(), 0, buffer.size());
            }
            next.accept(partition, offset, row);
        };
    }

    private static ByteBuffer bytes(Field key, int withoutLast) {
        return ByteBuffer.wrap(key.bytes()).slice(key.at(), key.length() - withoutLast);
    }

    private CommitMetadata metadata(TopicPartition partition) {
        Commit commit = committed.get(partition);
        return commit == null ? CommitMetadata.NONE : CommitMetadata.decode(commit.metadata());
    }

    /** Returns the plan with which the application runs after the rescale. */
    public ExecutionPlan plan() {
        return plan;
    }

    /** Returns the number of tasks after the rescale. */
    public int taskCount() {
        return plan.tasks().taskCount();
    }

    /** Returns why one instance has to run all tasks, or nothing if instances can share them. */
    public Optional<String> reasonForOneInstance() {
        return plan.exchange().hasTopics() ? Optional.empty() : Optional.of(plan.reasonForOneInstance());
    }

    public Collection<String> storeNames() {
        return topology.storeNames();
    }

    /** Returns the stores that keep their tasks, with the reasons. */
    public Map<String, String> keptStores() {
        return tasks.kept();
    }

    /** Returns no moves if nothing changes. */
    public List<Move> moves() {
        return moves;
    }

    /** Returns the topics that only get further partitions. */
    public Map<String, Integer> grown() {
        return grown;
    }

    /** Returns the offsets of the replaced repartition topics. */
    public Map<TopicPartition, Commit> offsets() {
        return offsets;
    }

    /** Returns the entries of the {@link StoreDefinitions}. */
    public Map<String, String> definitions() {
        Map<String, String> texts = new TreeMap<>();
        definitions.forEach((key, definition) -> texts.put(key, definition.toString()));
        return texts;
    }
}
