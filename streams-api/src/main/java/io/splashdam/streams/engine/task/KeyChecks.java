package io.splashdam.streams.engine.task;

import io.splashdam.state.StoreSpec;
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
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Chooses each {@link PartitionCheck} of a task (ADRs 125 and 127). The inputs of a join are checked against the hash of
 * a repartitioning, or against each other if none is repartitioned. The inputs of a store are checked for keys in several forms.
 */
final class KeyChecks {
    private final ProcessorTopology topology;
    private final DefaultSerdes serdes;
    private final String applicationId;
    private final TaskBuilder.Partitions partitions;
    private final JoinPlacement placement;
    private final List<Copartition> copartitions;

    /** The joins, and all nodes before them. */
    private final Set<String> leadingToJoins;

    KeyChecks(ProcessorTopology topology, TaskBuilder.Environment environment, JoinPlacement placement) {
        this.topology = topology;
        this.serdes = environment.serdes();
        this.applicationId = environment.applicationId();
        this.partitions = environment.partitions();
        this.placement = placement;
        this.copartitions = topology.copartitions();
        List<String> joins = new ArrayList<>(topology.joinInputs().keySet());
        topology.joinInputs().values().forEach(joins::addAll);
        this.leadingToJoins = Reachable.from(joins, placement::parentsOf);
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
        for (SourceNode source : sourcesBefore(parent, name -> keepsRecords(name) || changesKeys(name))) {
            if (partitions.tasks() > 1 && part.reachesStoreByKey(source)) {
                source.topics().stream()
                        .filter(topic -> !meetsPartitioner(topic))
                        .forEach(topic -> checks.addAll(checksOfForms(part, source, topic, keeper)));
            }
        }
        if (leadingToJoins.contains(child.name())) {
            for (SourceNode source : sourcesBefore(parent, this::keepsRecords)) {
                keys(part, source, keeper)
                        .forEach(keys -> checkOfJoins(source, keys).ifPresent(checks::add));
                source.topics().stream()
                        .filter(placement::isHashed)
                        .forEach(topic -> checkOfSerdes(source, topic).ifPresent(checks::add));
            }
        }
        return checks;
    }

    private List<SourceNode> sourcesBefore(String node, Predicate<String> endsSearch) {
        return Reachable.from(List.of(node), each -> endsSearch.test(each) ? Stream.empty() : placement.parentsOf(each))
                .stream()
                .map(placement::node)
                .filter(SourceNode.class::isInstance)
                .map(SourceNode.class::cast)
                .toList();
    }

    private boolean changesKeys(String name) {
        return placement.node(name) instanceof ProcessorNode node
                && node.operator().orderUse() == OrderUse.CHANGES_KEYS;
    }

    private boolean keepsRecords(String name) {
        return placement.node(name) instanceof ProcessorNode node
                && (!node.stores().isEmpty() || node.operator().isAsynchronous());
    }

    /** The serdes of Splashdam write each key in one form. A serde of the application may not. */
    private List<PartitionCheck> checksOfForms(
            SubTopology part, SourceNode source, String topic, ProcessorNode keeper) {
        KeyForms forms = partitions.forms();
        Serde<?> serde = keySerde(source, source.keySerde());
        String inLog = topology.logTopic(applicationId, topic);
        boolean isOfApplication = isOfApplication(serde, inLog);
        if (topology.isRepartition(topic)) {
            return isOfApplication && placement.isHashed(topic)
                    ? List.of(forms.ofRepartitioning(inLog, Codecs.forTopic(serde, inLog), scope(part, topic)))
                    : List.of();
        }
        InputKeys keys = keys(part, source, topic, keeper);
        List<PartitionCheck> checks = new ArrayList<>();
        if (keys.writer() != null) {
            checks.add(forms.byRewrittenBytes(keys, scope(part, topic)));
        }
        if (isOfApplication) {
            checks.add(forms.byObjects(keys, scope(part, topic)));
        }
        return checks;
    }

    /** Returns the topics of the same kind, inputs or repartitionings, that stores and joins connect with a topic. */
    private Set<String> scope(SubTopology part, String topic) {
        List<Collection<String>> groups = new ArrayList<>();
        copartitions.forEach(join -> groups.add(join.topics()));
        part.storesByKey().forEach(store -> groups.add(topicsReaching(part, store)));
        return Reachable.from(
                        List.of(topic),
                        each -> groups.stream()
                                .filter(group -> group.contains(each))
                                .flatMap(Collection::stream))
                .stream()
                .filter(each -> topology.isRepartition(each) == topology.isRepartition(topic))
                .collect(Collectors.toSet());
    }

    private List<String> topicsReaching(SubTopology part, String store) {
        return part.nodes().stream()
                .filter(node ->
                        node instanceof ProcessorNode user && user.stores().contains(store))
                .flatMap(user -> sourcesBefore(user.name(), name -> false).stream())
                .flatMap(source -> source.topics().stream())
                .toList();
    }

    private Optional<PartitionCheck> checkOfJoins(SourceNode source, InputKeys keys) {
        String topic = keys.topic();
        boolean ignoresWindow = placement.meetsWindows(topic);
        if (placement.hasPartitioner(topic) || (ignoresWindow && placement.windowBytes(source.keySerde()) == 0)) {
            return Optional.empty();
        }
        List<String> partners = partnersOf(topic);
        return partners.stream()
                .filter(placement::isHashed)
                .flatMap(placement::sinksOf)
                .findFirst()
                .map(sink -> withRepartitioning(topic, sink, PartitionCheck.OTHER_PRODUCER))
                .or(() -> withInputs(keys, partners));
    }

    /** Two repartitionings place a key alike only if their serdes write the same bytes. */
    private Optional<PartitionCheck> checkOfSerdes(SourceNode source, String topic) {
        return partnersOf(topic).stream()
                .filter(placement::isHashed)
                .flatMap(placement::sinksOf)
                .filter(sink ->
                        !Codecs.isSame(serdes.keyOrDefault(sink.keySerde()), serdes.keyOrDefault(source.keySerde())))
                .findFirst()
                .map(sink -> withRepartitioning(topic, sink, PartitionCheck.OTHER_SERDE));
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
        return partnersOf(topic).stream().anyMatch(placement::hasPartitioner);
    }

    private PartitionCheck withRepartitioning(String topic, SinkNode sink, String remedy) {
        var other = new Repartitioning(
                Codecs.forTopic(keySerde(sink, sink.keySerde()), topology.logTopic(applicationId, sink.topic())),
                placement.meetsWindows(sink.topic()) ? placement.windowBytes(sink.keySerde()) : 0,
                partitions.hashed().applyAsInt(sink.topic()));
        return new PartitionCheck.WithRepartitioning(
                topology.logTopic(applicationId, topic),
                placement.meetsWindows(topic),
                joinBetween(topic, sink.topic()),
                other,
                remedy);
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
        if (!isOfApplication(serde, topic)) {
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

    private static boolean isOfApplication(Serde<?> serde, String topic) {
        return Codecs.forTopic(serde, topic).usesHeaders() && RegistrySerde.of(serde) == null;
    }

    /** Returns the keys of a source whose topic is the changelog of a table, if the table may write other bytes. */
    Optional<InputKeys> restoredKeys(SubTopology part, String node) {
        for (StoreSpec store : part.stores()) {
            String topic = store.sourceTopic();
            if (topic != null
                    && placement.node(node) instanceof SourceNode source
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
        Serde<?> stored = serdes.keyOrDefault(topology.storeSerdes(store).key());
        Serde<?> read = serdes.keyOrDefault(source.keySerde());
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

    private boolean hasResponses(String topic) {
        return placement
                .sinksOf(topic)
                .anyMatch(sink -> sink.valueSerde() instanceof SubscriptionResponse.MessageSerde);
    }

    private Stream<Copartition> joinsOf(String topic) {
        return copartitions.stream().filter(join -> join.topics().contains(topic));
    }
}
