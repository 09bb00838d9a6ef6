package io.splashdam.pipeline.internal.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Checks that nothing but an edit changes a hash. */
class UnchangedProgramIT {
    private static final Duration HOUR = Duration.ofHours(1);
    private static long seen;

    private final List<String> results = new ArrayList<>();
    private final Map<String, Long> latest = new HashMap<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final long[] sum = {0};
    private String lastKey = "";

    record Visit(String page, long timeMs) {}

    private Topology withManyOperators() {
        StreamsBuilder builder = new StreamsBuilder().withTypes(Visit.class);
        KTable<String, String> owners = builder.table("owners", Consumed.of(String.class));
        KStream<String, Visit> visits = builder.stream("visits", Consumed.of(Visit.class))
                .peek((key, visit) -> {
                    seen++;
                    sum[0] += calls.incrementAndGet();
                    lastKey = lastKey + key;
                });
        visits.leftJoin(owners, (visit, owner) -> visit.page() + owner).foreach((key, text) -> results.add(text));
        visits.join(visits, (left, right) -> left, JoinWindows.ofTimeDifferenceWithNoGrace(HOUR))
                .to("pairs");
        KTable<String, Long> counts =
                visits.groupBy((key, visit) -> visit.page()).count();
        counts.toStream().foreach(latest::put);
        counts.top(2, (page, count) -> "all", Comparator.<Long>naturalOrder())
                .toStream()
                .to("ranks");
        counts.join(owners, count -> "a", (count, owner) -> owner).toStream().to("joined");
        visits.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .count()
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream()
                .to("hours");
        visits.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                .reduce((first, last) -> last)
                .toStream()
                .to("sessions");
        return builder.build();
    }

    @Test
    void hashIsTheSameBeforeAndAfterARun() throws Exception {
        Topology topology = withManyOperators();
        String before = CodeFingerprint.of(topology).orElseThrow();

        PipelineBuilder definition =
                Pipeline.builder("pages").topic("visits", 1).topic("owners", 1).application("all", topology);
        try (Splashdam log = Splashdam.inMemory();
                Pipeline pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            try (var visits = TopicWriter.of(log, "visits", Serdes.String(), JsonSerde.of(Visit.class))) {
                visits.write("a", new Visit("home", 1), 1);
            }
            pipeline.run(new RunOptions().closeWindows());
        }

        assertThat(results).containsExactly("homenull");
        assertThat(List.of(seen, sum[0], latest.get("home"))).containsOnly(1L);
        assertThat(CodeFingerprint.of(topology)).contains(before);
        assertThat(CodeFingerprint.of(withManyOperators())).contains(before);
    }

    /** If this fails after a change of the engine, each pipeline with such operators seems edited after the upgrade. */
    @Test
    void hashIsTheSameInEachProcessAndRelease() {
        assertThat(CodeFingerprint.of(withManyOperators())).contains("317b71b1a38dd553bfa76c11d6b5181c");
    }
}
