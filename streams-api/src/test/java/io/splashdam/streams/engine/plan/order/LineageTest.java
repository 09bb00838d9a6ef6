package io.splashdam.streams.engine.plan.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Watermarks;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LineageTest {
    /** With another hash, the instances of two releases would wait for each other during an upgrade. */
    @Test
    void hashIsPartOfTheStoredFormat() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(Pattern.compile("in.*"), Consumed.as("source").withWatermarks(Watermarks.ascending()))
                .filter((key, value) -> true)
                .repartition(Repartitioned.as("moved"))
                .delay(Duration.ofSeconds(1), Held.as("waiting"))
                .to("out");
        ProcessorTopology topology = builder.build().unwrap(ProcessorTopology.class);

        String lineage = "in.* watermarks>moved-repartition,moved-repartition>out,waiting-store>out";
        assertThat(Lineage.hash(topology, false)).isEqualTo(Integer.toUnsignedLong(lineage.hashCode()));
        assertThat(Lineage.hash(topology, true)).isEqualTo(Integer.toUnsignedLong((lineage + " local").hashCode()));
    }

    @Test
    void commitWithoutAHashFitsEachPlan() {
        assertThat(Lineage.differ(Lineage.of(CommitMetadata.NONE), 7)).isFalse();
    }
}
