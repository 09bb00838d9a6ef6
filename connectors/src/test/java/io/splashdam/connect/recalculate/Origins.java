package io.splashdam.connect.recalculate;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.connect.recalculate.ShopFiles.Line;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.embedded.TopicWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.function.Executable;

/** Changes the files, the table of shops and the producer of a {@link Year} at random, and keeps its {@link Ledger} up to date. */
final class Origins {

    /** Says where the shops come from. */
    enum Shops {
        MIRROR,
        FEED,
        DATABASE
    }

    private static final String ROLLING = "rolling";
    private static final String TODAY = "today";

    final boolean isMirror;
    final Shops shops;
    final boolean hasProducer;

    /** True if a line of a feed has been corrected, and the user has not answered yet. */
    boolean hasCorrection;

    private final SplittableRandom random;

    /** Has a sequence of its own, so that the other choices of a seed do not depend on it. */
    private final SplittableRandom exports;

    private final ShopFiles input;
    private final Ledger ledger;
    private final Supplier<Splashdam> splashdam;
    private final List<String> diary;

    private final Set<Line> ignored = new HashSet<>();
    private Line correction;
    private int night;
    private long hour;
    private int nextFile;
    private int nextShop = 4;
    private int nextProduced;

    /** The files that the last run has read, and that have not changed since. */
    private final Set<String> readFiles = new TreeSet<>();

    /** The ids that the last run has read, by file. */
    private final Map<String, List<String>> idsByFile = new TreeMap<>();

    private long hourOfLastNight;

    /** The sizes of the deliveries in the rolling export, oldest first. */
    private final Deque<Integer> rollingDays = new ArrayDeque<>();

    Origins(
            long seed,
            SplittableRandom random,
            ShopFiles input,
            Ledger ledger,
            Supplier<Splashdam> splashdam,
            List<String> diary) {
        this.random = random;
        this.exports = new SplittableRandom(~seed);
        this.input = input;
        this.ledger = ledger;
        this.splashdam = splashdam;
        this.diary = diary;
        this.isMirror = random.nextInt(5) < 2;
        this.shops = pick(List.of(Shops.values()));
        this.hasProducer = random.nextInt(3) == 0;
        diary.add((isMirror ? "mirror" : "feed") + ", shops: " + shops + ", producer: " + hasProducer);
    }

    PipelineBuilder program(Shop shop) {
        Path file = input.directory.resolve("shops.csv");
        String orders = input.directory.resolve("orders") + "/*.csv";
        SourceConnector rows = switch (shops) {
            case MIRROR -> DataFiles.mirror(file).as(CsvLines.of("id"));
            case FEED -> DataFiles.feed(file).as(CsvLines.of("id"));
            case DATABASE -> JdbcTableSource.of(Database.at(url()), "shops");
        };
        DataFiles events =
                isMirror ? DataFiles.mirror(orders) : DataFiles.feed(orders).ignoring("exported_at");
        return shop.pipeline(input.directory, rows, events.as(CsvLines.of("shop")));
    }

    private String url() {
        return "jdbc:sqlite:" + input.directory.resolve("origin.db");
    }

    /** Writes the input of the first night. */
    void open() throws IOException, SQLException {
        for (Map.Entry<String, String> shop : input.cities.entrySet()) {
            ledger.changeShop(shop.getKey(), shop.getValue(), 0);
        }
        writeShops();
        addOrders(newFile());
        addOrders(newFile());
    }

    /** Lets a month pass. */
    void nextNight() {
        night++;
        hourOfLastNight = hour;
        hour += 24 * 30;
    }

    // ---------------------------------------------------------------- shops

    /** Returns true if a run may have to recalculate. */
    boolean editShops() throws IOException, SQLException {
        String id = random.nextInt(3) == 0 ? "s" + nextShop++ : pick(List.of("s2", "s3"));
        String city = random.nextInt(4) == 0 ? null : pick(List.of("Oslo", "Bergen", "Bodo"));
        boolean isNew = !id.matches("s[23]") && city != null;
        diary.add("shop " + id + ": " + city);
        input.cities.compute(id, (any, before) -> city);
        writeShops();
        if (city != null || shops != Shops.FEED) {
            ledger.changeShop(id, city, night);
        }
        if (isNew && random.nextBoolean()) {
            diary.add("backdated order of " + id);
            append(newFile(), id, random.nextLong(hourOfLastNight + 1));
            return true;
        }
        return shops == Shops.MIRROR;
    }

    private void writeShops() throws IOException, SQLException {
        input.writeShops();
        try (Connection database = DriverManager.getConnection(url());
                Statement statement = database.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS shops (id TEXT PRIMARY KEY, city TEXT)");
            statement.execute("DELETE FROM shops");
            for (Map.Entry<String, String> shop : input.cities.entrySet()) {
                statement.execute("INSERT INTO shops VALUES ('%s', '%s')".formatted(shop.getKey(), shop.getValue()));
            }
        }
    }

    /** Called when the user has let the shops be read again. */
    void onShopsReread() throws SQLException {
        for (Map.Entry<String, String> shop : input.cities.entrySet()) {
            ledger.replaceShop(shop.getKey(), shop.getValue());
        }
    }

    // ---------------------------------------------------------------- orders

    /** Delivers the orders of a night. Returns true if a run may have to recalculate. */
    boolean deliverOrders() throws IOException, SQLException {
        if (hasProducer && random.nextBoolean()) {
            produce();
        }
        boolean hasEdit = random.nextInt(4) == 0 && moveOrArchive();
        if (!isMirror) {
            varyExports();
        }
        switch (random.nextInt(6)) {
            case 0 -> addOrders(newFile());
            case 1 ->
                addOrders(readFiles.stream()
                        .filter(name -> name.startsWith("f"))
                        .findFirst()
                        .orElseGet(this::newFile));
            case 2 -> hasEdit |= overwrite();
            default -> hasEdit |= roll();
        }
        if (random.nextInt(5) == 0) {
            hasEdit |= addLateOrder();
        }
        if (random.nextInt(4) == 0) {
            hasEdit |= correct();
        }
        if (isMirror && random.nextInt(8) == 0) {
            exportAgain();
            hasEdit = true;
        }
        return hasEdit;
    }

    /** Lets a feed get other columns, or a new file that repeats some lines of another one. */
    private void varyExports() throws IOException {
        if (exports.nextInt(4) == 0) {
            input.exportedAt = exports.nextBoolean() ? "" : "night" + night;
            diary.add("exported at: " + input.exportedAt);
        }
        if (exports.nextInt(3) == 0) {
            List<String> names = List.copyOf(input.files.keySet());
            String name = names.get(exports.nextInt(names.size()));
            List<Line> lines = input.files.get(name);
            diary.add("overlap with " + name);
            input.files.put("overlap" + night, new ArrayList<>(lines.subList(lines.size() / 2, lines.size())));
            input.write("overlap" + night);
        }
    }

    private String newFile() {
        return "f" + nextFile++;
    }

    private int addOrders(String file) throws IOException {
        int count = random.nextInt(3, 12);
        diary.add("add " + count + " orders to " + file);
        for (int i = 0; i < count; i++) {
            hour += random.nextInt(4);
            append(file, "s" + random.nextInt(1, nextShop + 1), hour);
        }
        return count;
    }

    private String knownShop() {
        return pick(Stream.concat(Stream.of("s2", "s3"), input.cities.keySet().stream())
                .toList());
    }

    private void append(String file, String shop, long atHour) throws IOException {
        readFiles.remove(file);
        input.add(file, shop, atHour, random.nextInt(100, 1000));
    }

    private boolean addLateOrder() throws IOException {
        String shop = knownShop();
        long atHour = hourOfLastNight - random.nextInt(50);

        diary.add("late order of " + shop);
        append(newFile(), shop, atHour);
        return true;
    }

    private void produce() throws SQLException {
        var order = new Line("p" + nextProduced++, knownShop(), ShopFiles.OPENING.plus(Duration.ofHours(hour)), "777");
        diary.add("produce " + order);
        try (var writer = TopicWriter.of(splashdam.get(), "orders", Serdes.String(), Serdes.String())) {
            String json = "{\"id\":\"%s\",\"placed\":\"%s\",\"cents\":777}".formatted(order.id(), order.placed());
            var _ = writer.write(order.shop(), json, System.currentTimeMillis());
        }
        ledger.deliver(order, night, true);
    }

    private boolean overwrite() throws IOException {
        boolean exists = input.files.remove(TODAY) != null;
        addOrders(TODAY);
        return exists && isMirror;
    }

    /** The export has the last three deliveries. */
    private boolean roll() throws IOException {
        boolean forgets = rollingDays.size() == 3;
        if (forgets) {
            diary.add("roll");
            input.files.get(ROLLING).subList(0, rollingDays.remove()).clear();
        }
        rollingDays.add(addOrders(ROLLING));
        return forgets && isMirror;
    }

    private boolean moveOrArchive() throws IOException {
        List<String> files =
                readFiles.stream().filter(name -> name.startsWith("f")).toList();
        if (files.size() < 2) {
            return false;
        }
        String file = pick(files);
        readFiles.remove(file);
        if (random.nextInt(3) == 0) {
            String other = "moved" + nextFile++;
            diary.add("rename " + file + " to " + other);
            input.rename(file, other);
            return false;
        }
        diary.add("archive " + file);
        input.delete(file);
        return isMirror;
    }

    /** Corrects a line that has been read. */
    private boolean correct() throws IOException, SQLException {
        String file = pick(List.copyOf(input.files.keySet()));
        List<Line> lines = input.files.get(file);
        Set<String> known =
                ledger.orders().stream().map(order -> order.split(",")[0]).collect(Collectors.toSet());
        int read =
                (int) lines.stream().filter(line -> known.contains(line.id())).count();
        if (read < 3 || (file.startsWith("moved") && !readFiles.contains(file))) {
            return false;
        }
        int index = isMirror ? random.nextInt(read) : random.nextInt(1, read - 1);
        diary.add("correct " + lines.get(index).id() + " in " + file);
        input.correct(file, index, Long.parseLong(lines.get(index).cents()) + random.nextInt(1, 300));
        correction = lines.get(index);
        readFiles.remove(file);
        hasCorrection = !isMirror;
        return true;
    }

    /** Writes all lines to files with new names, as pandas and Spark do. */
    private void exportAgain() throws IOException {
        diary.add("export again");
        List<Line> lines = input.files.values().stream().flatMap(List::stream).toList();
        for (String file : List.copyOf(input.files.keySet())) {
            input.delete(file);
        }
        rollingDays.clear();
        readFiles.clear();
        List<String> names = List.of(newFile(), newFile());
        lines.forEach(line -> input.files
                .computeIfAbsent(pick(names), any -> new ArrayList<>())
                .add(line));
        for (String file : input.files.keySet()) {
            input.write(file);
        }
    }

    /** Empties all files, as a failed export does, while an action runs. */
    void whileEmpty(Executable action) throws Throwable {
        Map<String, List<Line>> files = new TreeMap<>(input.files);
        for (String file : files.keySet()) {
            input.files.put(file, new ArrayList<>());
            input.write(file);
        }
        action.execute();
        input.files.putAll(files);
        // A file that is restored and renamed at once is a new file.
        readFiles.clear();
        for (String file : files.keySet()) {
            input.write(file);
        }
    }

    /** Called when the user has kept the earlier version of the corrected line. */
    void onCorrectionIgnored() {
        ignored.add(correction);
    }

    /** Called when the user has let the orders of a feed be read again. */
    void onOrdersReread() throws SQLException {
        for (List<Line> lines : input.files.values()) {
            for (Line line : lines) {
                if (!ignored.contains(line)) {
                    ledger.correct(line);
                }
            }
        }
    }

    /** Called when a run has read the present input. */
    void onRead() throws SQLException {
        if (isMirror) {
            forgetVanishedOrders();
        }
        for (List<Line> lines : input.files.values()) {
            for (Line line : lines) {
                ledger.deliver(line, night, false);
            }
        }
        if (shops == Shops.MIRROR) {
            ledger.forgetShops();
            onShopsReread();
        }
        readFiles.addAll(input.files.keySet());
        idsByFile.clear();
        input.files.forEach((file, lines) ->
                idsByFile.put(file, lines.stream().map(Line::id).toList()));
    }

    /** Returns true if a file of a mirror has vanished with all its orders since the last run. */
    boolean hasLostFile() {
        Set<String> present = input.files.values().stream()
                .flatMap(List::stream)
                .map(Line::id)
                .collect(Collectors.toSet());
        return isMirror
                && idsByFile.entrySet().stream()
                        .anyMatch(file -> !input.files.containsKey(file.getKey())
                                && Collections.disjoint(file.getValue(), present));
    }

    /** An order that stays keeps its night, and so the version of its shop. */
    private void forgetVanishedOrders() throws SQLException {
        ledger.keepOnlyOrdersOfFiles(input.files.values().stream()
                .flatMap(List::stream)
                .map(Line::id)
                .toList());
        onOrdersReread();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
