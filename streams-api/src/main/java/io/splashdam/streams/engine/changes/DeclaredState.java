package io.splashdam.streams.engine.changes;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.dsl.TaggedCodec;
import io.splashdam.streams.engine.pattern.MatchState;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.StoreTypes;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.RecordHolder;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Lists the state that a topology has. Global stores and the indexes of expiring entries are left out,
 * because they are derived from topics or from other stores.
 *
 * @param stores in the order in which the topology has added them
 * @param repartitions the names of the repartition topics in the topology, before {@code state.names}
 */
record DeclaredState(List<Store> stores, List<String> repartitions) {
    static final String EXPIRY = "-expiry";

    /**
     * Describes a store.
     *
     * @param call the call that has added it, such as {@code count (Pages.java:30)}
     * @param inputs the topics in the log whose records reach the store, also through repartition topics
     * @param committedWith those topics whose offsets are committed together with its changes
     * @param unordered if it has windows: the repartition topics before it that have no order, or have one only in memory
     * @param topicsOfTask the topics directly before it, by their names in the topology
     * @param schemas of its keys and its values, as far as their serdes have one
     * @param classes of its values; null unless they are written as JSON
     * @param holders the stores whose entries contain such values: this one, and those of timers or patterns
     * @param keys null unless they are written as JSON, have {@link KeyForms}, and outlast the process
     * @param isRoutedByKey true if the planner brings all records of its tasks to the entries with their keys
     */
    record Store(
            String name,
            String call,
            StoreDefinition definition,
            Set<String> inputs,
            Set<String> committedWith,
            List<String> unordered,
            int subTopology,
            List<String> topicsOfTask,
            List<StoreSchemas> schemas,
            @Nullable StoreClasses classes,
            List<String> holders,
            @Nullable StoreKeys keys,
            boolean isRoutedByKey) {
        /** Returns how messages name it, such as {@code store of count (Pages.java:30)}. */
        String label() {
            if (call.isEmpty()) {
                return "store " + name;
            }
            return GeneratedNames.isGenerated(name) ? "store of " + call : "store " + name + " of " + call;
        }

        boolean has(String field, String value) {
            return definition.get(field).equals(value);
        }
    }

    static DeclaredState of(ExecutionPlan plan, StateNames names, AppSettings settings) {
        ProcessorTopology topology = plan.topology();
        List<Store> stores = new ArrayList<>();
        for (String name : topology.storeNames()) {
            for (SubTopology subTopology : topology.subTopologies()) {
                subTopology.stores().stream()
                        .filter(spec -> spec.name().equals(name) && !isExpiryIndex(spec))
                        .forEach(spec -> stores.add(store(plan, subTopology, spec, stores.size(), settings)));
            }
        }
        return new DeclaredState(
                stores,
                topology.repartitions().stream()
                        .map(each -> names.declaredName(each.topic()))
                        .toList());
    }

    /** Returns the labels of the joins of a stream with a table, also by processors, if either comes through such a topic. */
    static List<String> unorderedTableJoins(ProcessorTopology topology, Predicate<String> isUnordered) {
        List<String> joins = new ArrayList<>();
        for (SubTopology subTopology : topology.subTopologies()) {
            for (TopologyNode node : subTopology.nodes()) {
                if (node instanceof ProcessorNode join && join.mayJoinWithTable()) {
                    List<ProcessorNode> sides = join.stores().stream()
                            .flatMap(store -> users(subTopology, store))
                            .toList();
                    List<SourceNode> sources = sourcesBefore(topology, sides);
                    boolean isJoin =
                            join.operator().joinsWithTable() || hasSeveralInputs(topology, subTopology, sources);
                    if (isJoin && topics(sources).anyMatch(isUnordered)) {
                        joins.add(topology.nodeLabel(join.name()));
                    }
                }
            }
        }
        return joins;
    }

    /** Streams can meet behind their repartitionings, or before a common one. */
    private static boolean hasSeveralInputs(
            ProcessorTopology topology, SubTopology subTopology, List<SourceNode> sources) {
        return sources.stream().filter(subTopology.sources()::contains).count() > 1
                || sources.stream()
                                .filter(source -> source.topics().stream().noneMatch(topology::isRepartition))
                                .count()
                        > 1;
    }

    static boolean isExpiryIndex(StoreSpec store) {
        return store.type() instanceof StoreType.Companion of && store.name().equals(of.store() + EXPIRY);
    }

    private static Stream<ProcessorNode> users(SubTopology subTopology, String store) {
        return subTopology.nodes().stream()
                .flatMap(node -> node instanceof ProcessorNode processor ? Stream.of(processor) : Stream.empty())
                .filter(node -> node.stores().contains(store));
    }

    private static Store store(
            ExecutionPlan plan, SubTopology subTopology, StoreSpec spec, int position, AppSettings settings) {
        ProcessorTopology topology = plan.topology();
        ExchangeMode exchange = plan.exchange();
        CallSite call = topology.storeCallSite(spec.name()).orElse(null);
        // A join only reads the stores that other calls have added.
        List<ProcessorNode> writers = users(subTopology, spec.name())
                .filter(node -> node.mayWrite(List.of(spec.name()))
                        || topology.nodeCallSite(node.name()).equals(Optional.ofNullable(call)))
                .toList();
        List<SourceNode> sources = sourcesBefore(topology, writers);
        Set<String> inputs =
                topics(sources).filter(topic -> !topology.isRepartition(topic)).collect(Collectors.toSet());
        Set<String> committedWith = exchange == ExchangeMode.LOCAL
                ? inputs
                : topics(subTopology.sources())
                        .map(topic -> exchange.topic(topology, settings.applicationId(), topic))
                        .collect(Collectors.toSet());
        Map<String, String> fields = fields(spec, topology.storeSerdes(spec.name()), settings.serdes());
        fields.put(StoreDefinition.SUB_TOPOLOGY, spec.isLogged() ? "" : String.valueOf(subTopology.id()));
        List<String> unordered = topology.storeSerdes(spec.name()).windows().isEmpty()
                ? List.of()
                : topics(sources).filter(plan::isUnordered).toList();
        if (!unordered.isEmpty()) {
            fields.put(StoreDefinition.EXCHANGE, exchange.toString());
        }
        List<ProcessorNode> readers = users(subTopology, spec.name())
                .filter(node -> !writers.contains(node))
                .toList();
        StoreMeaning meaning = new StoreMeaning(
                topology,
                subTopology,
                spec,
                writers,
                readers,
                hashedKeys(topology.storeSerdes(spec.name()), settings.serdes()));
        fields.putAll(meaning.fields());
        StoreKeys storeKeys = null;
        if ((spec.isLogged() || spec.type() != StoreType.BuiltIn.IN_MEMORY)
                && subTopology.storesByKey().contains(spec.name())) {
            storeKeys = storeKeys(topology, subTopology, spec, settings.serdes());
            fields.put(
                    StoreDefinition.KEY_FORMS,
                    storeKeys == null ? "" : storeKeys.forms().text());
            int tasks = plan.tasks().partitions().getOrDefault(subTopology.id(), 0);
            fields.put(StoreDefinition.TASKS, tasks == 0 ? "" : String.valueOf(tasks));
        }
        Serde<?> keys =
                settings.serdes().keyOrDefault(topology.storeSerdes(spec.name()).key());
        if (keys != null && subTopology.storesByKey().contains(spec.name())) {
            Codec<?> codec = Codecs.withoutWindow(Codecs.forStore(keys, "")).format();
            codec.fields().forEach((tag, text) -> fields.put(StoreDefinition.keyFields(tag), text));
        }
        fields.put(StoreDefinition.METHOD, call == null ? "" : call.method());
        fields.put(StoreDefinition.POSITION, String.valueOf(position));
        fields.put(
                StoreDefinition.INPUTS,
                sources.stream()
                        .flatMap(source -> source.pattern() == null
                                ? source.topics().stream()
                                : Stream.of(source.pattern().pattern().replace('\n', ' ')))
                        .filter(topic -> !topology.isRepartition(topic))
                        .sorted()
                        .collect(Collectors.joining(",")));
        fields.values().removeIf(String::isEmpty);
        return new Store(
                spec.name(),
                Objects.toString(call, ""),
                new StoreDefinition(fields),
                inputs,
                committedWith,
                unordered,
                subTopology.id(),
                meaning.topicsOfTask().toList(),
                schemas(
                        topology.storeSerdes(spec.name()),
                        subTopology.storesByKey().contains(spec.name()),
                        settings.serdes()),
                StoreClasses.of(values(topology.storeSerdes(spec.name()), settings.serdes())),
                holders(topology, subTopology, spec.name()),
                storeKeys,
                subTopology.storesByKey().contains(spec.name())
                        && subTopology.sources().stream()
                                .anyMatch(source -> !(source.route() instanceof KeyRoute.Direct))
                        && !fields.getOrDefault(StoreDefinition.LOOKUPS, "").contains(Placement.PARTITIONER)
                        && !fields.getOrDefault(StoreDefinition.PLACEMENT, "").contains(Placement.PARTITIONER)
                        && writers.stream().noneMatch(node -> node.operator().isCustom()));
    }

    private static List<String> holders(ProcessorTopology topology, SubTopology subTopology, String store) {
        return subTopology.stores().stream()
                .map(StoreSpec::name)
                .filter(topology.storeNames()::contains)
                .filter(each -> each.equals(store)
                        || (topology.storeSerdes(each).value() instanceof RecordHolder holder
                                && holder.storeOfRecords().equals(store)))
                .toList();
    }

    private static @Nullable StoreKeys storeKeys(
            ProcessorTopology topology, SubTopology subTopology, StoreSpec spec, DefaultSerdes defaults) {
        StoreSerdes serdes = topology.storeSerdes(spec.name());
        KeyForms forms = KeyForms.of(defaults.keyOrDefault(serdes.key()));
        if (forms == null) {
            return null;
        }
        Map<String, KeyForms> repartitions = new TreeMap<>();
        for (SourceNode source : subTopology.sources()) {
            // The keys of an input are serialized again, also behind an inserted exchange.
            if (!(source.route() instanceof KeyRoute.Received)) {
                source.topics().stream()
                        .filter(topology::isRepartition)
                        .forEach(topic -> repartitions.computeIfAbsent(
                                topic, any -> KeyForms.of(defaults.keyOrDefault(source.keySerde()))));
            }
        }
        return new StoreKeys(
                forms, serdes.keyLayout(), spec.shape().kind().suffixBytes(), spec.sourceTopic(), repartitions);
    }

    /** Returns the serde that places keys without one. Declared types are hashed like the keys of the store. */
    private static @Nullable Serde<?> hashedKeys(StoreSerdes store, DefaultSerdes defaults) {
        return TaggedCodec.typesOf(defaults.key()) == null ? defaults.key() : defaults.keyOrDefault(store.key());
    }

    private static List<StoreSchemas> schemas(StoreSerdes serdes, boolean isByKey, DefaultSerdes defaults) {
        Serde<?> keys = serdes.key() != null ? serdes.key() : defaults.key();
        Serde<?> values = values(serdes, defaults);
        Serde<?> rowKeys = serdes.value() instanceof RowSerde<?, ?> rows ? defaults.keyOrDefault(rows.keys()) : null;
        return Stream.of(
                        StoreSchemas.of(StoreDefinition.KEYS, isByKey, keys, defaults.registry()),
                        StoreSchemas.of("row." + StoreDefinition.KEYS, false, rowKeys, defaults.registry()),
                        StoreSchemas.of(StoreDefinition.VALUES, false, values, defaults.registry()))
                .flatMap(side -> side)
                .toList();
    }

    /** Returns the serde of the values of a store, or that of the values in its rows. */
    private static @Nullable Serde<?> values(StoreSerdes serdes, DefaultSerdes defaults) {
        Serde<?> chosen = serdes.value() instanceof RowSerde<?, ?> rows ? rows.values() : serdes.value();
        return chosen != null ? chosen : defaults.value();
    }

    private static Map<String, String> fields(StoreSpec spec, StoreSerdes serdes, DefaultSerdes defaults) {
        Map<String, String> fields = new HashMap<>();
        String kind = spec.shape().kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        fields.put(
                StoreDefinition.KIND,
                serdes.isBuffer(spec.shape())
                        ? StoreDefinition.BUFFER
                        : spec.type() instanceof StoreTypes.Built ? "custom" : kind);
        Serde<?> keys = serdes.key() != null ? serdes.key() : defaults.key();
        if (keys != null) {
            fields.put(StoreDefinition.KEYS, Codecs.identity(keys));
            fields.put(StoreDefinition.TYPES, Objects.toString(TaggedCodec.typesOf(keys), ""));
            fields.put(StoreDefinition.KEY_FORMAT, Objects.toString(Codecs.format(keys), ""));
        }
        Serde<?> values = serdes.value() != null ? serdes.value() : defaults.value();
        if (values instanceof RowSerde<?, ?> rows) {
            String ofKeys = Codecs.identity(defaults.key(spec.name(), rows.keys()));
            String ofValues = Codecs.identity(defaults.value(spec.name(), rows.values()));
            fields.put(StoreDefinition.VALUES, "rows (" + ofKeys + ", " + ofValues + ")");
        } else if (values != null) {
            fields.put(StoreDefinition.VALUES, Codecs.identity(values));
            fields.put(StoreDefinition.VALUE_FORMAT, Objects.toString(Codecs.format(values), ""));
        }
        fields.put(StoreDefinition.WINDOWS, serdes.windows());
        fields.put(StoreDefinition.PATTERN, values instanceof MatchState.StoreSerde matches ? matches.pattern() : "");
        long sizeMs = serdes.windowSize().ms();
        fields.put(StoreDefinition.WINDOW_SIZE, sizeMs == 0 ? "" : String.valueOf(sizeMs));
        fields.put(StoreDefinition.GRACE, serdes.windows().isEmpty() ? "" : String.valueOf(serdes.graceMs()));
        fields.put(
                StoreDefinition.CHANGELOG,
                spec.hasOwnChangelog()
                        ? StoreDefinition.OWN
                        : spec.isLogged() ? StoreDefinition.INPUT : StoreDefinition.NONE);
        return fields;
    }

    private static Stream<String> topics(List<SourceNode> sources) {
        return sources.stream().flatMap(source -> source.topics().stream());
    }

    /** Returns the sources from which records reach some nodes, also through repartition topics. */
    private static List<SourceNode> sourcesBefore(ProcessorTopology topology, List<? extends TopologyNode> last) {
        return new Upstream(topology)
                .of(last)
                .filter(SourceNode.class::isInstance)
                .map(SourceNode.class::cast)
                .toList();
    }
}
