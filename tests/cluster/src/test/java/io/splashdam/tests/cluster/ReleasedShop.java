package io.splashdam.tests.cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/** Checks a stopped pipeline and its savepoint, with the operators and declared types that are new in 0.2.0. */
public final class ReleasedShop {
    static final String ARCHIVE = "shop.zip";

    record Order(String customer, long cents, Instant at) {}

    record Address(String city) {}

    record Sale(Address address, long cents) {}

    private ReleasedShop() {}

    public static Topology topology() {
        var builder = new StreamsBuilder().withTypes(ReleasedShop.class);
        KStream<String, Order> orders = builder.stream(
                        "orders", Consumed.of(Order.class).withEventTime(Order::at))
                .deduplicate(Duration.ofDays(7), Held.as("seen"));
        orders.toTable(Materialized.as("orders"))
                .join(
                        builder.table("customers", Consumed.of(Address.class)),
                        Order::customer,
                        (order, address) -> new Sale(address, order.cents()))
                .groupBy((id, sale) -> KeyValue.pair(sale.address(), sale.cents()))
                .reduce(Long::sum, (sum, cents) -> sum - cents, Materialized.as("cities"))
                .top(2, (address, cents) -> "all", Comparator.naturalOrder())
                .toStream((all, rows) -> "result")
                .mapValues(rows -> "best "
                        + rows.stream()
                                .map(row -> row.key().city() + " " + row.value())
                                .toList())
                .to("results");
        var days = CalendarWindows.days(ZoneId.of("Europe/Berlin"));
        orders.groupBy((id, order) -> order.customer())
                .windowedBy(days)
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("days"))
                .toStream()
                .map((day, count) ->
                        KeyValue.pair("result", "day " + days.dateOf(day.window()) + " " + day.key() + " " + count))
                .to("results");
        return builder.build();
    }

    /** Adds a duplicate and an order, and moves a customer, so that the results need the old rows of each store. */
    static void verify(Path directory) throws Exception {
        Files.writeString(directory.resolve("customers.csv"), "ann,Rome\n", APPEND);
        Files.writeString(
                directory.resolve("orders.csv"),
                "o2,bob,20,2020-01-01T12:00:00Z\no4,ann,4000,2020-01-01T13:00:00Z\n",
                APPEND);

        ReleasedPipeline.complete(directory, "run", "--close-windows");

        List<String> results = ReleasedPipeline.results(directory);
        assertThat(results).filteredOn(line -> line.startsWith("best")).last().isEqualTo("best [Rome 4120, Bern 3]");
        assertThat(results)
                .filteredOn(line -> line.startsWith("day"))
                .containsExactlyInAnyOrder("day 2020-01-01 ann 2", "day 2020-01-01 bob 1", "day 2020-01-01 eve 1");
    }
}
