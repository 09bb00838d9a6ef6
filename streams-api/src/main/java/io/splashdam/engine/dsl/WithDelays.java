package io.splashdam.engine.dsl;

import io.splashdam.engine.delay.Delay;
import io.splashdam.state.serde.Serde;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KeyValueMapper;
import io.splashdam.streams.kstream.Retry;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The part of a {@link KStream} that lets records go on later. Owned by the thread that builds. */
abstract class WithDelays<K, V> extends WithGlobalJoins<K, V> {
    private static final String DELAY = "KSTREAM-DELAY-";

    WithDelays(
            Graph graph, String node, @Nullable Serde<K> keySerde, @Nullable Serde<V> valueSerde, boolean hasNewKeys) {
        super(graph, node, keySerde, valueSerde, hasNewKeys);
    }

    /**
     * Hands each record on when the wall clock is {@code delay} past the record's time: {@code signups.delay(Duration.ofDays(1)).to("reminders")}.
     * Until then it waits in a store, through restarts. It keeps its time and headers; windows behind it need a grace as long.
     */
    public KStream<K, V> delay(Duration delay) {
        return delay(delay, Held.with(null, null));
    }

    /** As {@link #delay(Duration)}, with name and serdes: {@code signups.delay(Duration.ofDays(1), Held.as("welcome"))}. */
    public KStream<K, V> delay(Duration delay, Held<K, V> held) {
        long delayMs = delay.toMillis();
        return delay(held, (in, row) -> in.timestampMs(row) + delayMs);
    }

    /**
     * As {@link #delay(Duration)}, until a time that the record names; null is at once: {@code visits.delayUntil((id, visit) ->
     * visit.begins().minus(Duration.ofHours(1)))}.
     */
    public KStream<K, V> delayUntil(KeyValueMapper<? super K, ? super V, @Nullable Instant> time) {
        return delayUntil(time, Held.with(null, null));
    }

    /** As {@link #delayUntil(KeyValueMapper)}, with name and serdes. */
    @SuppressWarnings({"unchecked", "NullAway"}) // the user's function gets null where the topic has such
    public KStream<K, V> delayUntil(KeyValueMapper<? super K, ? super V, @Nullable Instant> time, Held<K, V> held) {
        var when =
                (KeyValueMapper<@Nullable Object, @Nullable Object, @Nullable Instant>) (KeyValueMapper<?, ?, ?>) time;
        return delay(held, (in, row) -> {
            Instant due = when.apply(in.keys().get(row), in.values().get(row));
            return due == null ? 0 : due.toEpochMilli();
        });
    }

    private KStream<K, V> delay(Held<K, V> held, Delay.DueTimeExtractor due) {
        Held<K, V> how = held.orElse(keySerde, valueSerde);
        String name = graph.name(how.named(), DELAY);
        graph.addHolding(name, node, how, store -> Delay.of(store, how.keySerde(), how.valueSerde(), due));
        return new KStream<>(graph, name, how.keySerde(), how.valueSerde(), hasNewKeys);
    }

    /**
     * Tries the next step again, later, with a record at which it threw; others go on meanwhile:
     * {@code orders.retry(Retry.after(Duration.ofSeconds(1), Duration.ofMinutes(1))).mapValues(order -> bank.charge(order))}.
     */
    public RetriedKStream<K, V> retry(Retry how) {
        return retry(how, Held.with(null, null));
    }

    /** As {@link #retry(Retry)}, with name and serdes for what waits: {@code orders.retry(Retry.after(pause), Held.as("charge"))}. */
    public RetriedKStream<K, V> retry(Retry how, Held<K, V> held) {
        return new RetriedKStream<>(graph, node, how, held.orElse(keySerde, valueSerde), hasNewKeys);
    }
}
