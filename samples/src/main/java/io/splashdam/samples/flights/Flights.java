package io.splashdam.samples.flights;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.serde.JsonSerde;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Cleans and enriches flights from CSV files. {@code samples/flights/flights.properties} connects the topology to the
 * files and to a database table.
 */
public final class Flights {
    /** Represents a line of the CSV file, whose fields are all strings. */
    public record Raw(String id, String date, String delay, String distance, String origin, String destination) {}

    /** Represents a valid flight. */
    public record Flight(String id, String date, int delay, int distance, String origin, String destination) {}

    /** Represents a row of the airports file, which may contain further columns. */
    public record Airport(String iata, String name, String city, String state) {}

    /** Represents a row of the database table. */
    public record Row(String id, String date, int delay, int distance, String origin, String city, String state) {}

    private static final Serde<String> KEYS = Serdes.String();
    private static final Pattern DELAY = Pattern.compile("-?\\d{1,5}");
    private static final Pattern DISTANCE = Pattern.compile("[1-9]\\d{0,5}");

    private Flights() {}

    /** Returns the topology, which {@code splashdam run} loads by the name of this class. */
    public static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, Airport> airports =
                builder.table("airports", Materialized.as("airports", KEYS, JsonSerde.of(Airport.class)));
        builder.stream("flights-raw", Consumed.with(KEYS, JsonSerde.of(Raw.class)))
                .flatMapValues(Flights::clean)
                .toTable(Materialized.as("valid-flights", KEYS, JsonSerde.of(Flight.class)))
                .join(
                        airports,
                        Flight::origin,
                        Flights::enrich,
                        TableJoined.as("origins"),
                        Materialized.as("rows", KEYS, JsonSerde.of(Row.class)))
                .toStream()
                .to("flights", Produced.with(KEYS, JsonSerde.of(Row.class)));
        return builder.build();
    }

    /** Parses a flight. Returns an empty list if it has no delay, because it was cancelled, or no valid distance. */
    static List<Flight> clean(Raw raw) {
        if (!DELAY.matcher(raw.delay()).matches()
                || !DISTANCE.matcher(raw.distance()).matches()) {
            return List.of();
        }
        int delay = Integer.parseInt(raw.delay());
        int distance = Integer.parseInt(raw.distance());
        return List.of(new Flight(raw.id(), raw.date(), delay, distance, raw.origin(), raw.destination()));
    }

    private static Row enrich(Flight flight, Airport airport) {
        return new Row(
                flight.id(),
                flight.date(),
                flight.delay(),
                flight.distance(),
                flight.origin(),
                airport.city(),
                airport.state());
    }
}
