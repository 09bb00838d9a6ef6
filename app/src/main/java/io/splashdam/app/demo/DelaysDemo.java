package io.splashdam.app.demo;

import io.splashdam.samples.delays.Delays;
import io.splashdam.samples.delays.Delays.Fleet;
import io.splashdam.samples.delays.Delays.Place;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Runs the sample {@link Delays} on its included flights, and prints its stages and its ranking. */
final class DelaysDemo {
    private static final int PARTITIONS = 2;
    private static final int MINUTES_PER_MARK = 150;
    private static final String STAGES = """
            Which airlines had the longest delays in New York on 9 and 10 March 2013?
            This pipeline runs in one process. It stores its records (rows of data) in topics (lists on disk):

              flights.csv, airlines.csv    two sources read real flights, some listed twice, and the airlines' names
                  |
              clean     deduplicate        removes the repeated flights
                  |     filter             keeps the delayed ones
                  |     join               adds the name of the airline to each flight
                  v
              delays                       a topic between the two applications (app.clean and app.rank)
                  |
              rank      aggregate          sums the delays of each airline and airport, in windows of one day
                  |     topPerWindow       makes one list of the top 3 for each airport and day
                  |     flatMapValues      splits each list into its 3 rows
                  v
              ranking                      a topic, which a sink (an output) copies to files that the demo prints

            These are the counts of records. The application clean reads those of both sources.
            The table lists the steps that have changed the number of records, and says why.

            """;

    private DelaysDemo() {}

    /** Returns the exit code. */
    static int run(Path directory, Terminal terminal) throws IOException {
        for (String name : List.of("airlines.csv", "flights.csv")) {
            try (InputStream rows = Objects.requireNonNull(Delays.class.getResourceAsStream(name))) {
                Files.copy(rows, directory.resolve(name));
            }
        }
        PrintStream out = terminal.out();
        out.print(STAGES);
        out.flush();
        String data = directory.resolve("data").toString();
        int exitCode = Delays.pipeline(directory, PARTITIONS)
                .execute(out, terminal.err(), "--close-windows", "--embedded", data);
        if (exitCode == ExitCode.OK.number()) {
            out.println();
            ranking(read(directory.resolve("ranking"))).print(out);
            out.printf(
                    "%nEWR is Newark, JFK is Kennedy, and LGA is LaGuardia. The minutes are the sum of all delayed flights.%n");
            out.printf(
                    "The program is Delays.java in the directory samples. To watch a live service, run this command with --console.%n");
        }
        return exitCode;
    }

    private static List<Place> read(Path folder) throws IOException {
        var json = JsonSerde.of(Place.class).deserializer();
        List<Place> places = new ArrayList<>();
        try (var files = Files.newDirectoryStream(folder, "[!.]*")) {
            for (Path file : files) {
                Files.readAllLines(file)
                        .forEach(
                                line -> places.add(json.deserialize("ranking", line.getBytes(StandardCharsets.UTF_8))));
            }
        }
        return places;
    }

    private static Table ranking(List<Place> places) {
        places.sort(Comparator.comparing(place -> place.day() + place.fleet().airport() + place.rank()));
        Table table = new Table("DAY", "AIRPORT", "RANK", "AIRLINE", "MINUTES OF DELAY");
        for (Place place : places) {
            String bar = "%,5d %s".formatted(place.minutes(), "#".repeat(place.minutes() / MINUTES_PER_MARK));
            Fleet fleet = place.fleet();
            table.row(place.day(), fleet.airport(), place.rank(), fleet.airline(), bar);
        }
        return table;
    }
}
