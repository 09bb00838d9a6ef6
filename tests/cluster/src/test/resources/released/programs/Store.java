import io.splashdam.connect.file.*;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.*;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.*;
import java.nio.file.Path;
import java.time.*;

public class Store {
    record Shop(String city) {}
    record Order(String id, Instant placed, long cents) {}
    record OrderId(String id) {}
    record Sale(String city, long cents) {}
    record Visit(String id) {}
    record Parcel(String id, Instant sent) {}
    record Payment(long cents) {}
    record Total(String name, long total) {}

    static long checked(long cents) {
        if (cents < 0) {
            throw new IllegalArgumentException("negative cents");
        }
        return cents;
    }

    static void sum(KGroupedStream<?, Long> numbers, String name) {
        numbers.reduce(Long::sum, Materialized.as(name))
                .toStream().map((key, sum) -> io.splashdam.streams.KeyValue.pair(name + " " + key, new Total(name + " " + key, sum)))
                .to("totals");
    }

    static void totals(StreamsBuilder builder) {
        builder.withTypes(Store.class);
        var shops = builder.table("shops", Consumed.of(Shop.class), Materialized.as("shops"));
        var orders = builder.stream("orders", Consumed.of(Order.class).withEventTime(Order::placed))
                .mapValues(order -> new Order(order.id(), order.placed(), checked(order.cents())))
                .deduplicate((shop, order) -> new OrderId(order.id()), Duration.ofDays(7), Held.as("order-ids"));
        sum(orders.join(shops, (order, shop) -> new Sale(shop.city(), order.cents()))
                .selectKey((shop, sale) -> sale.city()).mapValues(Sale::cents).groupByKey(), "city");
        sum(orders.selectKey((shop, order) -> MonthDay.from(order.placed().atZone(ZoneOffset.UTC))).mapValues(Order::cents).groupByKey(), "day");
        sum(builder.stream("visits", Consumed.of(Visit.class)).mapValues(visit -> 1L).groupByKey(), "page");
        sum(builder.stream("payments", Consumed.of(Payment.class)).selectKey((id, payment) -> "all").mapValues(Payment::cents).groupByKey(), "paid");
        builder.stream("parcels", Consumed.of(Parcel.class).withEventTime(Parcel::sent))
                .deduplicate(Duration.ofDays(7), Held.as("parcel-ids"))
                .mapValues(parcel -> "parcel " + parcel.id())
                .to("notes");
        builder.stream("log", Consumed.of(String.class)).mapValues(line -> "log " + line).to("notes");
    }

    public static void main(String[] args) {
        var database = Database.at("jdbc:sqlite:store.db");
        Pipeline.builder("store")
                .topic("orders", 2)
                .topic("shops", 2)
                .source("shops", DataFiles.mirror("shops.csv").as(CsvLines.of("id")))
                .source("orders", DataFiles.mirror("orders/*.csv").as(CsvLines.of("shop")))
                .source("visits", DataFiles.feed("visits.csv").as(CsvLines.of("page")))
                .source("parcels", DataFiles.feed("inbox").movingTo("inbox/done").as(CsvLines.of("id")))
                .source("log", LogFiles.of(Path.of("store.txt")))
                .source("payments", JdbcSource.of(Database.at("jdbc:sqlite:payments.db"), "payments", "id"))
                .application("totals", Store::totals)
                .sink("totals", JdbcSink.into(database, "totals").upserting("name").creatingTable(), Total.class)
                .sink("notes", FileSink.into(Path.of("out")))
                .main(args);
    }
}
