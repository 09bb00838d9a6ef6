package io.splashdam.perf.compare.pipeline;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Provides flights for the demo, which ranks the airlines of each airport and day. The flights are sorted by time. One in 50
 * repeats the previous line, and one in 40 has no delay.
 */
final class DelaysJob implements PipelineJob {
    private static final ZoneId ZONE = ZoneId.of("America/New_York");
    private static final int AIRLINES = 16;
    private static final int AIRPORTS = 50;
    private static final int RANKS = 3;

    /** Has the fields by which the demo recognizes a duplicate. */
    private record Flight(
            Instant scheduled,
            int carrier,
            int number,
            String origin,
            @Nullable Integer delay) {}

    private record AirportDay(String airport, LocalDate day) {}

    @Override
    public String id() {
        return "delays";
    }

    @Override
    public String title() {
        return "Demo";
    }

    /** The class is on the class path of the command {@code splashdam}, but not on that of this module. */
    @Override
    public @Nullable String splashdamSource() {
        return null;
    }

    @Override
    public List<String> splashdamProgram() {
        return List.of("io.splashdam.samples.delays.Delays", "--close-windows");
    }

    @Override
    public List<String> generate(Path directory, long rows) throws IOException {
        writeAirlines(directory.resolve("airlines.csv"));
        var random = new SplittableRandom(SEED);
        var delays = new Delays();
        try (BufferedWriter flights = Files.newBufferedWriter(directory.resolve("flights.csv"))) {
            flights.write("scheduled,carrier,number,origin,dest,tail,distance,delay\n");
            String line = "";
            for (long row = 0; row < rows; row++) {
                if (row == 0 || random.nextInt(50) > 0) {
                    Flight flight = flight(row, random);
                    delays.add(flight);
                    line = line(flight, random);
                }
                flights.write(line);
            }
        }
        return delays.rankings();
    }

    private static void writeAirlines(Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of("carrier,name"));
        for (int carrier = 0; carrier < AIRLINES; carrier++) {
            lines.add("C" + carrier + "," + airline(carrier));
        }
        Files.write(file, lines);
    }

    private static String airline(int carrier) {
        return "Airline " + (char) ('A' + carrier) + " Limited";
    }

    private static Flight flight(long row, SplittableRandom random) {
        return new Flight(
                PipelineJob.timeOf(row).truncatedTo(ChronoUnit.MINUTES),
                random.nextInt(AIRLINES),
                random.nextInt(6_000),
                "A" + random.nextInt(AIRPORTS),
                random.nextInt(40) == 0 ? null : Integer.valueOf(random.nextInt(-170, 130)));
    }

    private static String line(Flight flight, SplittableRandom random) {
        String unread = "A" + random.nextInt(AIRPORTS) + ",N" + random.nextInt(99_999) + "," + random.nextInt(3_000);
        return flight.scheduled + ",C" + flight.carrier + "," + flight.number + "," + flight.origin + "," + unread + ","
                + Objects.toString(flight.delay, "") + "\n";
    }

    @Override
    public List<String> results(Path directory) throws IOException {
        return PipelineJob.linesIn(directory.resolve("ranking"));
    }

    /** Calculates the expected rankings from flights that are sorted by time. */
    private static final class Delays {
        private final Map<AirportDay, int[]> minutesByCarrier = new HashMap<>();
        private final Set<Flight> ofMinute = new HashSet<>();
        private Instant minute = Instant.MIN;

        void add(Flight flight) {
            if (!flight.scheduled.equals(minute)) {
                minute = flight.scheduled;
                ofMinute.clear();
            }
            Integer delay = flight.delay;
            if (ofMinute.add(flight) && delay != null && delay > 0) {
                var key = new AirportDay(flight.origin, LocalDate.ofInstant(flight.scheduled, ZONE));
                minutesByCarrier.computeIfAbsent(key, any -> new int[AIRLINES])[flight.carrier] += delay;
            }
        }

        List<String> rankings() {
            List<String> lines = new ArrayList<>();
            minutesByCarrier.forEach((key, minutes) -> lines.addAll(ranking(key, minutes)));
            return lines;
        }

        /** The sort is stable, so the smaller name of two equal sums comes first. */
        private static List<String> ranking(AirportDay key, int[] minutes) {
            List<Integer> top = IntStream.range(0, AIRLINES)
                    .filter(carrier -> minutes[carrier] > 0)
                    .boxed()
                    .sorted(Comparator.comparingInt(carrier -> -minutes[carrier]))
                    .limit(RANKS)
                    .toList();
            List<String> lines = new ArrayList<>();
            for (int carrier : top) {
                lines.add("{\"day\":\"" + key.day + "\",\"rank\":" + (lines.size() + 1) + ",\"fleet\":{\"airport\":\""
                        + key.airport + "\",\"airline\":\"" + airline(carrier) + "\"},\"minutes\":" + minutes[carrier]
                        + "}");
            }
            return lines;
        }
    }
}
