package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.DslStoreFormat;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.join.JoinBuffer;
import io.splashdam.streams.engine.operator.join.SelfJoin;
import io.splashdam.streams.engine.operator.join.StreamStreamJoin;
import io.splashdam.streams.engine.stores.StoreTypes;
import io.splashdam.streams.engine.topology.EditableGraph;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import io.splashdam.streams.state.DslWindowParams;
import io.splashdam.streams.state.WindowBytesStoreSupplier;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Adds the nodes of a join of two streams.
 *
 * <pre>
 *   left ──► windowed (its store) ──► join this (the other's store) ──┐
 *                                          waiting records            ├─► merge
 *   right ─► windowed (its store) ──► join other (the other's store) ─┘
 * </pre>
 */
@SuppressWarnings("unchecked") // operators work on objects; the types are those that the user's own functions declare
final class StreamStreamJoins<K, V1, V2, R> {
    private static final String JOIN_THIS = "KSTREAM-JOINTHIS-";
    private static final String OUTER_THIS = "KSTREAM-OUTERTHIS-";

    private final Graph graph;
    private final JoinWindows windows;
    private final StreamJoined<K, V1, V2> how;
    private final boolean isLeftOuter;
    private final boolean isRightOuter;
    private final StreamStreamJoin.Joiner joiner;

    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    private StreamStreamJoins(
            Graph graph,
            JoinWindows windows,
            StreamJoined<K, V1, V2> how,
            boolean isLeftOuter,
            boolean isRightOuter,
            ValueJoinerWithKey<? super K, ? super V1, ? super V2, ? extends R> joiner) {
        this.graph = graph;
        this.windows = windows;
        this.how = how;
        this.isLeftOuter = isLeftOuter;
        this.isRightOuter = isRightOuter;
        var join = (ValueJoinerWithKey<@Nullable Object, @Nullable Object, @Nullable Object, @Nullable Object>)
                (ValueJoinerWithKey<?, ?, ?, ?>) joiner;
        this.joiner = join::apply;
    }

    /** Adds a join, and the repartitionings before it. Returns its result. */
    static <K, V, O, R> KStream<K, R> join(
            DslStream<K, V> stream,
            KStream<K, O> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how,
            boolean isLeftOuter,
            boolean isRightOuter) {
        DslStream<K, O> other = DslStream.of(otherStream);
        Objects.requireNonNull(joiner, "joiner cannot be null");
        Objects.requireNonNull(windows, "windows cannot be null");
        Objects.requireNonNull(how, "streamJoined cannot be null");
        Graph graph = stream.graph;
        StreamStreamJoins<K, V, O, R> join =
                new StreamStreamJoins<>(graph, windows, how, isLeftOuter, isRightOuter, joiner);
        String left = stream.keyedForJoin(how.named(), "-left", how.keySerde(), how.valueSerde());
        String right = other.keyedForJoin(how.named(), "-right", how.keySerde(), how.otherValueSerde());
        String merge = join.add(left, right, stream, other);
        return new DslStream<>(
                graph, merge, how.keySerde() != null ? how.keySerde() : graph.inherited(stream.keySerde), null, false);
    }

    /** Adds the join behind two nodes whose keys are in their partitions. Returns the node that merges its sides. */
    private String add(String left, String right, DslStream<K, V1> leftStream, DslStream<K, V2> rightStream) {
        String leftBuffer = graph.name(how.named(), "-this-windowed", "KSTREAM-WINDOWED-");
        String rightBuffer = graph.name(how.named(), "-other-windowed", "KSTREAM-WINDOWED-");
        String leftGenerated = graph.newName(isRightOuter ? OUTER_THIS : JOIN_THIS);
        String rightGenerated = graph.newName(isLeftOuter ? "KSTREAM-OUTEROTHER-" : "KSTREAM-JOINOTHER-");
        String leftSuffix = isRightOuter ? "-outer-this-join" : "-this-join";
        String rightSuffix = isLeftOuter ? "-outer-other-join" : "-other-join";
        String merge = graph.name(how.named(), "-merge", "KSTREAM-MERGE-");
        Serde<K> keys = how.keySerde() != null ? how.keySerde() : graph.inherited(leftStream.keySerde);
        JoinBuffer.Side leftSide = side(
                how.thisStoreSupplier(),
                leftGenerated,
                leftSuffix,
                keys,
                how.valueSerde() != null ? how.valueSerde() : graph.inherited(leftStream.valueSerde));
        JoinBuffer.Side rightSide = side(
                how.otherStoreSupplier(),
                rightGenerated,
                rightSuffix,
                keys,
                how.otherValueSerde() != null ? how.otherValueSerde() : graph.inherited(rightStream.valueSerde));
        String waiting = (isLeftOuter || isRightOuter) && windows.waitsForMatches()
                ? addWaiting(leftGenerated, keys, leftSide)
                : null;
        boolean isLateKept = how.lateTopic() != null;
        var leftPlan = new StreamStreamJoin.SideConfig(
                windows, true, isLeftOuter, isRightOuter, leftSide, rightSide, waiting, isLateKept, joiner);
        var rightPlan = new StreamStreamJoin.SideConfig(
                windows, false, isRightOuter, isLeftOuter, leftSide, rightSide, waiting, isLateKept, joiner);
        addBuffer(leftBuffer, left, leftPlan);
        addBuffer(rightBuffer, right, rightPlan);
        addLate(leftBuffer, leftSide);
        addLate(rightBuffer, rightSide);
        String joinThis = how.named() != null ? how.named().name() + leftSuffix : leftGenerated;
        String joinOther = how.named() != null ? how.named().name() + rightSuffix : rightGenerated;
        graph.add(new ProcessorNode(
                joinThis,
                List.of(leftBuffer),
                StreamStreamJoin.of(leftPlan).as(OperatorKind.STREAM_JOIN),
                waiting == null ? List.of(rightSide.store()) : List.of(rightSide.store(), waiting)));
        graph.add(new ProcessorNode(
                joinOther,
                List.of(rightBuffer),
                StreamStreamJoin.of(rightPlan).as(OperatorKind.STREAM_JOIN),
                waiting == null ? List.of(leftSide.store()) : List.of(leftSide.store(), waiting)));
        graph.add(new ProcessorNode(merge, List.of(joinThis, joinOther), PassThrough.factory(), List.of()));
        graph.builder().join(merge, left, right);
        if (isLeftOuter || isRightOuter) {
            graph.keepNullKeysBefore(merge);
        }
        if (how.lateTopic() == null) {
            graph.addSelfJoinRewrite(() -> useOneStore(
                    List.of(leftBuffer, rightBuffer, joinThis, joinOther, merge),
                    leftSide,
                    Arrays.asList(rightSide.store(), waiting)));
        }
        return merge;
    }

    private void addBuffer(String name, String parent, StreamStreamJoin.SideConfig side) {
        graph.add(new ProcessorNode(
                name,
                List.of(parent),
                JoinBuffer.of(side).as(OperatorKind.STREAM_JOIN),
                List.of(side.mine().store())));
    }

    /**
     * Replaces the nodes by a {@link SelfJoin} if both sides have the same parent.
     *
     * @param names the left buffer, the three nodes that become unnecessary, beginning with the right buffer, and the
     *     merge
     */
    private void useOneStore(List<String> names, JoinBuffer.Side side, List<@Nullable String> otherStores) {
        EditableGraph nodes = graph.builder().edit();
        if (nodes.upstream(names.get(0)).equals(nodes.upstream(names.get(1)))) {
            names.subList(1, 4).forEach(nodes::remove);
            otherStores.stream().filter(Objects::nonNull).forEach(graph.builder()::removeStore);
            nodes.replace(new ProcessorNode(
                    names.get(4),
                    List.of(names.get(0)),
                    SelfJoin.of(side, windows, joiner).as(OperatorKind.STREAM_JOIN),
                    List.of(side.store())));
        }
    }

    private void addLate(String buffer, JoinBuffer.Side side) {
        if (how.lateTopic() != null) {
            graph.add(new SinkNode(
                    buffer + LateRecords.NODE_SUFFIX,
                    List.of(buffer),
                    how.lateTopic(),
                    side.keySerde(),
                    side.valueSerde(),
                    null,
                    null));
        }
    }

    private JoinBuffer.Side side(
            @Nullable WindowBytesStoreSupplier supplier,
            String generated,
            String suffix,
            @Nullable Serde<K> keys,
            @Nullable Serde<?> values) {
        String name = (how.storeName() != null ? how.storeName().name() + suffix : generated) + "-store";
        if (supplier != null) {
            name = checkedName(supplier);
        }
        DslWindowParams params = new DslWindowParams(
                name,
                Duration.ofMillis(windows.size() + windows.gracePeriodMs()),
                Duration.ofMillis(windows.size()),
                true,
                EmitStrategy.onWindowUpdate(),
                false,
                DslStoreFormat.PLAIN);
        // As in Kafka Streams, the changelog is not compacted, because each record has a key of its own.
        Map<String, String> changelogConfig = new HashMap<>(how.changelogConfig());
        changelogConfig.put("cleanup.policy", "delete");
        graph.builder()
                .addStore(
                        new StoreSpec(
                                        name,
                                        ValueLayout.PLAIN,
                                        how.isLogged(),
                                        StoreShape.window(windows.size() + windows.gracePeriodMs(), true))
                                .withType(StoreTypes.ofDsl(
                                        supplier, how.storeType(), suppliers -> suppliers.windowStore(params)))
                                .withChangelogConfig(changelogConfig),
                        new StoreSerdes(keys, values)
                                .withWindows(
                                        "join of " + windows.beforeMs() + " ms before and " + windows.afterMs()
                                                + " ms after",
                                        windows.gracePeriodMs()));
        return new JoinBuffer.Side(name, keys, values);
    }

    private String checkedName(WindowBytesStoreSupplier supplier) {
        if (!supplier.retainDuplicates()) {
            throw new StreamsException("The store " + supplier.name() + " of a join must retain duplicates");
        }
        if (supplier.windowSize() != windows.size()
                || supplier.retentionPeriod() != windows.size() + windows.gracePeriodMs()) {
            throw new StreamsException("The window size and retention of store " + supplier.name() + " do not match "
                    + windows + "; the retention must be the size plus the grace period");
        }
        return supplier.name();
    }

    private String addWaiting(String leftGenerated, @Nullable Serde<K> keys, JoinBuffer.Side left) {
        WindowBytesStoreSupplier supplier = how.thisStoreSupplier();
        Named storeName = supplier != null ? Named.as(supplier.name()) : how.storeName();
        String name = storeName != null
                ? storeName.name() + (isRightOuter ? "-outer-shared-join" : "-left-shared-join")
                : "KSTREAM-OUTERSHARED-"
                        + leftGenerated.substring(isRightOuter ? OUTER_THIS.length() : JOIN_THIS.length());
        graph.builder()
                .addStore(
                        new StoreSpec(name + "-store", ValueLayout.PLAIN, how.isLogged())
                                .withType(new StoreType.Companion(left.store()))
                                .withChangelogConfig(how.changelogConfig()),
                        StoreSerdes.ofBuffer(keys, left.valueSerde()).withKeyLayout(StreamStreamJoin.WAITING_KEYS));
        return name + "-store";
    }
}
