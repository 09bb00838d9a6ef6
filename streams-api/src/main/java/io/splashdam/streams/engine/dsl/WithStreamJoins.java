package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.ValueJoinerWithKey;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KStream} that joins it with other streams. Owned by the thread that builds. */
abstract class WithStreamJoins<K, V> implements KStream<K, V> {
    final Graph graph;
    final String node;
    final @Nullable Serde<K> keySerde;
    final @Nullable Serde<V> valueSerde;
    final boolean hasNewKeys;
    private @Nullable RepartitionNodes repartitioned;

    WithStreamJoins(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        this.graph = graph;
        this.node = node;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.hasNewKeys = hasNewKeys;
    }

    @Override
    public <O, R> KStream<K, R> join(
            KStream<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, JoinWindows windows) {
        return join(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return join(other, withKey(joiner), windows, how);
    }

    @Override
    public <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows) {
        return join(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> join(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return joined(other, joiner, windows, how, false, false);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, JoinWindows windows) {
        return leftJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return leftJoin(other, withKey(joiner), windows, how);
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows) {
        return leftJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> leftJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return joined(other, joiner, windows, how, true, false);
    }

    @Override
    public <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other, ValueJoiner<? super V, ? super O, ? extends R> joiner, JoinWindows windows) {
        return outerJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoiner<? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return outerJoin(other, withKey(joiner), windows, how);
    }

    @Override
    public <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows) {
        return outerJoin(other, joiner, windows, StreamJoined.with(null, null, null));
    }

    @Override
    public <O, R> KStream<K, R> outerJoin(
            KStream<K, O> other,
            ValueJoinerWithKey<? super K, ? super V, ? super O, ? extends R> joiner,
            JoinWindows windows,
            StreamJoined<K, V, O> how) {
        return joined(other, joiner, windows, how, true, true);
    }

    private <O, R> KStream<K, R> joined(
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
        StreamStreamJoins<K, V, O, R> join =
                new StreamStreamJoins<>(graph, windows, how, isLeftOuter, isRightOuter, joiner);
        String left = keyedForJoin(how.named(), "-left", how.keySerde(), how.valueSerde());
        String right = other.keyedForJoin(how.named(), "-right", how.keySerde(), how.otherValueSerde());
        String merge = join.add(
                left,
                right,
                new StreamStreamJoins.StreamSerdes<>(keySerde, valueSerde),
                new StreamStreamJoins.StreamSerdes<>(other.keySerde, other.valueSerde));
        return new DslStream<>(
                graph, merge, how.keySerde() != null ? how.keySerde() : graph.inherited(keySerde), null, false);
    }

    /**
     * Returns the node that has the records of this stream in the partitions of their keys. A join without a name uses
     * the repartitioning of the previous join.
     */
    String keyedForJoin(@Nullable Named join, String suffix, @Nullable Serde<K> keys, @Nullable Serde<V> values) {
        if (!hasNewKeys) {
            return node;
        }
        RepartitionNodes names = graph.repartitionNames(join != null ? join.name() + suffix : node);
        if (repartitioned == null || join != null) {
            repartitioned = graph.requireRepartition(
                    names, node, keys != null ? keys : keySerde, values != null ? values : valueSerde);
        }
        return repartitioned.source();
    }

    static <K, V, O, R> ValueJoinerWithKey<K, V, O, R> withKey(ValueJoiner<? super V, ? super O, ? extends R> joiner) {
        Objects.requireNonNull(joiner, "joiner cannot be null");
        return (key, left, right) -> joiner.apply(left, right);
    }
}
