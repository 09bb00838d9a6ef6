package io.splashdam.streams.kstream;

import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Represents a stream whose records are grouped by key, to be aggregated into a table. Records without a key or a
 * value are dropped.
 *
 * <p>Not thread-safe. Each call adds nodes to the topology; no record is processed until the application runs.
 */
public interface KGroupedStream<K, V> {
    /**
     * Counts the records of each key.
     *
     * <pre>{@code
     * grouped.count(Materialized.as("counts"))
     * }</pre>
     */
    KTable<K, Long> count();

    /**
     * Counts the records of each key.
     *
     * @param named the name of the operator
     */
    KTable<K, Long> count(Named named);

    /**
     * Counts the records of each key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, Long> count(Materialized<K, Long, ?> materialized);

    /**
     * Counts the records of each key.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, Long> count(Named operator, Materialized<K, Long, ?> materialized);

    /**
     * Combines the values of each key into one value of the same type.
     *
     * <pre>{@code
     * grouped.reduce(Math::max)
     * }</pre>
     */
    KTable<K, V> reduce(Reducer<V> reducer);

    /**
     * Combines the values of each key into one value of the same type.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> reduce(Reducer<V> reducer, Materialized<K, V, ?> materialized);

    /**
     * Combines the values of each key into one value of the same type.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    KTable<K, V> reduce(Reducer<V> reducer, Named operator, Materialized<K, V, ?> materialized);

    /**
     * Aggregates the records of each key. The initializer returns the first aggregate.
     *
     * <pre>{@code
     * grouped.aggregate(() -> 0L, (key, value, sum) -> sum + value)
     * }</pre>
     */
    <A> KTable<K, A> aggregate(Initializer<A> initializer, Aggregator<? super K, ? super V, A> aggregator);

    /**
     * Aggregates the records of each key.
     *
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Materialized<K, A, ?> materialized);

    /**
     * Aggregates the records of each key.
     *
     * @param operator the name of the operator
     * @param materialized the name, serdes and changelog of the result's store
     */
    <A> KTable<K, A> aggregate(
            Initializer<A> initializer,
            Aggregator<? super K, ? super V, A> aggregator,
            Named operator,
            Materialized<K, A, ?> materialized);

    /**
     * Adds a grouped stream with its aggregator to an aggregation of several streams.
     *
     * <pre>{@code
     * clicks.<Visit>cogroup(addClick).cogroup(orders, addOrder).aggregate(Visit::new)
     * }</pre>
     */
    <A> CogroupedKStream<K, A> cogroup(Aggregator<? super K, ? super V, A> aggregator);

    /**
     * Groups the records of each key by time windows.
     *
     * <pre>{@code
     * grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(5)))
     * }</pre>
     */
    <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows);

    /**
     * Groups the records of each key by sliding windows.
     *
     * <pre>{@code
     * grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(5)))
     * }</pre>
     */
    TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows);

    /**
     * Groups the records of each key by sessions.
     *
     * <pre>{@code
     * grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(30)))
     * }</pre>
     */
    SessionWindowedKStream<K, V> windowedBy(SessionWindows windows);

    /**
     * Calls a function for each record, with the state and the timers of its key. The records and timers of a key are passed in the order of their
     * event times, whatever the order of the input. A live record therefore waits about two seconds for older ones, unless you use {@link
     * Timed#withRecordsAtOnce}. If no records arrive in a service,
     * event time continues with the wall clock. State, timers and results are committed together. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * clicks.groupByKey().process(Long.class, Long.class,
     *         (click, user) -> {
     *             user.setState(user.state() == null ? 1 : user.state() + 1);
     *             user.setTimer("gone", user.eventTime().plusSeconds(600));
     *         },
     *         (timer, user) -> {
     *             user.emit(user.state());
     *             user.setState(null);
     *         })
     * }</pre>
     *
     * @param state the class of the state, which is stored with its serde from {@code Serdes}, or else as JSON
     * @param result the class of the results, which are written in the same way
     * @param onRecord gets the value of each record. A record that is older than one that was passed before is passed too, and is reported as late
     * @param onTimer gets the name of each timer that fires
     */
    default <S, R> KStream<K, R> process(
            Class<S> state,
            Class<R> result,
            BiConsumer<? super V, KeyContext<K, S, R>> onRecord,
            BiConsumer<String, KeyContext<K, S, R>> onTimer) {
        return process(state, result, onRecord, onTimer, Timed.DEFAULT);
    }

    /** Like {@link #process(Class, Class, BiConsumer, BiConsumer)}, with a name or a grace period. */
    default <S, R> KStream<K, R> process(
            Class<S> state,
            Class<R> result,
            BiConsumer<? super V, KeyContext<K, S, R>> onRecord,
            BiConsumer<String, KeyContext<K, S, R>> onTimer,
            Timed timed) {
        throw AdditionalOperators.notImplemented(this, "process");
    }

    /**
     * Forwards each record that no record of {@code followers} with the same key follows within a duration. A follower counts from the timestamp
     * of the record up to the end of the duration, both included. That end becomes the timestamp of the result. Time advances as in {@link
     * #process(Class, Class, BiConsumer, BiConsumer)}. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * orders.groupByKey().notFollowedBy(payments.groupByKey(), Duration.ofMinutes(30))
     * }</pre>
     *
     * @throws IllegalArgumentException if the duration is null or negative
     */
    default KStream<K, V> notFollowedBy(KGroupedStream<K, ?> followers, Duration within) {
        return notFollowedBy(followers, within, Timed.DEFAULT);
    }

    /** Like {@link #notFollowedBy(KGroupedStream, Duration)}, with a name or a grace period. */
    default KStream<K, V> notFollowedBy(KGroupedStream<K, ?> followers, Duration within, Timed timed) {
        throw AdditionalOperators.notImplemented(this, "notFollowedBy");
    }

    /**
     * Forwards the last record of a key when the key has had no further record for more than a duration, once for each silence. The end of the
     * duration becomes the timestamp of the result. Time advances as in {@link #process(Class, Class, BiConsumer, BiConsumer)}. Kafka Streams does not
     * have this method.
     *
     * <pre>{@code
     * heartbeats.groupByKey().silentFor(Duration.ofMinutes(5))
     * }</pre>
     *
     * @throws IllegalArgumentException if the duration is null or negative
     */
    default KStream<K, V> silentFor(Duration duration) {
        return silentFor(duration, Timed.DEFAULT);
    }

    /** Like {@link #silentFor(Duration)}, with a name or a grace period. */
    default KStream<K, V> silentFor(Duration duration, Timed timed) {
        throw AdditionalOperators.notImplemented(this, "silentFor");
    }

    /**
     * Searches the records of each key for a pattern, and forwards a result for each match. The result has the time at which the match became
     * certain, which is usually that of its last event. Records are sorted, and time advances, as in {@link #process(Class, Class, BiConsumer,
     * BiConsumer)}. Partial matches are committed with the results. Kafka Streams does not have this method.
     *
     * <pre>{@code
     * attempts.groupByKey().match(
     *         Pattern.<Attempt>begin("failed", attempt -> !attempt.ok()).times(3)
     *                 .followedBy("passed", Attempt::ok)
     *                 .within(Duration.ofMinutes(10)),
     *         match -> new Alert(match.one("passed").cents()))
     * }</pre>
     */
    default <R> KStream<K, R> match(Pattern<V> pattern, Function<Match<V>, ? extends R> result) {
        return match(pattern, result, Timed.DEFAULT);
    }

    /** Like {@link #match(Pattern, Function)}, with a name or a grace period. */
    default <R> KStream<K, R> match(Pattern<V> pattern, Function<Match<V>, ? extends R> result, Timed timed) {
        throw AdditionalOperators.notImplemented(this, "match");
    }

    /**
     * Like {@link #match(Pattern, Function)}, but offers the matches themselves, and the incomplete ones as a second stream.
     *
     * <pre>{@code
     * var parcels = scans.groupByKey().match(sentAndDelivered);
     * parcels.complete().mapValues((parcel, match) -> new Delivery(parcel, match.end())).to("deliveries");
     * parcels.incomplete().mapValues(match -> match.last()).to("stuck");
     * }</pre>
     */
    default MatchedKStream<K, V> match(Pattern<V> pattern) {
        return match(pattern, Timed.DEFAULT);
    }

    /** Like {@link #match(Pattern)}, with a name or a grace period. */
    default MatchedKStream<K, V> match(Pattern<V> pattern, Timed timed) {
        throw AdditionalOperators.notImplemented(this, "match");
    }
}
