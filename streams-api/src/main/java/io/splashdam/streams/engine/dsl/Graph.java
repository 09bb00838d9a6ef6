package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.operator.DropNullKeys;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableSource;
import io.splashdam.streams.engine.processor.ProcessorWrapping;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.InheritedSerde;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.stores.AddedStore;
import io.splashdam.streams.engine.topology.EditableGraph;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.OperatorSpec;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.TopologyBuilder;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.processor.api.ProcessorWrapper;
import io.splashdam.streams.state.StoreBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Adds nodes and numbers those without a name, as Kafka Streams numbers them. Owned by the thread that builds. */
public final class Graph {
    static final String REPARTITION_SUFFIX = "-repartition";

    private static final Pattern GENERATED = Pattern.compile("KSTREAM.*-[0-9]{10}");

    private final TopologyBuilder builder = new TopologyBuilder();
    private final ProcessorWrapping wrapping;
    private final Map<Object, SourceNode> streamSources = new HashMap<>(); // by their topics, or what makes a pattern
    // of sources with watermarks

    private final Map<String, AddedStore> added = new HashMap<>();
    private @Nullable DeclaredTypes declaredTypes;
    private @Nullable Serde<?> declaredKeys;
    private @Nullable Serde<?> declaredValues;
    boolean needsTransactions;

    /** The nodes that pass on null keys. Stream threads read it when they create tasks. */
    private final Set<String> keepingNullKeys = ConcurrentHashMap.newKeySet();

    private final List<String> leftJoins = new ArrayList<>();
    private final RepartitionMerger merger = new RepartitionMerger(this);
    private final List<Runnable> selfJoinRewrites = new ArrayList<>();
    private final Map<String, String> topicsOfTables = new HashMap<>();
    private int index;

    /** Creates an empty graph. {@code wrapper} is null if processors are not wrapped. */
    public Graph(@Nullable ProcessorWrapper wrapper) {
        this.wrapping = new ProcessorWrapping(wrapper);
    }

    /** Returns what wraps the processors of this graph. */
    public ProcessorWrapping wrapping() {
        return wrapping;
    }

    public TopologyBuilder builder() {
        return builder;
    }

    String newName(String prefix) {
        return "%s%010d".formatted(prefix, index++);
    }

    /** A given name or a generated one; a number is used up by both: Kafka Streams does so. */
    public String name(@Nullable Named named, String prefix) {
        String generated = newName(prefix);
        String name = named != null ? named.name() : generated;
        wrapping.declare(name, prefix);
        return name;
    }

    /** A given name with a suffix, or a generated one. */
    public String name(@Nullable Named named, String suffix, String prefix) {
        String generated = newName(prefix);
        return named != null ? named.name() + suffix : generated;
    }

    public String storeName(@Nullable Named named, String prefix) {
        return named != null ? named.name() : newName(prefix + "STATE-STORE-");
    }

    public void add(TopologyNode topologyNode) {
        if (topologyNode instanceof ProcessorNode processor) {
            addWrapped(processor);
        } else {
            builder.add(topologyNode);
        }
    }

    private void addWrapped(ProcessorNode node) {
        ProcessorWrapping.Wrapped wrapped = wrapping.wrap(node);
        if (wrapped == null) {
            builder.add(node);
            return;
        }
        builder.add(new ProcessorNode(node.name(), node.parents(), wrapped, node.stores()));
        for (StoreBuilder<?> store : wrapped.stores()) {
            addStore(store);
            builder.connect(node.name(), store.name());
        }
    }

    /** The source of a stream; one that reads the same topics already is used again, though the number of a name is used up. */
    public String streamSource(Collection<String> topics, Consumed<?, ?> consumed) {
        return streamSource(topics, null, Set.copyOf(topics), consumed);
    }

    /** The same for topics whose names match. */
    public String streamSource(Pattern topicPattern, Consumed<?, ?> consumed) {
        return streamSource(List.of(), topicPattern, List.of(topicPattern.pattern(), topicPattern.flags()), consumed);
    }

    private String streamSource(
            Collection<String> topics, @Nullable Pattern pattern, Object sameSource, Consumed<?, ?> consumed) {
        String name = name(consumed.named(), "KSTREAM-SOURCE-");
        SourceNode source = new SourceNode(
                name,
                List.copyOf(topics),
                pattern,
                consumed.keySerde(),
                consumed.valueSerde(),
                OffsetReset.of(consumed.resetPolicy()),
                UserChoices.times(consumed.timestampExtractor()),
                consumed.watermarks(),
                KeyRoute.Direct.of(consumed));
        SourceNode present = streamSources.get(sameSource);
        if (present == null) {
            expectSerdes(source.topicsOrPattern(), source.keySerde(), source.valueSerde());
            builder.add(source);
            streamSources.put(sameSource, source);
            return name;
        }
        if (!Objects.equals(present.watermarks(), source.watermarks())) {
            throw new TopologyException("the topics " + source.topicsOrPattern()
                    + " are read twice, with the watermarks " + Objects.toString(present.watermarks(), "default")
                    + " and " + Objects.toString(source.watermarks(), "default") + "; name the same for both");
        }
        if (!Objects.equals(present.reset(), source.reset())) {
            builder.reject("the topics " + source.topicsOrPattern()
                    + " are read twice, with the offset reset policies " + Objects.toString(present.reset(), "default")
                    + " and " + Objects.toString(source.reset(), "default") + "; name the same for both");
        }
        if (consumed.hasProducerPartitioning()) {
            builder.edit().replace(present.withRoute(source.route()));
        }
        return present.name();
    }

    void addProcessor(String name, String parent, OperatorSpec operator) {
        add(new ProcessorNode(name, List.of(parent), operator, List.of()));
    }

    /** A processor with stores: some come with it, some have been added before. */
    void addProcessor(String name, String parent, OperatorSpec operator, Set<StoreBuilder<?>> own, String... others) {
        addProcessor(name, parent, operator);
        for (StoreBuilder<?> store : own) {
            addStore(store);
            builder.connect(name, store.name());
        }
        for (String store : others) {
            builder.connect(name, store);
        }
    }

    /** A processor that holds records in a store of its own, whose name it is given. */
    void addHolding(String name, String parent, Held<?, ?> held, Function<String, OperatorFactory> operator) {
        String store = name + "-store";
        builder.addStore(
                new StoreSpec(store, ValueLayout.PLAIN, true),
                StoreSerdes.ofBuffer(held.keySerde(), held.valueSerde())
                        .withRelease(StoreSerdes.Release.BY_WALL_CLOCK));
        builder.add(
                new ProcessorNode(name, List.of(parent), operator.apply(store).as(OperatorKind.DELAY), List.of(store)));
    }

    /** Adds a store, once even where several processors bring the same one. */
    public void addStore(StoreBuilder<?> store) {
        AddedStore next = AddedStore.of(store);
        AddedStore present = added.putIfAbsent(store.name(), next);
        if (present == null || !present.isSame(next)) {
            builder.addStore(next.spec(), next.serdes());
        }
    }

    /** A store that the whole application asks, and a processor fills from a topic. */
    public void addGlobal(StoreBuilder<?> store, SourceNode source, String processorName, OperatorSpec operator) {
        builder.addGlobal(
                AddedStore.of(store).spec().withLogging(false),
                AddedStore.of(store).serdes(),
                source,
                new ProcessorNode(processorName, List.of(source.name()), operator, List.of(store.name())));
    }

    /** A table that is read behind {@code parent}; kept when it has been named. */
    public <K, V> KTable<K, V> sourceTable(
            String name,
            String parent,
            StoredTable table,
            Materialized<K, V, ?> materialized,
            @Nullable Serde<K> keySerde,
            @Nullable Serde<V> valueSerde) {
        TableRequirements demand = new TableRequirements();
        addProcessor(name, parent, TableSource.of(table.kept(), demand));
        TableOrigin origin = TableOrigin.source(this, name, table, demand);
        builder.useTable(origin, table.kept().name(), name);
        boolean isNamed = materialized.named() != null;
        if (isNamed || table.shape().isExpiring()) {
            origin.view(); // kept from the beginning
        }
        return new DslTable<>(
                this, name, keySerde, valueSerde, isNamed ? table.kept().name() : null, origin);
    }

    /** Returns the names of a repartitioning. Three numbers are used up even if the names are derived from the topic. */
    RepartitionNodes repartitionNames(String prefix) {
        String topic = prefix.endsWith(REPARTITION_SUFFIX) ? prefix : prefix + REPARTITION_SUFFIX;
        String sink = newName("KSTREAM-SINK-");
        String filter = newName("KSTREAM-FILTER-");
        String source = newName("KSTREAM-SOURCE-");
        return GENERATED.matcher(prefix).matches()
                ? new RepartitionNodes(topic, filter, sink, source)
                : new RepartitionNodes(topic, topic + "-filter", topic + "-sink", topic + "-source");
    }

    /** Adds a repartitioning that an operator requires, and that an optimization may replace. */
    RepartitionNodes requireRepartition(
            RepartitionNodes names, String parent, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return merger.addCandidate(names, parent, keySerde, valueSerde);
    }

    /**
     * Adds the nodes that send records to the tasks that own their keys.
     *
     * @param partitions 0 for as many as the input has
     */
    RepartitionNodes addRepartition(
            RepartitionNodes names,
            String parent,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            int partitions,
            @Nullable RowPartitioner partitioner) {
        builder.addRepartition(new Repartition(names.topic(), partitions, false));
        OperatorFactory byNeed = OperatorFactory.withoutUserCode(
                context -> (keepingNullKeys.contains(names.filter()) ? PassThrough.factory() : DropNullKeys.factory())
                        .create(context));
        wrapping.declare(names.filter(), "KSTREAM-FILTER-");
        addProcessor(names.filter(), parent, byNeed.as(OperatorKind.PASS));
        builder.add(new SinkNode(
                names.sink(), List.of(names.filter()), names.topic(), keySerde, valueSerde, partitioner, null));
        builder.add(new SourceNode(names.source(), List.of(names.topic()), keySerde, valueSerde, null));
        return names;
    }

    /** Keeps records without a key in all repartitionings before a left or outer join, which joins them (KIP-962). */
    void keepNullKeysBefore(String join) {
        leftJoins.add(join);
    }

    void keepNullKeys(RepartitionNodes repartitioning) {
        keepingNullKeys.add(repartitioning.filter());
    }

    /** Tells the optimization that processors may change keys and values. Must be called before they are added. */
    public void countProcessorsAsChanges() {
        merger.countProcessors();
    }

    RepartitionMerger merger() {
        return merger;
    }

    /** Notes that a store, if it is added, has the last value of each key of an input topic. */
    public void addTopicOfTable(String store, String topic) {
        topicsOfTables.put(store, topic);
    }

    /** Adds what {@code single.store.self.join} does for one join. */
    void addSelfJoinRewrite(Runnable rewrite) {
        selfJoinRewrites.add(rewrite);
    }

    /**
     * Returns the serde of an input where Kafka Streams uses the default serde instead. The relocated artifact must
     * write the same bytes, and therefore gets null.
     */
    <T> @Nullable Serde<T> inherited(@Nullable Serde<T> serde) {
        if (Profile.isKafkaStreams() || serde == null) {
            return null;
        }
        // A sink partitions windowed keys by a part of their bytes, so their serde cannot be replaced later.
        boolean isFixed = Codecs.windowBytes(serde) > 0 || serde instanceof RowSerde || declaredKeys != null;
        return isFixed ? serde : new InheritedSerde<>(serde);
    }

    /**
     * Returns true if a part of a commit could lose records, which {@code at_least_once} does not allow
     * (docs/internals/design/operators.md).
     */
    public boolean needsTransactions() {
        return needsTransactions;
    }

    /** Implements {@code StreamsBuilder.withTypes}. */
    public void declare(List<Class<?>> classes) {
        Profile.expectSplashdam("withTypes");
        if (declaredKeys != null || index > 0) {
            throw new IllegalStateException("Call withTypes once, before the first stream or table");
        }
        var types = new DeclaredTypes(classes);
        declaredTypes = types;
        declaredKeys = TaggedCodec.serde(types, true);
        declaredValues = TaggedCodec.serde(types, false);
    }

    /** Returns the name under which a class is stored. A declared class keeps its name if it moves. */
    String nameOf(Class<?> type) {
        return declaredTypes != null && declaredTypes.contains(type) ? declaredTypes.nameOf(type) : type.getName();
    }

    /** Refuses an input that relies on declared types, because its records do not say which type they have. */
    public void expectSerdes(Object topics, @Nullable Serde<?> keys, @Nullable Serde<?> values) {
        if (declaredKeys != null && (keys == null || values == null)) {
            throw new TopologyException("withTypes cannot tell which of its types are in " + topics
                    + "; name them with Consumed.of(Key.class, Value.class), or give Consumed both serdes");
        }
    }

    /** Returns the serde for all declared types, or {@code otherwise} if there is no declaration. */
    @SuppressWarnings("unchecked")
    public <T> @Nullable Serde<T> declaredSerde(boolean isKey, @Nullable Serde<T> otherwise) {
        return declaredKeys == null ? otherwise : (Serde<T>) (isKey ? declaredKeys : declaredValues);
    }

    /**
     * Completes the topology.
     *
     * @param optimizations values of {@code topology.optimization}, without {@code all} and {@code none}
     * @throws TopologyException if the topology is invalid
     */
    public void complete(Set<String> optimizations) {
        builder.throwDeferred();
        if (optimizations.contains(StreamsConfig.REUSE_KTABLE_SOURCE_TOPICS)) {
            topicsOfTables.forEach(builder::restoreFromSource);
        }
        if (optimizations.contains(StreamsConfig.MERGE_REPARTITION_TOPICS)) {
            merger.apply();
        }
        merger.restoreNames();
        if (optimizations.contains(StreamsConfig.SINGLE_STORE_SELF_JOIN)) {
            selfJoinRewrites.forEach(Runnable::run);
            selfJoinRewrites.clear();
        }
        EditableGraph nodes = builder.edit();
        nodes.sort();
        leftJoins.forEach(join -> keepingNullKeys.addAll(nodes.withAncestors(join)));
    }
}
