package io.splashdam.perf.compare.pipeline;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Provides orders for a program that sums them up by city and day in SQLite. The orders are up to ten minutes out of order.
 *
 * @param mainClass the class of the program, which is a resource
 */
record RevenueJob(String id, String title, String mainClass) implements PipelineJob {
    /** The program in the README. */
    static final RevenueJob WITHOUT_WINDOWS = new RevenueJob("sums", "First pipeline", "Sums");

    /** The same program with a window for each day. */
    static final RevenueJob WITH_WINDOWS = new RevenueJob("revenue", "Variant with windows", "Revenue");

    private static final ZoneId ZONE = ZoneId.of("Europe/Oslo");
    private static final int MAX_SHOPS = 10_000;
    private static final int CITIES = 200;
    private static final int MAX_DISORDER_S = 600;

    @Override
    public String splashdamSource() {
        return mainClass + ".java.txt";
    }

    @Override
    public List<String> splashdamProgram() {
        return List.of(mainClass);
    }

    @Override
    public List<String> generate(Path directory, long rows) throws IOException {
        var random = new SplittableRandom(SEED);
        List<String> cities = random.ints(Math.min(rows, MAX_SHOPS), 0, CITIES)
                .mapToObj(city -> "City " + city)
                .toList();
        writeShops(directory.resolve("shops.csv"), cities);
        Map<String, Long> sums = new HashMap<>();
        try (BufferedWriter orders = Files.newBufferedWriter(directory.resolve("orders.csv"))) {
            orders.write("id,shop,placed,cents,product,channel\n");
            for (long row = 0; row < rows; row++) {
                int shop = random.nextInt(cities.size());
                Instant placed = PipelineJob.timeOf(row).minusSeconds(random.nextInt(MAX_DISORDER_S));
                long cents = 100 + random.nextInt(20_000);
                String unread = "article-" + random.nextInt(50_000) + (random.nextBoolean() ? ",web" : ",store");
                orders.write(row + ",s" + shop + "," + placed + "," + cents + "," + unread + "\n");
                sums.merge(LocalDate.ofInstant(placed, ZONE) + "|" + cities.get(shop), cents, Long::sum);
            }
        }
        return sums.entrySet().stream()
                .map(sum -> sum.getKey() + "|" + sum.getValue())
                .toList();
    }

    private static void writeShops(Path file, List<String> cities) throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,city"));
        for (int shop = 0; shop < cities.size(); shop++) {
            lines.add("s" + shop + "," + cities.get(shop));
        }
        Files.write(file, lines);
    }

    @Override
    public List<String> results(Path directory) throws IOException {
        List<String> rows = new ArrayList<>();
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("revenue.db"));
                Statement query = database.createStatement();
                ResultSet row = query.executeQuery("SELECT day, city, cents FROM revenue")) {
            while (row.next()) {
                rows.add(row.getString(1) + "|" + row.getString(2) + "|" + row.getLong(3));
            }
        } catch (SQLException e) {
            throw new IOException("cannot read the table of results: " + e.getMessage(), e);
        }
        return rows;
    }
}
