package io.splashdam.connect.oracle;

import io.splashdam.connect.oracle.Input.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Creates the rows of some days or months around a change of daylight saving time in Oslo. */
final class RandomRows {
    static final int SHOPS = 8;
    static final Instant SUMMER_TIME = Instant.parse("2025-03-30T01:00:00Z");
    static final Instant WINTER_TIME = Instant.parse("2025-10-26T01:00:00Z");

    private final Dice dice;
    private final int count;
    private final int minutes;
    private final Instant start;

    RandomRows(Dice dice, int count) {
        this.dice = dice;
        this.count = count;
        Duration span = Duration.ofDays(dice.pick(List.of(4, 20, 120)));
        minutes = (int) span.toMinutes();
        start = dice.pick(List.of(SUMMER_TIME, WINTER_TIME)).minus(span.dividedBy(2));
    }

    /** Returns a multiple of the average distance between two orders of a shop, in whole minutes. */
    Duration distances(int factor) {
        return Duration.ofMinutes(Math.max(1, (long) minutes * SHOPS / count) * factor);
    }

    /** Returns orders, of which about a tenth are delivered twice. */
    List<Row> orders() {
        List<Row> orders = new ArrayList<>();
        for (Row row : rows("o", count)) {
            orders.add(row);
            if (dice.isOneIn(10)) {
                orders.add(row);
            }
        }
        return orders;
    }

    List<Row> payments() {
        return rows("p", count / 2);
    }

    /** Returns one row for each shop but the last. */
    List<Row> shops() {
        return IntStream.range(0, SHOPS - 1)
                .mapToObj(shop -> new Row("s" + shop, "shop", start, cents()))
                .toList();
    }

    /** Returns versions of a fee, at most one for each shop and time. */
    List<Row> fees() {
        Set<String> versions = new HashSet<>();
        return rows("f", count / 5).stream()
                .filter(row -> versions.add(row.shop() + row.at()))
                .toList();
    }

    private List<Row> rows(String prefix, int size) {
        return IntStream.range(0, size)
                .mapToObj(index -> new Row("s" + dice.below(SHOPS), prefix + index, time(), cents()))
                .toList();
    }

    /** Returns a full minute or a millisecond beside it, so that many rows lie at the edges of windows. */
    private Instant time() {
        return start.plus(Duration.ofMinutes(dice.below(minutes))).plusMillis(dice.pick(List.of(-1, 0, 0, 0, 1)));
    }

    private long cents() {
        return 1 + dice.below(100_000);
    }
}
