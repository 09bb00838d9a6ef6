package io.splashdam.connect.recalculate;

import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Holds the input of a {@link Shop}, writes it to files, and compares the outputs with those of a plain loop. */
final class ShopFiles {
    static final Instant OPENING = Instant.parse("2025-03-03T09:00:00Z");

    final Path directory;
    final Map<String, String> cities = new TreeMap<>(Map.of("s1", "Oslo", "s2", "Bergen", "s3", "Oslo"));
    final Map<String, List<Line>> files = new TreeMap<>();

    /** The orders that count although no file has them. */
    final List<Line> deleted = new ArrayList<>();

    /** Unless this is empty, files are written with it in a further column, and with their columns in another order. */
    String exportedAt = "";

    private int nextId = 1000;

    record Line(String id, String shop, Instant placed, String cents) {
        Line withCents(Object other) {
            return new Line(id, shop, placed, other.toString());
        }

        @Override
        public String toString() {
            return String.join(",", id, shop, placed.toString(), cents);
        }
    }

    /** The lines of the table revenue, the table large and the folder large, each in sorted order. */
    record Results(List<String> revenue, List<String> largeRows, List<String> largeLines) {}

    ShopFiles(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(directory.resolve("orders"));
        writeShops();
    }

    void writeShops() throws IOException {
        Stream<String> rows = cities.entrySet().stream().map(each -> each.getKey() + "," + each.getValue());
        Files.write(
                directory.resolve("shops.csv"),
                Stream.concat(Stream.of("id,city"), rows).toList());
    }

    void add(String file, String shop, long hoursAfterOpening, Object cents) throws IOException {
        var line = new Line("o" + nextId++, shop, OPENING.plus(Duration.ofHours(hoursAfterOpening)), cents.toString());
        files.computeIfAbsent(file, any -> new ArrayList<>()).add(line);
        write(file);
    }

    void addMany(String file, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            files.computeIfAbsent(file, any -> new ArrayList<>()).add(new Line("o" + nextId++, "s1", OPENING, "100"));
        }
        write(file);
    }

    void correct(String file, int index, Object cents) throws IOException {
        Line wrong = files.get(file).get(index);
        for (Map.Entry<String, List<Line>> each : files.entrySet()) {
            if (Collections.replaceAll(each.getValue(), wrong, wrong.withCents(cents))) {
                write(each.getKey());
            }
        }
    }

    void write(String file) throws IOException {
        Stream<String> lines = files.get(file).stream()
                .map(line -> exportedAt.isEmpty()
                        ? line.toString()
                        : String.join(
                                ",", exportedAt, line.cents(), line.placed().toString(), line.shop(), line.id()));
        String header = exportedAt.isEmpty() ? "id,shop,placed,cents" : "exported_at,cents,placed,shop,id";
        Files.write(path(file), Stream.concat(Stream.of(header), lines).toList());
    }

    void rename(String file, String other) throws IOException {
        files.put(other, files.remove(file));
        Files.move(path(file), path(other));
    }

    void delete(String file) throws IOException {
        deleted.addAll(files.remove(file));
        Files.delete(path(file));
    }

    private Path path(String file) {
        return directory.resolve("orders").resolve(file + ".csv");
    }

    Results expected(Shop shop) {
        Map<String, Long> sums = new TreeMap<>();
        List<String> large = new ArrayList<>();
        long windowMs = Duration.ofHours(shop.windowHours()).toMillis();
        for (Line line : Stream.concat(files.values().stream().flatMap(List::stream), deleted.stream())
                .toList()) {
            String city = cities.get(line.shop());
            long cents = shop.factor() * Long.parseLong(line.cents());
            if (city != null) {
                sums.merge(line.placed().toEpochMilli() / windowMs * windowMs + "," + city, cents, Long::sum);
            }
            if (city != null && shop.largeCents() > 0 && cents >= shop.largeCents()) {
                large.add(line.id() + "," + city + "," + cents);
            }
        }
        Collections.sort(large);
        return new Results(
                sums.entrySet().stream()
                        .map(each -> each.getKey() + "," + each.getValue())
                        .sorted()
                        .toList(),
                large,
                large);
    }

    /** The targets of sinks that the program no longer has are left out. */
    Results found(Shop shop) throws IOException, SQLException {
        List<String> revenue = rows("revenue", "start, city, cents");
        return shop.largeCents() == 0
                ? new Results(revenue, List.of(), List.of())
                : new Results(revenue, rows("large", "id, city, cents"), lines(directory.resolve("large")));
    }

    List<String> rows(String table, String columns) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection database = connect();
                ResultSet tables = database.getMetaData().getTables(null, null, table, null)) {
            if (!tables.next()) {
                return rows;
            }
            String select = "SELECT " + columns.replace(", ", " || ',' || ") + " FROM " + table;
            try (ResultSet found = database.createStatement().executeQuery(select)) {
                while (found.next()) {
                    rows.add(found.getString(1));
                }
            }
        }
        Collections.sort(rows);
        return rows;
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("shop.db"));
    }

    private static List<String> lines(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> written = Files.newDirectoryStream(folder, "*.csv")) {
                for (Path file : written) {
                    Files.readAllLines(file).stream().skip(1).forEach(lines::add);
                }
            }
        }
        Collections.sort(lines);
        return lines;
    }

    /** Deletes all records of a topic, as retention does after a quiet week. */
    static void expire(Splashdam splashdam, String topic) {
        LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int number = 0; number < log.partitionCount(topic); number++) {
            TopicPartition partition = new TopicPartition(topic, number);
            ends.put(partition, log.endOffset(partition));
        }
        log.deleteBefore(ends);
        await().pollDelay(Duration.ZERO)
                .until(() ->
                        ends.entrySet().stream().allMatch(end -> log.beginningOffset(end.getKey()) == end.getValue()));
    }
}
