package io.splashdam.streams.kstream;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;

import io.splashdam.streams.KeyValue;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Represents a table, which holds the latest value of each key. A null value deletes its key. By default, a table with
 * a store forwards only the last change of each key per commit, unless a later operator such as {@code toStream().map(…)} can observe each change.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface KTable<K, V> {
    /**
     * Returns the table's changes as a stream. A deletion has a null value.
     *
     * <pre>{@code
     * counts.toStream().to("counts")
     * }</pre>
     */
    default KStream<K, V> toStream() {
        return toStream(UNNAMED);
    }

    /**
     * Returns the table's changes as a stream.
     *
     * @param named the name of the operator
     */
    KStream<K, V> toStream(Named named);

    /**
     * Returns the table's changes as a stream with new keys.
     *
     * <pre>{@code
     * counts.toStream((word, count) -> count)
     * }</pre>
     */
    <R> KStream<R, V> toStream(KeyValueMapper<? super K, ? super V, ? extends R> selector);

    /**
     * Returns the table's changes as a stream with new keys.
     *
     * @param named the name of the operator
     */
    <R> KStream<R, V> toStream(KeyValueMapper<? super K, ? super V, ? extends R> selector, Named named);

    /**
     * Turns each value into any number of rows, and returns the changes of these rows as a stream. An update forwards a
     * deletion (a null value) for each key that only the previous value had, and then all rows of the new value. Kafka
     * Streams does not have this method.
     *
     * <pre>{@code
     * rankings.toRows((team, ranking) -> ranking.stream()
     *         .map(row -> KeyValue.pair(new Place(team, row.rank()), row.value()))
     *         .toList())
     * }</pre>
     *
     * <p>This method works on any table, and has no store. If you change the keys that its function returns, the rows with the earlier
     * keys are not deleted.
     *
     * @param mapper is called by several threads, never with null. It is also called for the previous value, and must
     *     return the same keys as before. Different keys of this table must give different keys of rows
     */
    default <KR, VR> KStream<KR, VR> toRows(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends KR, ? extends VR>>>
                    mapper) {
        throw AdditionalOperators.notImplemented(this, "toRows");
    }

    /**
     * Keeps the rows for which the predicate is true. Other rows are forwarded as deletions.
     *
     * <pre>{@code
     * counts.filter((word, count) -> count > 1)
     * }</pre>
     */
    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, UNNAMED);
    }

    /**
     * Keeps the rows for which the predicate is true.
     *
     * @param named the name of the operator
     */
    KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Named named);

    /**
     * Keeps the rows for which the predicate is true.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Materialized<K, V, ?> materialized) {
        return filter(predicate, UNNAMED, materialized);
    }

    /**
     * Keeps the rows for which the predicate is true.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Named named, Materialized<K, V, ?> materialized);

    /**
     * Drops the rows for which the predicate is true.
     *
     * <pre>{@code
     * counts.filterNot((word, count) -> count == 1)
     * }</pre>
     */
    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, UNNAMED);
    }

    /**
     * Drops the rows for which the predicate is true.
     *
     * @param named the name of the operator
     */
    KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named);

    /**
     * Drops the rows for which the predicate is true.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Materialized<K, V, ?> materialized) {
        return filterNot(predicate, UNNAMED, materialized);
    }

    /**
     * Drops the rows for which the predicate is true.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named, Materialized<K, V, ?> materialized);

    /**
     * Replaces each value. The mapper is not called for deletions.
     *
     * <pre>{@code
     * counts.mapValues(count -> "" + count)
     * }</pre>
     */
    default <R> KTable<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper) {
        return mapValues(mapper, UNNAMED);
    }

    /**
     * Replaces each value.
     *
     * @param named the name of the operator
     */
    default <R> KTable<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, Named named) {
        return mapValues(Overloads.withKey(mapper), named);
    }

    /**
     * Replaces each value.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R> KTable<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, Materialized<K, R, ?> materialized) {
        return mapValues(mapper, UNNAMED, materialized);
    }

    /**
     * Replaces each value.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R> KTable<K, R> mapValues(
            ValueMapper<? super V, ? extends R> mapper, Named named, Materialized<K, R, ?> materialized) {
        return mapValues(Overloads.withKey(mapper), named, materialized);
    }

    /**
     * Replaces each value.
     *
     * @param mapper also receives the key, which it must not change
     */
    default <R> KTable<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper) {
        return mapValues(mapper, UNNAMED);
    }

    /**
     * Replaces each value.
     *
     * @param mapper also receives the key, which it must not change
     * @param named the name of the operator
     */
    <R> KTable<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, Named named);

    /**
     * Replaces each value.
     *
     * @param mapper also receives the key, which it must not change
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, Materialized<K, R, ?> materialized) {
        return mapValues(mapper, UNNAMED, materialized);
    }

    /**
     * Replaces each value.
     *
     * @param mapper also receives the key, which it must not change
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <R> KTable<K, R> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends R> mapper,
            Named named,
            Materialized<K, R, ?> materialized);

    /**
     * Replaces each value with a transformer, which can use state stores. It is also called for deletions, and may be
     * called more than once for a change.
     *
     * <pre>{@code
     * users.transformValues(Enrich::new, "visits")
     * }</pre>
     *
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    default <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            String... stateStoreNames) {
        return transformValues(transformerSupplier, UNNAMED, stateStoreNames);
    }

    /**
     * Replaces each value with a transformer, which can use state stores.
     *
     * @param named the name of the operator
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Named named,
            String... stateStoreNames);

    /**
     * Replaces each value with a transformer, which can use state stores.
     *
     * @param materialized the name, serdes and changelog of the result's store
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    default <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Materialized<K, R, ?> materialized,
            String... stateStoreNames) {
        return transformValues(transformerSupplier, materialized, UNNAMED, stateStoreNames);
    }

    /**
     * Replaces each value with a transformer, which can use state stores.
     *
     * @param materialized the name, serdes and changelog of the result's store
     * @param named the name of the operator
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    <R> KTable<K, R> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends R> transformerSupplier,
            Materialized<K, R, ?> materialized,
            Named named,
            String... stateStoreNames);

    /**
     * Groups the rows by a new key.
     *
     * <pre>{@code
     * users.groupBy((id, user) -> KeyValue.pair(user.city(), id))
     * }</pre>
     */
    default <L, R> KGroupedTable<L, R> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> selector) {
        return groupBy(selector, Grouped.with(null, null));
    }

    /**
     * Groups the rows by a new key.
     *
     * @param grouped the serdes and the name of the repartition topic
     */
    <L, R> KGroupedTable<L, R> groupBy(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> selector,
            Grouped<L, R> grouped);

    /**
     * Holds changes back, so that only the last of several is forwarded.
     *
     * <pre>{@code
     * counts.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
     * }</pre>
     */
    KTable<K, V> suppress(Suppressed<? super K> suppressed);

    /** Returns the name under which the table can be queried, or null if it has no such store. */
    @Nullable
    String queryableStoreName();

    /**
     * Joins the rows of both tables that have the same key.
     *
     * <pre>{@code
     * users.join(cities, (user, city) -> user + city)
     * }</pre>
     */
    default <O, R> KTable<K, R> join(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return join(other, joiner, UNNAMED);
    }

    /**
     * Joins the rows of both tables that have the same key.
     *
     * @param named the name of the operator
     */
    <O, R> KTable<K, R> join(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named);

    /**
     * Joins the rows of both tables that have the same key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <O, R> KTable<K, R> join(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return join(other, joiner, UNNAMED, materialized);
    }

    /**
     * Joins the rows of both tables that have the same key.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <O, R> KTable<K, R> join(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized);

    /**
     * Joins each row with the row of the other table that has the same key, or with null.
     *
     * <pre>{@code
     * users.leftJoin(cities, (user, city) -> user + city)
     * }</pre>
     */
    default <O, R> KTable<K, R> leftJoin(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return leftJoin(other, joiner, UNNAMED);
    }

    /**
     * Joins each row with the row of the other table that has the same key, or with null.
     *
     * @param named the name of the operator
     */
    <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named);

    /**
     * Joins each row with the row of the other table that has the same key, or with null.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return leftJoin(other, joiner, UNNAMED, materialized);
    }

    /**
     * Joins each row with the row of the other table that has the same key, or with null.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <O, R> KTable<K, R> leftJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized);

    /**
     * Joins the rows of both tables by key. A missing row is joined as null.
     *
     * <pre>{@code
     * users.outerJoin(cities, (user, city) -> user + " " + city)
     * }</pre>
     */
    default <O, R> KTable<K, R> outerJoin(KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return outerJoin(other, joiner, UNNAMED);
    }

    /**
     * Joins the rows of both tables by key.
     *
     * @param named the name of the operator
     */
    <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, Named named);

    /**
     * Joins the rows of both tables by key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return outerJoin(other, joiner, UNNAMED, materialized);
    }

    /**
     * Joins the rows of both tables by key.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <O, R> KTable<K, R> outerJoin(
            KTable<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named,
            Materialized<K, R, ?> materialized);

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213). The tables may have
     * different numbers of partitions.
     *
     * <pre>{@code
     * orders.join(customers, Order::customer, (order, customer) -> order + customer)
     * }</pre>
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return join(
                other,
                (key, value) -> foreignKey.apply(value),
                joiner,
                TableJoined.with(null, null),
                Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param how the name and the partitioners of the join
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return join(other, (key, value) -> foreignKey.apply(value), joiner, how, Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return join(other, (key, value) -> foreignKey.apply(value), joiner, TableJoined.with(null, null), materialized);
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param how the name and the partitioners of the join
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return join(other, (key, value) -> foreignKey.apply(value), joiner, how, materialized);
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return join(other, foreignKey, joiner, TableJoined.with(null, null), Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     * @param how the name and the partitioners of the join
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return join(other, foreignKey, joiner, how, Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return join(other, foreignKey, joiner, TableJoined.with(null, null), materialized);
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to (KIP-213).
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     * @param how the name and the partitioners of the join
     * @param materialized the name, serdes and changelog of the result's store
     */
    <R, KO, VO> KTable<K, R> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized);

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * <pre>{@code
     * orders.leftJoin(customers, Order::customer, (order, customer) -> order + customer)
     * }</pre>
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return leftJoin(
                other,
                (key, value) -> foreignKey.apply(value),
                joiner,
                TableJoined.with(null, null),
                Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param how the name and the partitioners of the join
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return leftJoin(other, (key, value) -> foreignKey.apply(value), joiner, how, Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return leftJoin(
                other, (key, value) -> foreignKey.apply(value), joiner, TableJoined.with(null, null), materialized);
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param how the name and the partitioners of the join
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            Function<? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized) {
        return leftJoin(other, (key, value) -> foreignKey.apply(value), joiner, how, materialized);
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner) {
        return leftJoin(other, foreignKey, joiner, TableJoined.with(null, null), Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     * @param how the name and the partitioners of the join
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how) {
        return leftJoin(other, foreignKey, joiner, how, Materialized.with(null, null));
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     * @param materialized the name, serdes and changelog of the result's store
     */
    default <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            Materialized<K, R, ?> materialized) {
        return leftJoin(other, foreignKey, joiner, TableJoined.with(null, null), materialized);
    }

    /**
     * Joins each row with the row of the other table that its foreign key refers to, or with null.
     *
     * @param foreignKey receives the key and the value, and returns the foreign key
     * @param how the name and the partitioners of the join
     * @param materialized the name, serdes and changelog of the result's store
     */
    <R, KO, VO> KTable<K, R> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKey,
            ValueJoiner<? super V, ? super VO, ? extends R> joiner,
            TableJoined<K, KO> how,
            Materialized<K, R, ?> materialized);

    /**
     * Keeps the {@code n} rows with the greatest values in each group, like {@code ROW_NUMBER() OVER (PARTITION BY group
     * ORDER BY value DESC, key) <= n} in SQL. If a row leaves the top, the next row moves up. An empty group is deleted.
     * Of equal values, the smaller key comes first. Keys that are not {@link Comparable} are compared by their bytes.
     * Kafka Streams does not have this method.
     *
     * <pre>{@code
     * players.top(3, (name, player) -> player.team(), Comparator.comparing(Player::score))
     * }</pre>
     *
     * <p>These rules apply to all rankings:
     *
     * <ul>
     *   <li>A ranking keeps all rows in a second store, {@code <store>-rows}, and an update takes logarithmic time. The state of
     *       {@code topPerWindow} expires with its windows.
     *   <li>Rows use the serdes of their table. Groups need {@code withTypes}, a default key serde, or the key serde of
     *       {@code Materialized}.
     *   <li>A new length or comparator applies with the next update of each group, and to final results from the next window on.
     *   <li>Give the store a new name if you change the groups, or if a new comparator moves only a few rows of a large group.
     *       Splashdam tests a comparator with only 1,000 rows of a group, so it can miss such a change. The new store of {@code top}
     *       is filled from its table.
     *   <li>{@code topPerWindow} does not support your own subclasses of {@code Windows}.
     *   <li>An application with a ranking uses transactions even with {@code at_least_once}, because a crash could otherwise lose
     *       records.
     * </ul>
     *
     * @param group returns the group of a row, or null to leave the row out
     * @param order is called by several threads. A changed order applies with the next update of each group
     * @throws IllegalArgumentException if {@code n} is less than 1
     */
    default <G> KTable<G, List<Ranked<K, V>>> top(
            int n, KeyValueMapper<? super K, ? super V, ? extends G> group, Comparator<? super V> order) {
        return top(n, group, order, Materialized.with(null, null));
    }

    /** Like {@link #top(int, KeyValueMapper, Comparator)}, with a store name or a serde for the groups. */
    default <G> KTable<G, List<Ranked<K, V>>> top(
            int n,
            KeyValueMapper<? super K, ? super V, ? extends G> group,
            Comparator<? super V> order,
            Materialized<G, List<Ranked<K, V>>, ?> materialized) {
        throw AdditionalOperators.notImplemented(this, "top");
    }

    /**
     * Ranks the rows of each window separately, like {@link #top(int, KeyValueMapper, Comparator)}. The state expires
     * with the windows. If this table has only final results, each ranking is forwarded once, when its window closes.
     *
     * <pre>{@code
     * dailyCounts.topPerWindow(3, (route, count) -> route.key().origin(), Comparator.naturalOrder())
     * }</pre>
     *
     * @throws io.splashdam.streams.errors.TopologyException unless this table is an aggregation in {@link TimeWindows}
     *     or {@link CalendarWindows}
     */
    default <G> KTable<Windowed<G>, List<Ranked<K, V>>> topPerWindow(
            int n, KeyValueMapper<? super K, ? super V, ? extends G> group, Comparator<? super V> order) {
        return topPerWindow(n, group, order, Materialized.with(null, null));
    }

    /** Like {@link #topPerWindow(int, KeyValueMapper, Comparator)}, with a store name or a serde for the groups. */
    default <G> KTable<Windowed<G>, List<Ranked<K, V>>> topPerWindow(
            int n,
            KeyValueMapper<? super K, ? super V, ? extends G> group,
            Comparator<? super V> order,
            Materialized<G, List<Ranked<K, V>>, ?> materialized) {
        throw AdditionalOperators.notImplemented(this, "topPerWindow");
    }
}
