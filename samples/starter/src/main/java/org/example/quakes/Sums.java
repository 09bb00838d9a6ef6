package org.example.quakes;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Counts the earthquakes of each network, for each day and in total. */
public class Sums {
    private static final Serde<String> KEYS = Serdes.String();

    record Summary(long quakes, double strongest) {
        Summary plus(Quake quake) {
            return new Summary(quakes + 1, Math.max(strongest, quake.magnitude()));
        }
    }

    /** Represents a row of the table {@code periods}. */
    record Period(String network, Instant starts, long quakes, double strongest) {}

    /** Represents a line of {@code networks.csv}. */
    record Network(String code, String name) {}

    /** Represents a row of the table {@code totals}. */
    record Total(String network, String name, long quakes) {}

    public static Topology topology() {
        var builder = new StreamsBuilder();
        KStream<String, Quake> quakes = builder.stream("quakes", Consumed.with(KEYS, Quake.JSON)
                .withTimestampExtractor((record, previous) -> ((Quake) record.value()).time().toEpochMilli()));

        quakes.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(24), Duration.ofHours(1)))
                .aggregate(
                        () -> new Summary(0, -Double.MAX_VALUE),
                        (network, quake, summary) -> summary.plus(quake),
                        Materialized.as("summaries", KEYS, JsonSerde.of(Summary.class)))
                .toStream()
                .mapValues((key, summary) ->
                        new Period(key.key(), key.window().startTime(), summary.quakes(), summary.strongest()))
                .selectKey((key, period) -> period.network() + " " + period.starts())
                .to("periods", Produced.with(KEYS, JsonSerde.of(Period.class)));

        KTable<String, Long> counts = quakes.groupByKey().count(Materialized.as("counts"));
        KTable<String, Network> networks =
                builder.table("networks", Materialized.as("networks", KEYS, JsonSerde.of(Network.class)));
        counts.join(networks, (count, network) -> new Total(network.code(), network.name(), count))
                .toStream()
                .to("totals", Produced.with(KEYS, JsonSerde.of(Total.class)));
        return builder.build();
    }
}
