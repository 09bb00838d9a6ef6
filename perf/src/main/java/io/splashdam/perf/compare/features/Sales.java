package io.splashdam.perf.compare.features;

import io.splashdam.streams.serde.JsonSerde;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.ObjectMapper;

/** Generates the input of the connectors: nested records with skewed keys. */
public final class Sales {
    static final String KEY = "customer";
    static final ObjectMapper JSON = JsonSerde.newMapper();

    private static final int CUSTOMERS = 50_000;
    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
    private static final List<String> CITIES = List.of("Oslo", "Bergen", "Trondheim", "Stavanger", "Drammen");

    private Sales() {}

    /** A sale, which has about 180 bytes as JSON. */
    public record Sale(
            long id,
            String customer,
            Instant placed,
            int quantity,
            long cents,
            double weight,
            boolean paid,
            Place place) {
        String toJson() {
            return JSON.writeValueAsString(this);
        }
    }

    /** A part of a sale. */
    public record Place(String street, String city) {}

    /** Returns the same sales at each call. */
    static Iterable<Sale> first(long count) {
        return () -> {
            var random = new SplittableRandom(1);
            return LongStream.rangeClosed(1, count)
                    .mapToObj(id -> next(id, random))
                    .iterator();
        };
    }

    private static Sale next(long id, SplittableRandom random) {
        // The frequency of a customer is inversely proportional to its number.
        int customer = (int) Math.pow(CUSTOMERS, random.nextDouble());
        return new Sale(
                id,
                "customer-" + customer,
                START.plusMillis(37 * id),
                1 + random.nextInt(5),
                random.nextInt(100_000),
                random.nextInt(1, 10_000) / 100.0,
                random.nextBoolean(),
                new Place("Storgata " + customer % 200, CITIES.get(customer % CITIES.size())));
    }

    /** Writes a header, which may be empty, and a line for each sale. */
    static Path write(Path file, String header, long count, Function<Sale, String> line) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write(header);
            for (Sale sale : first(count)) {
                out.write(line.apply(sale));
                out.write('\n');
            }
        }
        return file;
    }

    /** Checks a JSON object, and returns its key, as a plain program would. */
    static String keyOf(String object) {
        String key = "";
        try (JsonParser in = JSON.createParser(object)) {
            in.nextToken();
            while (in.nextValue() != JsonToken.END_OBJECT) {
                key = in.currentName().equals(KEY) ? in.getString() : key;
                in.skipChildren();
            }
        }
        return key;
    }
}
