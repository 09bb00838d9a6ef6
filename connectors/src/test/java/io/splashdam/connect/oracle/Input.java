package io.splashdam.connect.oracle;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.PipelineBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The rows of a topic, and of the SQL table with the same name, as they are split into CSV files. */
record Input(String name, int partitions, String layout, List<List<Row>> files) {
    private static final String HEADER = "shop,id,at,cents\n";
    private static final Comparator<Row> BY_TIME = Comparator.comparing(Row::at);

    record Row(String shop, String id, Instant at, long cents) {}

    /** Chooses an order of the rows, and a split into files. */
    static Input inAnyOrder(String name, List<Row> rows, Dice dice) {
        List<Row> ordered = new ArrayList<>(rows);
        dice.shuffle(ordered);
        String order = dice.pick(List.of("shuffled", "shuffled", "reversed", "sorted", "nearly sorted"));
        if (!order.equals("shuffled")) {
            ordered.sort(order.equals("reversed") ? BY_TIME.reversed() : BY_TIME);
        }
        if (order.equals("nearly sorted")) {
            for (int moves = 1 + dice.below(5); moves > 0; moves--) {
                Row moved = ordered.remove(dice.below(ordered.size()));
                ordered.add(dice.below(ordered.size()), moved);
            }
        }
        return switch (dice.below(4)) {
            case 0 -> of(name, order + ", by shop", split(ordered, Row::shop), dice);
            case 1 -> of(name, order + ", at random", split(ordered, row -> dice.below(5)), dice);
            case 2 -> of(name, order + ", by week", split(ordered, row -> row.at.getEpochSecond() / 604_800), dice);
            default -> of(name, order, List.of(ordered), dice);
        };
    }

    /** Keeps the rows of each shop in the order of time, because the last row of a key wins in an unversioned table. */
    static Input sortedForEachShop(String name, List<Row> rows, Dice dice) {
        List<Row> sorted = rows.stream().sorted(BY_TIME).toList();
        return dice.isOneIn(2)
                ? of(name, "sorted", List.of(sorted), dice)
                : of(name, "sorted, by shop", split(sorted, Row::shop), dice);
    }

    private static Input of(String name, String layout, Collection<List<Row>> files, Dice dice) {
        List<List<Row>> shuffled = new ArrayList<>(files);
        dice.shuffle(shuffled);
        return new Input(name, dice.pick(List.of(1, 4)), layout, shuffled);
    }

    private static <K extends Comparable<K>> Collection<List<Row>> split(List<Row> rows, Function<Row, K> file) {
        return rows.stream()
                .collect(Collectors.groupingBy(file, TreeMap::new, Collectors.toList()))
                .values();
    }

    List<Row> rows() {
        return files.stream().flatMap(List::stream).toList();
    }

    /** Returns this input with other rows in a single file. */
    Input withRows(List<Row> rows) {
        return new Input(name, partitions, layout, List.of(rows));
    }

    void write(Path directory) throws IOException {
        Files.createDirectories(directory.resolve(name));
        for (int index = 0; index < files.size(); index++) {
            Files.writeString(file(directory, index), HEADER + csv(files.get(index)));
        }
    }

    Path file(Path directory, int index) {
        return directory.resolve(name).resolve("part-" + index + ".csv");
    }

    static String csv(List<Row> rows) {
        return rows.stream()
                .map(row -> row.shop + "," + row.id + "," + row.at + "," + row.cents + "\n")
                .collect(Collectors.joining());
    }

    void addSource(PipelineBuilder pipeline, Path directory) {
        var format = CsvLines.of("shop");
        pipeline.topic(name, partitions);
        if (files.size() == 1) {
            pipeline.source(name, LogFiles.of(file(directory, 0)).as(format));
        } else {
            pipeline.source(
                    name,
                    DataFiles.feed(directory.resolve(name))
                            .movingTo(directory.resolve(name).resolve("done"))
                            .withoutIds()
                            .as(format));
        }
    }

    @Override
    public String toString() {
        return "%s: %d rows, %s, %d files, %d partitions"
                .formatted(name, rows().size(), layout, files.size(), partitions);
    }
}
