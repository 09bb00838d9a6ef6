package io.splashdam.streams.kstream;

import static io.splashdam.streams.kstream.internals.Arguments.UNNAMED;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.processor.TopicNameExtractor;
import io.splashdam.streams.processor.api.FixedKeyProcessorSupplier;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents a stream of records. Keys and values may be null; functions then receive null.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface KStream<K, V> {
    /**
     * Keeps the records for which the predicate is true.
     *
     * <pre>{@code
     * s.filter((key, value) -> value > 10)
     * }</pre>
     */
    default KStream<K, V> filter(Predicate<? super K, ? super V> predicate) {
        return filter(predicate, UNNAMED);
    }

    /**
     * Keeps the records for which the predicate is true.
     *
     * @param named the name of the operator
     */
    KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named);

    /**
     * Drops the records for which the predicate is true.
     *
     * <pre>{@code
     * s.filterNot((key, value) -> value == null)
     * }</pre>
     */
    default KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate) {
        return filterNot(predicate, UNNAMED);
    }

    /**
     * Drops the records for which the predicate is true.
     *
     * @param named the name of the operator
     */
    KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named);

    /**
     * Gives each record a new key. A later join or aggregation repartitions the stream.
     *
     * <pre>{@code
     * s.selectKey((id, order) -> order.customer())
     * }</pre>
     */
    default <R> KStream<R, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends R> selector) {
        return selectKey(selector, UNNAMED);
    }

    /**
     * Gives each record a new key.
     *
     * @param named the name of the operator
     */
    <R> KStream<R, V> selectKey(KeyValueMapper<? super K, ? super V, ? extends R> selector, Named named);

    /**
     * Replaces the key and the value of each record. The mapper must not return null.
     *
     * <pre>{@code
     * s.map((key, value) -> KeyValue.pair(value, key))
     * }</pre>
     */
    default <L, R> KStream<L, R> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper) {
        return map(mapper, UNNAMED);
    }

    /**
     * Replaces the key and the value of each record.
     *
     * @param named the name of the operator
     */
    <L, R> KStream<L, R> map(
            KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends L, ? extends R>> mapper, Named named);

    /**
     * Replaces the value of each record.
     *
     * <pre>{@code
     * s.mapValues(value -> value.length())
     * }</pre>
     */
    default <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper) {
        return mapValues(mapper, UNNAMED);
    }

    /**
     * Replaces the value of each record.
     *
     * @param named the name of the operator
     */
    <R> KStream<K, R> mapValues(ValueMapper<? super V, ? extends R> mapper, Named named);

    /**
     * Replaces the value of each record.
     *
     * @param mapper also receives the key, which it must not change
     */
    default <R> KStream<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper) {
        return mapValues(mapper, UNNAMED);
    }

    /**
     * Replaces the value of each record.
     *
     * @param mapper also receives the key, which it must not change
     * @param named the name of the operator
     */
    <R> KStream<K, R> mapValues(ValueMapperWithKey<? super K, ? super V, ? extends R> mapper, Named named);

    /**
     * Replaces each value by the result of an asynchronous call. By default the order of each key is kept, a task has
     * at most 100 calls in flight, and a call times out after 5 seconds. Calls that are open at a commit are stored with it.
     * Failures go to the processing exception handler. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * s.mapAsync((key, value, call) -> client.ask(value))
     * }</pre>
     */
    default <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper) {
        return mapAsync(mapper, Async.perKey());
    }

    /**
     * Replaces each value by the result of an asynchronous call. Kafka Streams does not have this method.
     *
     * @param how the order, the limits and the retries of the calls
     */
    default <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how) {
        throw AdditionalOperators.notImplemented(this, "mapAsync");
    }

    /**
     * Replaces each value by the result of an asynchronous call. Kafka Streams does not have this method.
     *
     * @param how the order, the limits and the retries of the calls
     * @param named the name of the operator
     */
    default <R> KStream<K, R> mapAsync(AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how, Named named) {
        throw AdditionalOperators.notImplemented(this, "mapAsync");
    }

    /**
     * Replaces each value by the result of an asynchronous call. Kafka Streams does not have this method.
     *
     * @param how the order, the limits and the retries of the calls
     * @param held the name of the operator, and the serdes with which a commit stores the records of open calls. If no
     *     serde is known for a record, commits wait for its call
     */
    default <R> KStream<K, R> mapAsync(
            AsyncMapper<? super K, ? super V, ? extends R> mapper, Async how, Held<K, V> held) {
        throw AdditionalOperators.notImplemented(this, "mapAsync");
    }

    /**
     * Replaces each record by any number of records.
     *
     * <pre>{@code
     * s.flatMap((key, value) -> List.of(KeyValue.pair(value, 1)))
     * }</pre>
     */
    default <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper) {
        return flatMap(mapper, UNNAMED);
    }

    /**
     * Replaces each record by any number of records.
     *
     * @param named the name of the operator
     */
    <L, R> KStream<L, R> flatMap(
            KeyValueMapper<? super K, ? super V, ? extends Iterable<? extends KeyValue<? extends L, ? extends R>>>
                    mapper,
            Named named);

    /**
     * Replaces each record by any number of records with the same key.
     *
     * <pre>{@code
     * lines.flatMapValues(line -> List.of(line.split(" ")))
     * }</pre>
     */
    default <R> KStream<K, R> flatMapValues(ValueMapper<? super V, ? extends Iterable<? extends R>> mapper) {
        return flatMapValues(mapper, UNNAMED);
    }

    /**
     * Replaces each record by any number of records with the same key.
     *
     * @param named the name of the operator
     */
    <R> KStream<K, R> flatMapValues(ValueMapper<? super V, ? extends Iterable<? extends R>> mapper, Named named);

    /**
     * Replaces each record by any number of records with the same key.
     *
     * @param mapper also receives the key, which it must not change
     */
    default <R> KStream<K, R> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends R>> mapper) {
        return flatMapValues(mapper, UNNAMED);
    }

    /**
     * Replaces each record by any number of records with the same key.
     *
     * @param mapper also receives the key, which it must not change
     * @param named the name of the operator
     */
    <R> KStream<K, R> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends R>> mapper, Named named);

    /**
     * Calls the action for each record, and forwards the record.
     *
     * <pre>{@code
     * s.peek((key, value) -> log.info("{}", key))
     * }</pre>
     */
    default KStream<K, V> peek(ForeachAction<? super K, ? super V> action) {
        return peek(action, UNNAMED);
    }

    /**
     * Calls the action for each record, and forwards the record.
     *
     * @param named the name of the operator
     */
    KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named);

    /**
     * Calls the action for each record, and ends the stream.
     *
     * <pre>{@code
     * s.foreach((key, value) -> seen.add(key))
     * }</pre>
     */
    default void foreach(ForeachAction<? super K, ? super V> action) {
        foreach(action, UNNAMED);
    }

    /**
     * Calls the action for each record, and ends the stream.
     *
     * @param named the name of the operator
     */
    void foreach(ForeachAction<? super K, ? super V> action, Named named);

    /**
     * Returns the records of both streams. There is no order between the streams.
     *
     * <pre>{@code
     * a.merge(b)
     * }</pre>
     */
    default KStream<K, V> merge(KStream<K, V> other) {
        return merge(other, UNNAMED);
    }

    /**
     * Returns the records of both streams.
     *
     * @param named the name of the operator
     */
    KStream<K, V> merge(KStream<K, V> other, Named named);

    /**
     * Splits the stream into branches.
     *
     * <pre>{@code
     * s.split().branch((key, value) -> value > 10, Branched.as("large")).defaultBranch()
     * }</pre>
     */
    default BranchedKStream<K, V> split() {
        return split(UNNAMED);
    }

    /**
     * Splits the stream into branches.
     *
     * @param named the name of the operator
     */
    BranchedKStream<K, V> split(Named named);

    /**
     * Returns a stream for each predicate. A record goes to the first one that accepts it.
     *
     * @deprecated Use {@link #split()}. Kafka Streams 4 lacks this method, but Spring Boot 3 calls it.
     */
    @Deprecated
    @SuppressWarnings("unchecked") // The API of Kafka Streams 3 has generic arrays.
    default KStream<K, V>[] branch(Predicate<? super K, ? super V>... predicates) {
        List<KStream<K, V>> branches = new ArrayList<>();
        BranchedKStream<K, V> split = split();
        for (Predicate<? super K, ? super V> predicate : predicates) {
            split.branch(predicate, Branched.withConsumer(branches::add));
        }
        return (KStream<K, V>[]) branches.toArray(new KStream<?, ?>[0]);
    }

    /**
     * Prints each record, and ends the stream.
     *
     * <pre>{@code
     * s.print(Printed.toSysOut())
     * }</pre>
     */
    void print(Printed<K, V> printed);

    /**
     * Sends each record to the task that owns its key.
     *
     * <pre>{@code
     * s.repartition()
     * }</pre>
     */
    default KStream<K, V> repartition() {
        return repartition(Repartitioned.with(null, null));
    }

    /**
     * Sends each record to the task that owns its key.
     *
     * @param repartitioned the serdes, the name and the partitions of the repartition topic
     */
    KStream<K, V> repartition(Repartitioned<K, V> repartitioned);

    /**
     * Passes each record to a processor, which may change its key.
     *
     * <pre>{@code
     * s.process(Dedup::new, "seen")
     * }</pre>
     *
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    default <L, R> KStream<L, R> process(
            ProcessorSupplier<? super K, ? super V, ? extends L, ? extends R> supplier, String... stateStoreNames) {
        return process(supplier, UNNAMED, stateStoreNames);
    }

    /**
     * Passes each record to a processor, which may change its key.
     *
     * @param named the name of the operator
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    <L, R> KStream<L, R> process(
            ProcessorSupplier<? super K, ? super V, ? extends L, ? extends R> supplier,
            Named named,
            String... stateStoreNames);

    /**
     * Passes each record to a processor that keeps its key.
     *
     * <pre>{@code
     * s.processValues(Enrich::new, "cache")
     * }</pre>
     *
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    default <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends R> supplier, String... stateStoreNames) {
        return processValues(supplier, UNNAMED, stateStoreNames);
    }

    /**
     * Passes each record to a processor that keeps its key.
     *
     * @param named the name of the operator
     * @param stateStoreNames the state stores that it uses, which must have been added
     */
    <R> KStream<K, R> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends R> supplier,
            Named named,
            String... stateStoreNames);

    /**
     * Converts the stream to a table. Records without a key are dropped.
     *
     * <pre>{@code
     * s.toTable()
     * }</pre>
     */
    default KTable<K, V> toTable() {
        return toTable(UNNAMED);
    }

    /**
     * Converts the stream to a table.
     *
     * @param named the name of the operator
     */
    KTable<K, V> toTable(Named named);

    /**
     * Converts the stream to a table.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    default KTable<K, V> toTable(Materialized<K, V, ?> materialized) {
        return toTable(UNNAMED, materialized);
    }

    /**
     * Converts the stream to a table.
     *
     * @param named the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> toTable(Named named, Materialized<K, V, ?> materialized);

    /**
     * Groups the records by a new key. Records without a new key are dropped.
     *
     * <pre>{@code
     * words.groupBy((key, word) -> word)
     * }</pre>
     */
    <R> KGroupedStream<R, V> groupBy(KeyValueMapper<? super K, ? super V, ? extends R> selector);

    /**
     * Groups the records by a new key.
     *
     * @param grouped the serdes and the name of the repartition topic
     */
    <R> KGroupedStream<R, V> groupBy(KeyValueMapper<? super K, ? super V, ? extends R> selector, Grouped<R, V> grouped);

    /**
     * Groups the records by their keys. Records without a key are dropped.
     *
     * <pre>{@code
     * s.groupByKey()
     * }</pre>
     */
    KGroupedStream<K, V> groupByKey();

    /**
     * Groups the records by their keys.
     *
     * @param grouped the serdes and the name of the repartition topic
     */
    KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped);

    /**
     * Writes the records to a topic, which must exist.
     *
     * <pre>{@code
     * s.to("out")
     * }</pre>
     */
    default void to(String topic) {
        to(topic, Produced.with(null, null));
    }

    /**
     * Writes the records to a topic, which must exist.
     *
     * @param produced the serdes, the partitioner and the name of the sink
     */
    void to(String topic, Produced<K, V> produced);

    /**
     * Writes each record to the topic that the extractor returns, which must exist.
     *
     * <pre>{@code
     * s.to((key, value, context) -> "out-" + value.kind())
     * }</pre>
     */
    default void to(TopicNameExtractor<K, V> extractor) {
        to(extractor, Produced.with(null, null));
    }

    /**
     * Writes each record to the topic that the extractor returns, which must exist.
     *
     * @param produced the serdes, the partitioner and the name of the sink
     */
    void to(TopicNameExtractor<K, V> extractor, Produced<K, V> produced);

    /**
     * Joins the records of two streams that have the same key and close timestamps.
     *
     * <pre>{@code
     * clicks.join(views, (click, view) -> click + view, windows)
     * }</pre>
     */
    default <O, R> KStream<K, R> join(
            KStream<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, JoinWindows windows) {
        return join(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    /**
     * Joins the records of two streams that have the same key and close timestamps.
     *
     * @param how the serdes, the names and the stores of the join
     */
    default <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return join(other, Overloads.withKey(joiner), windows, how);
    }

    /**
     * Joins the records of two streams that have the same key and close timestamps.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows) {
        return join(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    /**
     * Joins the records of two streams that have the same key and close timestamps.
     *
     * @param joiner also receives the key, which it must not change
     * @param how the serdes, the names and the stores of the join
     */
    <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how);

    /**
     * Joins two streams. A record of this stream without a match is joined with null when its window closes.
     *
     * <pre>{@code
     * clicks.leftJoin(views, (click, view) -> click + view, windows)
     * }</pre>
     */
    default <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, JoinWindows windows) {
        return leftJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    /**
     * Joins two streams.
     *
     * @param how the serdes, the names and the stores of the join
     */
    default <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return leftJoin(other, Overloads.withKey(joiner), windows, how);
    }

    /**
     * Joins two streams.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows) {
        return leftJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    /**
     * Joins two streams.
     *
     * @param joiner also receives the key, which it must not change
     * @param how the serdes, the names and the stores of the join
     */
    <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how);

    /**
     * Joins two streams. A record of either stream without a match is joined with null when its window closes.
     *
     * <pre>{@code
     * clicks.outerJoin(views, (click, view) -> click + view, windows)
     * }</pre>
     */
    default <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, JoinWindows windows) {
        return outerJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    /**
     * Joins two streams.
     *
     * @param how the serdes, the names and the stores of the join
     */
    default <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return outerJoin(other, Overloads.withKey(joiner), windows, how);
    }

    /**
     * Joins two streams.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows) {
        return outerJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    /**
     * Joins two streams.
     *
     * @param joiner also receives the key, which it must not change
     * @param how the serdes, the names and the stores of the join
     */
    <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how);

    /**
     * Joins each record with the table's current value for its key. Records without a match are dropped.
     *
     * <pre>{@code
     * orders.join(customers, (order, customer) -> order + customer)
     * }</pre>
     */
    default <O, R> KStream<K, R> join(KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return join(table, joiner, Joined.with(null, null, null));
    }

    /**
     * Joins each record with the table's current value for its key.
     *
     * @param how the serdes, the name and the grace period of the join
     */
    default <O, R> KStream<K, R> join(
            KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner, Joined<K, V, O> how) {
        return join(table, Overloads.withKey(joiner), how);
    }

    /**
     * Joins each record with the table's current value for its key.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <O, R> KStream<K, R> join(
            KTable<K, O> table, ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return join(table, joiner, Joined.with(null, null, null));
    }

    /**
     * Joins each record with the table's current value for its key.
     *
     * @param joiner also receives the key, which it must not change
     * @param how the serdes, the name and the grace period of the join
     */
    <O, R> KStream<K, R> join(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how);

    /**
     * Joins each record with the table's current value for its key, or with null.
     *
     * <pre>{@code
     * orders.leftJoin(customers, (order, customer) -> order + customer)
     * }</pre>
     */
    default <O, R> KStream<K, R> leftJoin(KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null, null));
    }

    /**
     * Joins each record with the table's current value for its key, or with null.
     *
     * @param how the serdes, the name and the grace period of the join
     */
    default <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table, ValueJoiner<? super V, ? super O, ? extends R> joiner, Joined<K, V, O> how) {
        return leftJoin(table, Overloads.withKey(joiner), how);
    }

    /**
     * Joins each record with the table's current value for its key, or with null.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table, ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, joiner, Joined.with(null, null, null));
    }

    /**
     * Joins each record with the table's current value for its key, or with null.
     *
     * @param joiner also receives the key, which it must not change
     * @param how the serdes, the name and the grace period of the join
     */
    <O, R> KStream<K, R> leftJoin(
            KTable<K, O> table,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Joined<K, V, O> how);

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns. Records without a match
     * are dropped.
     *
     * <pre>{@code
     * orders.join(items, (id, order) -> order.item(), (order, item) -> order + item)
     * }</pre>
     */
    default <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, UNNAMED);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns.
     *
     * @param named the name of the operator
     */
    default <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named) {
        return join(table, keys, Overloads.withKey(joiner), named);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, UNNAMED);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns.
     *
     * @param joiner also receives the key, which it must not change
     * @param named the name of the operator
     */
    default <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return join(table, keys, Overloads.withMappedKey(joiner), named);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns.
     *
     * @param joiner also receives the key of the record and that of the table
     */
    default <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner) {
        return join(table, keys, joiner, UNNAMED);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns.
     *
     * @param joiner also receives the key of the record and that of the table
     * @param named the name of the operator
     */
    <L, O, R> KStream<K, R> join(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            Named named);

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns, or with null.
     *
     * <pre>{@code
     * orders.leftJoin(items, (id, order) -> order.item(), (order, item) -> order + item)
     * }</pre>
     */
    default <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, UNNAMED);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns, or with null.
     *
     * @param named the name of the operator
     */
    default <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            Named named) {
        return leftJoin(table, keys, Overloads.withKey(joiner), named);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns, or with null.
     *
     * @param joiner also receives the key, which it must not change
     */
    default <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, UNNAMED);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns, or with null.
     *
     * @param joiner also receives the key, which it must not change
     * @param named the name of the operator
     */
    default <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            Named named) {
        return leftJoin(table, keys, Overloads.withMappedKey(joiner), named);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns, or with null.
     *
     * @param joiner also receives the key of the record and that of the table
     */
    default <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner) {
        return leftJoin(table, keys, joiner, UNNAMED);
    }

    /**
     * Joins each record with the global table's value for the key that {@code keys} returns, or with null.
     *
     * @param joiner also receives the key of the record and that of the table
     * @param named the name of the operator
     */
    <L, O, R> KStream<K, R> leftJoin(
            GlobalKTable<L, O> table,
            KeyValueMapper<? super K, ? super V, ? extends L> keys,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super L, ? super V, ? super O, ? extends R> joiner,
            Named named);

    /**
     * Forwards each record when the wall clock has passed its timestamp by {@code delay}. The record waits in a state
     * store and keeps its timestamp and headers. Later windows and joins of streams wait for it. Kafka
     * Streams does not have this method.
     *
     * <pre>{@code
     * signups.delay(Duration.ofDays(1)).to("reminders")
     * }</pre>
     */
    default KStream<K, V> delay(Duration delay) {
        return delay(delay, Held.with(null, null));
    }

    /**
     * Forwards each record when the wall clock has passed its timestamp by {@code delay}. Kafka Streams does not have
     * this method.
     *
     * @param held the name and the serdes of the store in which records wait
     */
    default KStream<K, V> delay(Duration delay, Held<K, V> held) {
        throw AdditionalOperators.notImplemented(this, "delay");
    }

    /**
     * Forwards each record at the wall-clock time that the function returns, or at once for null. The record waits in
     * a state store. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * visits.delayUntil((id, visit) -> visit.begins())
     * }</pre>
     */
    default KStream<K, V> delayUntil(KeyValueMapper<? super K, ? super V, @Nullable Instant> time) {
        return delayUntil(time, Held.with(null, null));
    }

    /**
     * Forwards each record at the wall-clock time that the function returns, or at once for null. Kafka Streams does
     * not have this method.
     *
     * @param held the name and the serdes of the store in which records wait
     */
    default KStream<K, V> delayUntil(KeyValueMapper<? super K, ? super V, @Nullable Instant> time, Held<K, V> held) {
        throw AdditionalOperators.notImplemented(this, "delayUntil");
    }

    /**
     * Retries the next operator later for records at which it throws an exception. Other records are processed in the
     * meantime. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * orders.retry(Retry.after(Duration.ofSeconds(1))).mapValues(order -> bank.charge(order))
     * }</pre>
     */
    default RetriedKStream<K, V> retry(Retry how) {
        return retry(how, Held.with(null, null));
    }

    /**
     * Retries the next operator later for records at which it throws an exception. Kafka Streams does not have this
     * method.
     *
     * @param held the name and the serdes of the store in which records wait
     */
    default RetriedKStream<K, V> retry(Retry how, Held<K, V> held) {
        throw AdditionalOperators.notImplemented(this, "retry");
    }

    /**
     * Drops a record if one with the same key has been forwarded, and their timestamps are at most {@code period} apart
     * (KIP-655). A dropped record does not extend the period. Records without a key are always forwarded. A key is
     * remembered for two periods of event time, so a duplicate may arrive one period late. Kafka Streams does not have
     * this method.
     *
     * <p>The period applies in both directions, so with ten minutes, a record of 12:00 also drops a copy of 11:55. A record that
     * arrives more than one period late is forwarded, and is reported as {@code late_for_result}. If you lengthen the period, only a
     * recalculation brings back the ids that have been forgotten.
     *
     * <p>These rules apply to a function for the id:
     *
     * <ul>
     *   <li>An id is a string, number, record or list, and a record whose id is null is forwarded. Ids are forgotten if you rename
     *       their class, or move a class that {@code withTypes} does not declare.
     *   <li>A function for the id costs two repartitionings, because the records keep their keys and their order.
     *       {@code selectKey(id).deduplicate(period)} costs one.
     * </ul>
     *
     * <p>An application with {@code deduplicate} uses transactions even with {@code at_least_once}, because a crash could otherwise
     * lose records.
     *
     * @throws IllegalArgumentException if the period is null or negative
     */
    default KStream<K, V> deduplicate(Duration period) {
        return deduplicate(period, Held.with(null, null));
    }

    /** Like {@link #deduplicate(Duration)}, with a name, or with serdes for a stream that has none. */
    default KStream<K, V> deduplicate(Duration period, Held<K, V> held) {
        throw AdditionalOperators.notImplemented(this, "deduplicate");
    }

    /**
     * Like {@link #deduplicate(Duration)}, but compares ids, also across keys and partitions. The records are
     * repartitioned by id and back, so they keep their keys and their order.
     *
     * <pre>{@code
     * payments.deduplicate((account, payment) -> payment.id(), Duration.ofHours(1))
     * }</pre>
     *
     * @param id returns a string, number, record or list, which is compared by its classes and values; or null to forward the record
     */
    default KStream<K, V> deduplicate(KeyValueMapper<? super K, ? super V, ?> id, Duration period) {
        return deduplicate(id, period, Held.with(null, null));
    }

    /** Like {@link #deduplicate(KeyValueMapper, Duration)}, with a name, or with serdes for a stream that has none. */
    default KStream<K, V> deduplicate(KeyValueMapper<? super K, ? super V, ?> id, Duration period, Held<K, V> held) {
        throw AdditionalOperators.notImplemented(this, "deduplicate");
    }
}
