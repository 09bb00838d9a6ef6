import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.*;
import java.time.*;

public class Revenue {
    record Shop(String city) {}
    record Order(Instant placed, long cents) {}
    record CityDay(String city, LocalDate day) {}
    record Sale(CityDay key, long cents) {}
    record Row(LocalDate day, String city, long cents) {}

    static void daily(StreamsBuilder builder) {
        builder.withTypes(Revenue.class);                                   // stores the types above as JSON
        var zone = ZoneId.of("Europe/Oslo");
        var shops = builder.table("shops", Consumed.of(Shop.class), Materialized.as("shops"));
        builder.stream("orders", Consumed.of(Order.class))
                .join(shops, (order, shop) -> new Sale(new CityDay(shop.city(), LocalDate.ofInstant(order.placed(), zone)), order.cents()))
                .groupBy((shop, sale) -> sale.key())
                .aggregate(() -> 0L, (key, sale, sum) -> sum + sale.cents(), Materialized.as("sums"))
                .toStream().mapValues((key, cents) -> new Row(key.day(), key.city(), cents))
                .to("revenue");
    }

    public static void main(String[] args) {
        var database = Database.at("jdbc:sqlite:revenue.db");
        Pipeline.builder("revenue")
                .source("shops", DataFiles.mirror("shops.csv").as(CsvLines.of("id")))    // names the column of the key
                .source("orders", DataFiles.mirror("orders.csv").as(CsvLines.of("shop")))
                .application("daily", Revenue::daily)
                .sink("revenue", JdbcSink.into(database, "revenue").upserting("day", "city").creatingTable(), Row.class)
                .recalculateOnChange()
                .main(args);
    }
}
