package org.example.quakes;

import io.splashdam.streams.serde.JsonSerde;
import java.time.Instant;
import org.apache.kafka.common.serialization.Serde;

/** Represents an event that a network of seismometers has reported. */
public record Quake(String id, Instant time, double magnitude, String network, String type) {
    static final Serde<Quake> JSON = JsonSerde.of(Quake.class);
}
