package org.example.quakes;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import org.apache.kafka.common.serialization.Serdes;

/** Keeps the reports of earthquakes, and makes their network the key. */
public class Clean {
    public static Topology topology() {
        var builder = new StreamsBuilder();
        builder.stream("reports", Consumed.with(Serdes.String(), Quake.JSON))
                .filter((id, quake) -> quake.type().equals("earthquake"))
                .selectKey((id, quake) -> quake.network())
                .to("quakes", Produced.with(Serdes.String(), Quake.JSON));
        return builder.build();
    }
}
