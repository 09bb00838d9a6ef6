package io.splashdam.streams;

import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.WindowStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.apache.kafka.common.utils.Bytes;

/** Holds the topologies of {@link OrderDifferencesIT}. They read the topics {@code a} and {@code b}. */
final class OrderExamples {
    private static final Duration TEN = Duration.ofMillis(10);

    private final StreamsBuilder builder = new StreamsBuilder();
    private final List<String> seen;
    private final AtomicInteger arrived;

    private OrderExamples(List<String> seen, AtomicInteger arrived) {
        this.seen = seen;
        this.arrived = arrived;
    }

    /** @param arrived counts the input records that have reached their last task */
    static Topology topology(String example, List<String> seen, AtomicInteger arrived)
            throws ReflectiveOperationException {
        OrderExamples examples = new OrderExamples(seen, arrived);
        OrderExamples.class.getDeclaredMethod(example).invoke(examples);
        return examples.builder.build();
    }

    void waiting() {
        observe(counted(builder.<String, String>stream("a").repartition()).merge(stream("b")));
    }

    void equalTimes() {
        KTable<String, String> table = builder.table(
                "b",
                Materialized.<String, String>as(Stores.inMemoryKeyValueStore("rows"))
                        .withCachingDisabled());
        counted(table.toStream());
        observe(stream("a").join(table, (value, row) -> value + "+" + row));
    }

    void offsets() {
        AtomicLong last = new AtomicLong(-1);
        process(throughOwnTopic(null), (context, record) -> {
            long offset = context.recordMetadata().orElseThrow().offset();
            if (offset < last.getAndSet(offset)) {
                seen.add("falls");
            }
        });
    }

    /** The processor sees no header. The test adds those that a consumer sees. */
    void header() {
        process(throughOwnTopic(null), (context, record) -> record.headers().forEach(header -> seen.add(header.key())));
    }

    void partitionTime() {
        process(
                throughOwnTopic((record, partitionTimeMs) -> Math.max(0, partitionTimeMs) + 1),
                (context, record) -> seen.add("" + record.timestamp()));
    }

    void updates() {
        observe(stream("a").groupByKey().count().toStream().mapValues(count -> "" + count));
    }

    void initialValue() {
        observe(builder.<String, String>stream("a")
                .groupByKey()
                .aggregate(
                        () -> "",
                        (key, value, all) -> value,
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("last")
                                .withCachingDisabled())
                .groupBy((key, value) -> KeyValue.pair("keys", value))
                .count(Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("keys")
                        .withCachingDisabled())
                .toStream()
                .peek((key, count) -> arrived.incrementAndGet())
                .mapValues(count -> "" + count));
    }

    void expiredSession() {
        sessions(Materialized.as("sessions"));
    }

    void sessionAtItsLimit() {
        sessions(Materialized.<String, String>as(Stores.inMemorySessionStore("sessions", TEN))
                .withCachingDisabled());
    }

    void suppressedAtLimit() {
        observe(stream("a")
                .groupByKey()
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(TEN))
                .reduce(
                        (first, second) -> first + "+" + second,
                        Materialized.<String, String, WindowStore<Bytes, byte[]>>as("windows")
                                .withCachingDisabled())
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((window, value) -> window.key()));
    }

    void joinAtItsLimit() {
        observe(stream("a")
                .join(stream("b"), (left, right) -> left + "+" + right, JoinWindows.ofTimeDifferenceWithNoGrace(TEN)));
    }

    void unmatched() {
        observe(stream("a")
                .leftJoin(
                        stream("b"),
                        (left, right) -> left + "+" + right,
                        JoinWindows.ofTimeDifferenceWithNoGrace(TEN)));
    }

    void grace() {
        observe(stream("a")
                .leftJoin(
                        stream("b"),
                        (left, right) -> left + "+" + right,
                        JoinWindows.ofTimeDifferenceAndGrace(TEN, TEN)));
    }

    void localExchange() {
        KStream<String, String> in = builder.stream("a");
        observe(counted(in.repartition().repartition()).mapValues(value -> "behind"));
        observe(in.mapValues(value -> "beside"));
    }

    void punctuation() {
        stream("a").process(() -> new Processor<String, String, Void, Void>() {
            @Override
            public void init(ProcessorContext<Void, Void> context) {
                context.schedule(TEN, PunctuationType.STREAM_TIME, timeMs -> seen.add("" + timeMs));
            }

            @Override
            public void process(Record<String, String> record) {}
        });
    }

    void future() {
        stream("a").groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(TEN)).reduce(this::merge);
    }

    private void sessions(Materialized<String, String, SessionStore<Bytes, byte[]>> store) {
        stream("a")
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(TEN))
                .reduce(this::merge, store);
    }

    private String merge(String earlier, String later) {
        seen.add(earlier + "+" + later);
        return earlier + "+" + later;
    }

    private KStream<String, String> throughOwnTopic(TimestampExtractor extractor) {
        builder.stream("a").to("own");
        builder.stream("b").to("own");
        return counted(builder.stream("own", Consumed.with(extractor)));
    }

    private KStream<String, String> stream(String topic) {
        return counted(builder.stream(topic));
    }

    private KStream<String, String> counted(KStream<String, String> stream) {
        return stream.peek((key, value) -> arrived.incrementAndGet());
    }

    private void observe(KStream<String, String> stream) {
        process(stream, (context, record) -> seen.add(record.value()));
    }

    private static void process(
            KStream<String, String> stream, BiConsumer<ProcessorContext<Void, Void>, Record<String, String>> action) {
        stream.process(() -> new ContextualProcessor<String, String, Void, Void>() {
            @Override
            public void process(Record<String, String> record) {
                action.accept(context(), record);
            }
        });
    }
}
