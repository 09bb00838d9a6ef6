package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.delay.Delay;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.RetriedKStream;
import io.splashdam.streams.kstream.Retry;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KStream} that lets records go on later. Owned by the thread that builds. */
abstract class WithDelays<K, V> extends WithGlobalJoins<K, V> {
    private static final String DELAY = "KSTREAM-DELAY-";

    WithDelays(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        super(graph, node, keySerde, valueSerde, hasNewKeys);
    }

    @Override
    public KStream<K, V> delay(Duration delay, Held<K, V> held) {
        long delayMs = delay.toMillis();
        return delay(held, in -> in.timestampMs() + delayMs);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's function gets null where the topic has such
    public KStream<K, V> delayUntil(KeyValueMapper<? super K, ? super V, @Nullable Instant> time, Held<K, V> held) {
        var when =
                (KeyValueMapper<@Nullable Object, @Nullable Object, @Nullable Instant>) (KeyValueMapper<?, ?, ?>) time;
        return delay(held, in -> {
            Instant due = when.apply(in.key().get(), in.value().get());
            return due == null ? 0 : due.toEpochMilli();
        });
    }

    private KStream<K, V> delay(Held<K, V> held, Delay.DueTimeExtractor due) {
        Held<K, V> how = held.orElse(keySerde, valueSerde);
        String name = graph.name(how.named(), DELAY);
        graph.addHolding(name, node, how, store -> Delay.of(store, how.keySerde(), how.valueSerde(), due));
        return new DslStream<>(graph, name, how.keySerde(), how.valueSerde(), hasNewKeys);
    }

    @Override
    public RetriedKStream<K, V> retry(Retry how, Held<K, V> held) {
        return new DslRetry<>(graph, node, how, held.orElse(keySerde, valueSerde), hasNewKeys);
    }
}
