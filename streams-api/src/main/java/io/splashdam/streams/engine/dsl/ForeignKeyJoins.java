package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyJoin;
import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyNodes;
import io.splashdam.streams.engine.operator.foreignkey.ForeignTableJoin;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionJoin;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionReceiver;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionResponse;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionSender;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.ValueJoiner;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Adds the nodes of a join of two tables by a foreign key; see {@link io.splashdam.streams.engine.operator.foreignkey}.
 *
 * <pre>
 *   left ─► send ─► sink ══► source ─► receive (its store) ─► answer ─┐
 *                                          right ─► change ───────┴► sink ══► source ─► resolve ─► result (its store, if it is kept)
 * </pre>
 */
record ForeignKeyJoins<K, V, KO, VO, R>(
        Graph graph,
        DslTable<K, V> left,
        DslTable<KO, VO> right,
        BiFunction<@Nullable Object, Object, @Nullable Object> extractor,
        ValueJoiner<@Nullable Object, @Nullable Object, @Nullable Object> joiner,
        boolean isLeft) {
    private static final String REGISTRATION = "KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-";
    private static final String PROCESSOR = "KTABLE-FK-JOIN-SUBSCRIPTION-PROCESSOR-";
    private static final String OUTPUT = "KTABLE-FK-JOIN-OUTPUT-";
    private static final String SINK = "KTABLE-SINK-";
    private static final String SOURCE = "KTABLE-SOURCE-";

    /** Adds a join, and returns its result. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's functions take null where their operator may have none
    static <K, V, KO, VO, R> KTable<K, R> join(
            DslTable<K, V> table,
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized,
            boolean isLeft) {
        Objects.requireNonNull(other, "foreignKeyTable can't be null");
        Objects.requireNonNull(foreignKey, "foreignKeyExtractor can't be null");
        Objects.requireNonNull(joiner, "joiner can't be null");
        Objects.requireNonNull(how, "tableJoined can't be null");
        Objects.requireNonNull(materialized, "materialized can't be null");
        var extract = (BiFunction<@Nullable Object, Object, @Nullable Object>) (BiFunction<?, ?, ?>) foreignKey;
        var join = (ValueJoiner<@Nullable Object, @Nullable Object, @Nullable Object>) (ValueJoiner<?, ?, ?>) joiner;
        return new ForeignKeyJoins<K, V, KO, VO, R>(table.graph, table, DslTable.of(other), extract, join, isLeft)
                .add(how, materialized);
    }

    /** The numbers of names are used up in Kafka Streams' order. */
    @SuppressWarnings("NullAway") // the user's function takes null where its operator may have none
    private KTable<K, R> add(TableJoined<K, KO> how, Materialized<K, R, ?> materialized) {
        Named named = how.named();
        right.origin().sendOldValues(true);
        left.origin().sendOldValues(true);
        if (!Profile.isKafkaStreams()) {
            // A cached row makes responses look outdated. If it is deleted before the commit, no newer response
            // follows.
            left.origin().sendEachChange();
        }
        String asking = graph.name(named, "-subscription-registration", REGISTRATION) + "-topic";
        String send = graph.name(named, "-subscription-registration-processor", REGISTRATION);
        String askingSink = graph.name(named, "-subscription-registration-sink", SINK);
        String askingSource = graph.name(named, "-subscription-registration-source", SOURCE);
        String store = graph.name(named, "-subscription-store", "KTABLE-FK-JOIN-SUBSCRIPTION-STATE-STORE-");
        String receive = graph.name(named, "-subscription-receive", PROCESSOR);
        String answer = graph.name(named, "-subscription-join-foreign", PROCESSOR);
        String change = graph.name(named, "-foreign-join-subscription", PROCESSOR);
        String answered =
                graph.name(named, "-subscription-response", "KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-") + "-topic";
        ForeignKeyJoin join = new ForeignKeyJoin(
                left.keySerde(),
                left.valueSerde(),
                right.keySerde(),
                right.valueSerde(),
                store,
                asking,
                answered,
                extractor,
                (key, mine, theirs) -> joiner.apply(mine, theirs),
                isLeft);
        graph.addProcessor(send, left.node(), SubscriptionSender.of(join));
        graph.builder().addRepartition(new Repartition(asking, 0, false));
        graph.add(new SinkNode(
                askingSink,
                List.of(send),
                asking,
                right.keySerde(),
                SubscriptionMessage.MessageSerde.INSTANCE,
                UserChoices.partitionsByKey(how.otherPartitioner()),
                null));
        graph.add(new SourceNode(
                askingSource, List.of(asking), right.keySerde(), SubscriptionMessage.MessageSerde.INSTANCE, null));
        graph.builder()
                .addStore(
                        new StoreSpec(store, ValueLayout.TIMESTAMPED, true),
                        new StoreSerdes(right.keySerde(), SubscriptionMessage.MessageSerde.INSTANCE)
                                .withKeyLayout(KeyLayout.SIZED_PREFIX));
        graph.add(new ProcessorNode(
                receive,
                List.of(askingSource),
                SubscriptionReceiver.of(join).as(OperatorKind.FOREIGN_KEY_JOIN),
                List.of(store)));
        TableView foreign = right.origin().view();
        graph.add(new ProcessorNode(
                answer,
                List.of(receive),
                SubscriptionJoin.of(join, foreign, false).as(OperatorKind.TABLE_JOIN),
                foreign.stores()));
        graph.builder().join(answer, askingSource, right.node());
        graph.add(new ProcessorNode(
                change,
                List.of(right.node()),
                ForeignTableJoin.of(join, false).as(OperatorKind.FOREIGN_KEY_JOIN),
                List.of(store)));
        var nodes = new ForeignKeyNodes(
                join,
                left.origin().view(),
                foreign,
                right.origin().windows() != null,
                left.origin().windows() != null,
                send,
                answer,
                change);
        KTable<K, R> joined = result(nodes, named, materialized);
        for (String filled : List.of(store, Objects.requireNonNull(joined.queryableStoreName()))) {
            graph.builder().useTable(left.origin(), filled, send, askingSink);
        }
        return joined;
    }

    private KTable<K, R> result(ForeignKeyNodes nodes, @Nullable Named named, Materialized<K, R, ?> materialized) {
        String answered = nodes.join().responseTopic();
        String sink = graph.name(named, "-subscription-response-sink", SINK);
        String source = graph.name(named, "-subscription-response-source", SOURCE);
        graph.builder().addRepartition(new Repartition(answered, 0, false));
        graph.add(new SinkNode(
                sink,
                List.of(nodes.answer(), nodes.change()),
                answered,
                left.keySerde(),
                SubscriptionResponse.MessageSerde.INSTANCE,
                ForeignKeyNodes.TO_LEFT_ROW,
                null));
        graph.add(new SourceNode(
                source, List.of(answered), left.keySerde(), SubscriptionResponse.MessageSerde.INSTANCE, null));
        String resolve = graph.name(
                named, "-subscription-response-resolver", "KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-RESOLVER-PROCESSOR-");
        graph.add(
                new ProcessorNode(resolve, List.of(source), nodes, nodes.left().stores()));
        graph.builder().join(resolve, source, left.node());
        String result = graph.name(named, "-result", OUTPUT);
        Serde<K> keys = materialized.keySerde() != null ? materialized.keySerde() : left.keySerde();
        String store = graph.storeName(materialized.named(), OUTPUT);
        KTable<K, R> joined = graph.sourceTable(
                result,
                resolve,
                StoredTable.of(store, materialized, keys, materialized.valueSerde()),
                materialized,
                left.keySerde() != null ? left.keySerde() : graph.inherited(keys),
                materialized.valueSerde());
        // Kafka Streams also reports a generated name here, although its store may not exist.
        return DslTable.of(joined).withStoreName(store);
    }
}
