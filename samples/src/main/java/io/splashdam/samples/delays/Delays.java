package io.splashdam.samples.delays;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;

/** Finds the three airlines with the most minutes of delay, for each airport and each day in New York. */
public final class Delays {
    record Flight(Instant scheduled, String carrier, int number, String origin, Integer delay) {}

    record Airline(String name) {}

    record Delay(String airport, String airline, int minutes) {}

    public record Fleet(String airport, String airline) {}

    public record Place(LocalDate day, int rank, Fleet fleet, int minutes) {}

    private static final CalendarWindows DAYS = CalendarWindows.days(ZoneId.of("America/New_York"));

    private Delays() {}

    static void clean(StreamsBuilder builder) {
        builder.withTypes(Delays.class);
        var airlines = builder.table("airlines", Consumed.of(Airline.class));
        builder.stream("flights", Consumed.of(Flight.class).withEventTime(Flight::scheduled))
                .deduplicate((carrier, flight) -> flight, Duration.ofDays(1))
                .filter((carrier, flight) -> flight.delay() != null && flight.delay() > 0)
                .join(airlines, (flight, airline) -> new Delay(flight.origin(), airline.name(), flight.delay()))
                .to("delays");
    }

    static void rank(StreamsBuilder builder) {
        builder.withTypes(Delays.class).stream("delays", Consumed.of(Delay.class))
                .groupBy((carrier, delay) -> new Fleet(delay.airport(), delay.airline()))
                .windowedBy(DAYS)
                .emitStrategy(EmitStrategy.onWindowClose())
                .aggregate(() -> 0, (fleet, delay, minutes) -> minutes + delay.minutes())
                .topPerWindow(3, (fleet, minutes) -> fleet.key().airport(), Comparator.naturalOrder())
                .toStream((airport, top) -> DAYS.dateOf(airport.window()))
                .flatMapValues(top -> top)
                .mapValues((day, row) -> new Place(day, row.rank(), row.key().key(), row.value()))
                .to("ranking");
    }

    /** Reads two CSV files in a directory, and writes the ranking to files beside them. */
    public static PipelineBuilder pipeline(Path files, int partitions) {
        return Pipeline.builder("delays")
                .source(
                        "airlines",
                        DataFiles.mirror(files.resolve("airlines.csv")).as(CsvLines.of("carrier")))
                .source(
                        "flights",
                        DataFiles.mirror(files.resolve("flights.csv")).as(CsvLines.of("carrier")))
                .topic("flights", partitions)
                .application("clean", Delays::clean)
                .application("rank", Delays::rank)
                .sink("ranking", FileSink.into(files.resolve("ranking")));
    }

    /** Runs in a directory with the two files. {@code --close-windows} ranks the last day too. */
    public static void main(String[] args) {
        pipeline(Path.of(""), 12).main(args);
    }
}
