package io.splashdam.streams.engine.task;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionResponse;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.task.PartitionCheck.Repartitioning;
import io.splashdam.streams.engine.topology.Copartition;
import io.splashdam.streams.engine.topology.OperatorSpec.OrderUse;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Reachable;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Windowed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a repartitioning sends a key to the partition in which its partners of a join are (ADR 125).
 *
 * <p>A repartitioning hashes the whole key. It ignores the window if its records are joined with a windowed aggregation,
 * because windows lie in the partition of their plain key. The records of other topics are checked against that hash,
 * or against each other if no input of their join is repartitioned.
 */
final class JoinPlacement {
    private final ProcessorTopology topology;
    private final DefaultSerdes serdes;
    private final String applicationId;
    private final TaskBuilder.Partitions partitions;
    private final Map<String, TopologyNode> nodes = new HashMap<>();
    private final List<Copartition> copartitions;

    /** The joins, and all nodes before them. */
    private final Set<String> leadingToJoins;

    /** The topics with windowed keys that are joined with a windowed aggregation, directly or through each other. */
    private final Set<String> meetingWindows;

    JoinPlacement(ProcessorTopology topology, TaskBuilder.Environment environment) {
        this.topology = topology;
        this.serdes = environment.serdes();
        this.applicationId = environment.applicationId();
        this.partitions = environment.partitions();
        topology.subTopologies().forEach(part -> part.nodes().forEach(node -> nodes.put(node.name(), node)));
        this.copartitions = topology.copartitions();
        List<String> joins = new ArrayList<>(topology.joinInputs().keySet());
        topology.joinInputs().values().forEach(joins::addAll);
        this.leadingToJoins = Reachable.from(joins, this::parentsOf);
        this.meetingWindows = topicsMeetingWindows();
    }

    /**
     * Returns a sink with the partitioner that its joins need.
     *
     * @throws TopologyException if the keys also reach a store, whose entries and queries rely on the usual hash
     */
    SinkNode place(SinkNode sink) {
        if (!meetingWindows.contains(sink.topic()) || !isHashed(sink.topic())) {
            return sink;
        }
        int windowBytes = windowBytes(sink.keySerde());
        if (windowBytes == 0) {
            return sink.withPartitioner((RowPartitioner) (topic, row, count) -> {
                expectPlainKey(sink, row);
                return null;
            });
        }
        topology.subTopologies().forEach(part -> expectNoStore(part, sink.topic()));
        return sink.withPartitioner(new KeyPrefixPartitioner(windowBytes));
    }

    /**
     * Returns the checks for the records that a node receives from a parent. Records are checked where they are first
     * stored, held or looked up, so that a filter can remove others before.
     */
    List<PartitionCheck> checks(SubTopology part, String parent, TopologyNode child) {
        if (!(child instanceof ProcessorNode keeper && keepsRecords(child.name()))) {
            return List.of();
        }
        List<PartitionCheck> checks = new ArrayList<>();
        if (leadingToJoins.contains(child.name())) {
            for (SourceNode source : sourcesBefore(parent, this::keepsRecords)) {
                keys(part, source, keeper)
                        .forEach(keys -> checkOfJoins(source, keys).ifPresent(checks::add));
                source.topics().stream()
                        .filter(this::isHashed)
                        .forEach(topic -> checkOfSerdes(source, topic).ifPresent(checks::add));
            }
        }
        for (SourceNode source : sourcesBefore(parent, name -> keepsRecords(name) || changesKeys(name))) {
            if (partitions.tasks() > 1 && part.reachesStoreByKey(source)) {
                keys(part, source, keeper)
                        .filter(keys -> keys.writer() != null && !meetsPartitioner(keys.topic()))
                        .map(partitions.forms()::check)
                        .forEach(checks::add);
            }
        }
        return checks;
    }

    private List<SourceNode> sourcesBefore(String node, Predicate<String> endsSearch) {
        return Reachable.from(List.of(node), each -> endsSearch.test(each) ? Stream.empty() : parentsOf(each)).stream()
                .map(nodes::get)
                .filter(SourceNode.class::isInstance)
                .map(SourceNode.class::cast)
                .toList();
    }

    private boolean changesKeys(String name) {
        return nodes.get(name) instanceof ProcessorNode node && node.operator().orderUse() == OrderUse.CHANGES_KEYS;
    }

    private boolean keepsRecords(String name) {
        return nodes.get(name) instanceof ProcessorNode node
                && (!node.stores().isEmpty() || node.operator().isAsynchronous());
    }

    private Optional<PartitionCheck> checkOfJoins(SourceNode source, InputKeys keys) {
        String topic = keys.topic();
        boolean ignoresWindow = meetingWindows.contains(topic);
        if (hasPartitioner(topic) || (ignoresWindow && windowBytes(source.keySerde()) == 0)) {
            return Optional.empty();
        }
        List<String> partners = partnersOf(topic);
        return partners.stream()
                .filter(this::isHashed)
                .flatMap(this::sinksOf)
                .findFirst()
                .map(sink -> withRepartitioning(topic, null, sink))
                .or(() -> withInputs(keys, partners));
    }

    /** Two repartitionings place a key alike only if their serdes write the same bytes. */
    private Optional<PartitionCheck> checkOfSerdes(SourceNode source, String topic) {
        return partnersOf(topic).stream()
                .filter(this::isHashed)
                .flatMap(this::sinksOf)
                .filter(sink -> !Codecs.isSame(orDefault(sink.keySerde()), orDefault(source.keySerde())))
                .findFirst()
                .map(sink -> withRepartitioning(topic, repartitioning(source, source.keySerde(), topic), sink));
    }

    /**
     * Returns the topics that must have a key in the same partition as this topic. The responses of a foreign-key join
     * return to the partition of their left row, so they stand for that table.
     */
    private List<String> partnersOf(String topic) {
        return Reachable.from(
                        List.of(topic),
                        each -> each.equals(topic) || hasResponses(each)
                                ? joinsOf(each).flatMap(join -> join.topics().stream())
                                : Stream.empty())
                .stream()
                .filter(each -> !each.equals(topic) && !hasResponses(each))
                .toList();
    }

    /** Names a join of a topic, preferably one with this partner. */
    private String joinBetween(String topic, String partner) {
        return joinsOf(topic)
                .max(Comparator.comparing(join -> join.topics().contains(partner)))
                .orElseThrow()
                .operator();
    }

    private boolean meetsPartitioner(String topic) {
        return partnersOf(topic).stream().anyMatch(this::hasPartitioner);
    }

    private PartitionCheck withRepartitioning(String topic, @Nullable Repartitioning own, SinkNode partner) {
        return new PartitionCheck.WithRepartitioning(
                topicInLog(topic),
                meetingWindows.contains(topic),
                joinBetween(topic, partner.topic()),
                own,
                repartitioning(partner, partner.keySerde(), partner.topic()));
    }

    private Repartitioning repartitioning(TopologyNode node, @Nullable Serde<?> keys, String topic) {
        return new Repartitioning(
                Codecs.forTopic(keySerde(node, keys), topicInLog(topic)),
                meetingWindows.contains(topic) ? windowBytes(keys) : 0,
                partitions.hashed().applyAsInt(topic));
    }

    private Optional<PartitionCheck> withInputs(InputKeys keys, List<String> partners) {
        List<PartitionerSample> others =
                partners.stream().map(partitions::sample).toList();
        return others.isEmpty() || partitions.tasks() < 2
                ? Optional.empty()
                : Optional.of(new PartitionCheck.WithInputs(
                        keys, partitions.tasks(), partitions.sample(keys.topic()), new ArrayList<>(others)));
    }

    /** Returns the keys of a source's input topics, which an operator keeps. */
    private Stream<InputKeys> keys(SubTopology part, SourceNode source, ProcessorNode keeper) {
        return source.topics().stream()
                .filter(topic -> !topology.isRepartition(topic))
                .map(topic -> keys(part, source, topic, keeper));
    }

    private InputKeys keys(SubTopology part, SourceNode source, String topic, ProcessorNode keeper) {
        Serde<?> serde = keySerde(source, source.keySerde());
        Codec<?> reader = Codecs.forTopic(serde, topic);
        if (!reader.usesHeaders() || RegistrySerde.of(serde) != null) {
            return new InputKeys(topic, Codecs.isStandard(reader) ? null : Codecs.forStore(serde, topic));
        }
        // A serde of the application may register a schema, so it gets only a call that a store makes too.
        return keeper.stores().stream()
                .filter(store ->
                        !keeper.operator().isCustom() && part.storesByKey().contains(store) && hasKeysOf(source, store))
                .findFirst()
                .map(store -> storedKeys(source, topic, store))
                .orElse(new InputKeys(topic, null));
    }

    /** Returns the keys of a source whose topic is the changelog of a table, if the table may write other bytes. */
    Optional<InputKeys> restoredKeys(SubTopology part, String node) {
        for (StoreSpec store : part.stores()) {
            String topic = store.sourceTopic();
            if (topic != null
                    && nodes.get(node) instanceof SourceNode source
                    && source.topics().contains(topic)) {
                Codec<?> reader = Codecs.forTopic(keySerde(source, source.keySerde()), topic);
                return Codecs.isStandard(reader)
                        ? Optional.empty()
                        : Optional.of(storedKeys(source, topic, store.name()));
            }
        }
        return Optional.empty();
    }

    private boolean hasKeysOf(SourceNode source, String store) {
        Serde<?> stored = orDefault(topology.storeSerdes(store).key());
        Serde<?> read = orDefault(source.keySerde());
        return stored != null && read != null && Codecs.identity(stored).equals(Codecs.identity(read));
    }

    private InputKeys storedKeys(SourceNode source, String topic, String store) {
        Serde<?> serde = keySerde(source, topology.storeSerdes(store).key());
        String changelog = topology.storeTopic(applicationId, store);
        return new InputKeys(topic, Codecs.forStore(serde, changelog));
    }

    private Serde<?> keySerde(TopologyNode node, @Nullable Serde<?> chosen) {
        return serdes.key(RequiredSerdes.user(topology, node.name()), chosen);
    }

    private @Nullable Serde<?> orDefault(@Nullable Serde<?> chosen) {
        return chosen != null ? chosen : serdes.key();
    }

    private String topicInLog(String topic) {
        return topology.isRepartition(topic) ? applicationId + "-" + topic : topic;
    }

    private boolean isHashed(String topic) {
        return partitions.hashed().applyAsInt(topic) > 1 && !hasPartitioner(topic);
    }

    /** Returns true if a function chooses the partitions. It may, for example, copy a small table to all of them. */
    private boolean hasPartitioner(String topic) {
        return sinksOf(topic).anyMatch(sink -> sink.partitioner() instanceof RowPartitioner);
    }

    private boolean hasResponses(String topic) {
        return sinksOf(topic).anyMatch(sink -> sink.valueSerde() instanceof SubscriptionResponse.MessageSerde);
    }

    private Stream<SinkNode> sinksOf(String topic) {
        return topology.subTopologies().stream()
                .flatMap(part -> part.sinks().stream())
                .filter(sink -> sink.topic().equals(topic));
    }

    private Stream<Copartition> joinsOf(String topic) {
        return copartitions.stream().filter(join -> join.topics().contains(topic));
    }

    private Set<String> topicsMeetingWindows() {
        List<List<String>> topicsByJoin = new ArrayList<>();
        List<String> direct = new ArrayList<>();
        for (Set<String> inputs : topology.joinInputs().values()) {
            // The search ends at an aggregation, because the keys before it have no windows.
            Set<String> before = Reachable.from(inputs, name -> addsWindows(name) ? Stream.empty() : parentsOf(name));
            List<String> topics = before.stream().flatMap(this::topicsOf).toList();
            topicsByJoin.add(topics);
            if (before.stream().anyMatch(this::addsWindows)) {
                direct.addAll(topics);
            }
        }
        return Reachable.from(
                direct,
                topic -> topicsByJoin.stream()
                        .filter(topics -> topics.contains(topic))
                        .flatMap(List::stream));
    }

    /** The stores of a join of two streams have windows too, but keep duplicates. */
    private boolean addsWindows(String name) {
        return nodes.get(name) instanceof ProcessorNode node
                && !node.operator().isCustom()
                && node.mayWrite(node.stores())
                && node.stores().stream()
                        .flatMap(store -> topology.storeSpec(store).stream())
                        .anyMatch(store -> {
                            StoreSerdes ofStore = topology.storeSerdes(store.name());
                            return !ofStore.windows().isEmpty()
                                    && !store.shape().retainsDuplicates()
                                    && windowBytes(ofStore.key()) == 0;
                        });
    }

    /** The serde does not show where the window begins, so the plain key cannot be hashed. */
    private void expectPlainKey(SinkNode sink, Row row) {
        if (row.key().get() instanceof Windowed) {
            throw new OperatorFailure(
                    sink.name(), row.origin(), refusal(sink, "has a serde that is not from WindowedSerdes"));
        }
    }

    private void expectNoStore(SubTopology part, String topic) {
        for (TopologyNode node : part.nodes()) {
            if (node instanceof ProcessorNode processor
                    && processor.mayWrite(part.storesByKey())
                    && Reachable.from(node.parents(), this::parentsOf).stream()
                            .flatMap(this::topicsOf)
                            .anyMatch(topic::equals)) {
                throw refusal(node, "stores these keys");
            }
        }
    }

    private TopologyException refusal(TopologyNode node, String reason) {
        return new TopologyException(
                "New windowed keys are joined with windows, which are partitioned by their plain key."
                        + " The repartitioning cannot ignore the window, because " + topology.nodeLabel(node.name())
                        + " "
                        + reason
                        + ", so most records would miss their partner. Give the repartitioning a StreamPartitioner"
                        + " that hashes only the plain key, with Repartitioned or TableJoined");
    }

    private Stream<String> parentsOf(String name) {
        TopologyNode node = nodes.get(name);
        return node == null ? Stream.empty() : node.parents().stream();
    }

    private Stream<String> topicsOf(String name) {
        return nodes.get(name) instanceof SourceNode source ? source.topics().stream() : Stream.empty();
    }

    private int windowBytes(@Nullable Serde<?> chosen) {
        Serde<?> serde = orDefault(chosen);
        return serde == null ? 0 : Codecs.windowBytes(serde);
    }
}
