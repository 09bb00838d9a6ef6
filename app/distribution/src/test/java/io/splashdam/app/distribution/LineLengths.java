package io.splashdam.app.distribution;

import io.splashdam.streams.Application;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import org.apache.kafka.common.serialization.Serdes;

/** A user's application, which the installed {@code splashdam serve} starts. */
public final class LineLengths implements Application {
    @Override
    public Topology topology(StreamsConfig config) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .mapValues(String::length)
                .to("lengths", Produced.with(Serdes.String(), Serdes.Integer()));
        return builder.build();
    }
}
