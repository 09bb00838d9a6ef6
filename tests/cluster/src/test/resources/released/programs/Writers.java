import io.splashdam.connect.file.*;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.*;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.*;
import java.nio.file.Path;
import java.util.List;

public class Writers {
    record Order(String kind, long cents) {}
    record Total(String name, long total) {}

    static void totals(StreamsBuilder builder) {
        builder.withTypes(Writers.class);
        builder.stream(List.of("orders", "sales"), Consumed.of(Order.class))
                .groupBy((key, order) -> order.kind())
                .aggregate(() -> 0L, (kind, order, sum) -> sum + order.cents(), Materialized.as("sums"))
                .toStream().mapValues((kind, sum) -> new Total(kind, sum))
                .to("totals");
    }

    public static void main(String[] args) {
        Pipeline.builder("writers")
                .source("file", "orders", DataFiles.mirror("orders.csv").as(CsvLines.of("kind")))
                .source("inbox", "orders", DataFiles.feed("inbox").movingTo("inbox/done").as(CsvLines.of("kind")))
                .source("table", "orders", JdbcSource.of(Database.at("jdbc:sqlite:orders.db"), "orders", "id"))
                .source("north", "sales", DataFiles.mirror("north/sales.csv").as(CsvLines.of("kind")))
                .source("south", "sales", DataFiles.mirror("south/sales.csv").as(CsvLines.of("kind")))
                .application("totals", Writers::totals)
                .sink("totals", JdbcSink.into(Database.at("jdbc:sqlite:totals.db"), "totals").upserting("name").creatingTable(), Total.class)
                .main(args);
    }
}
