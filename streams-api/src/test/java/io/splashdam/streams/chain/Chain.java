package io.splashdam.streams.chain;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.processor.StateRestoreListener;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Defines the three applications.
 *
 * @param isCaching whether stores are cached. A cache suppresses some updates, so the aggregations are then chosen to
 *     have the same final result without them.
 */
record Chain(boolean isCaching) {
    static final int PARTITIONS = 2;
    static final List<String> TOPICS = List.of("in", "sifted", "folded", "out");

    static boolean passes(long value) {
        return value % 10 != 0;
    }

    static long sifted(long value) {
        return 3 * value + 1;
    }

    /** Without a cache: depends on every value and on their order. */
    long firstFold(long before, long value) {
        return isCaching ? before + 1 : 31 * before + value;
    }

    long secondFold(long before, long value) {
        return isCaching ? value : 31 * before + value;
    }

    private static Topology sift() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.Long()))
                .filter((key, value) -> passes(value))
                .mapValues(Chain::sifted)
                .to("sifted", Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    private interface Fold {
        long apply(long before, long value);
    }

    private static Topology fold(String from, String to, Fold fold) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(from, Consumed.with(Serdes.String(), Serdes.Long()))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .aggregate(() -> 0L, (key, value, before) -> fold.apply(before, value), Materialized.as(to + "-store"))
                .toStream()
                .to(to, Produced.with(Serdes.String(), Serdes.Long()));
        return builder.build();
    }

    /** Upstream first. */
    List<KafkaStreams> apps(Path stateDir, LogClient logClient, StateRestoreListener listener) {
        return Stream.of(
                        app("sift", sift(), stateDir, logClient),
                        app("fold", fold("sifted", "folded", this::firstFold), stateDir, logClient),
                        app("fold-again", fold("folded", "out", this::secondFold), stateDir, logClient))
                .peek(app -> app.setGlobalStateRestoreListener(listener))
                .toList();
    }

    private KafkaStreams app(String id, Topology topology, Path stateDir, LogClient logClient) {
        StreamsConfig config = StreamsConfig.of(id)
                .with("state.dir", stateDir)
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.Long())
                .with("commit.interval.ms", 50)
                .with("state.flush.interval.ms", 200)
                .with("statestore.cache.max.bytes", isCaching ? 4 << 20 : 0);
        return new KafkaStreams(topology, config, logClient);
    }
}
