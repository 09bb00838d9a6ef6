package io.splashdam.connect.recalculate;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Describes one version of a shop's program. Its components stand for the edits of a developer.
 *
 * <pre>
 *   shops.csv ─────┐                        ┌─► revenue ─► the table revenue, with a row for each city and window
 *   orders/*.csv ──┴─► sales, if it is split ─┴─► large ───► the folder large and the table large, which only append
 * </pre>
 *
 * @param factor multiplies each amount
 * @param largeCents the least amount of a large sale; 0 if there is no such output
 * @param name the name of the application with the windows
 */
record Shop(int factor, int largeCents, int windowHours, boolean isSplit, String name, int partitions) {
    static final Shop FIRST = new Shop(1, 0, 24, false, "daily", 1);

    record Branch(String city) {}

    record Order(String id, Instant placed, long cents) {}

    record Sale(String id, String city, long cents) {}

    record Alert(String order) {}

    record Row(long start, String city, long cents) {}

    Shop withFactor(int other) {
        return new Shop(other, largeCents, windowHours, isSplit, name, partitions);
    }

    Shop withLargeCents(int other) {
        return new Shop(factor, other, windowHours, isSplit, name, partitions);
    }

    Shop withWindowHours(int other) {
        return new Shop(factor, largeCents, other, isSplit, name, partitions);
    }

    Shop withSplit(boolean other) {
        return new Shop(factor, largeCents, windowHours, other, name, partitions);
    }

    Shop withName(String other) {
        return new Shop(factor, largeCents, windowHours, isSplit, other, partitions);
    }

    Shop withPartitions(int other) {
        return new Shop(factor, largeCents, windowHours, isSplit, name, other);
    }

    /** Returns the program that mirrors both inputs. */
    PipelineBuilder pipeline(Path directory) {
        return pipeline(
                directory,
                DataFiles.mirror(directory.resolve("shops.csv")).as(CsvLines.of("id")),
                DataFiles.mirror(directory.resolve("orders") + "/*.csv").as(CsvLines.of("shop")));
    }

    /** Returns the program whose inputs are feeds. */
    PipelineBuilder fed(Path directory) {
        return pipeline(
                directory,
                DataFiles.feed(directory.resolve("shops.csv")).as(CsvLines.of("id")),
                DataFiles.feed(directory.resolve("orders") + "/*.csv").as(CsvLines.of("shop")));
    }

    PipelineBuilder pipeline(Path directory, SourceConnector shops, SourceConnector orders) {
        Database database = Database.at("jdbc:sqlite:" + directory.resolve("shop.db"));
        PipelineBuilder pipeline = Pipeline.builder("shop")
                .set("state.dir", directory.resolve("state").toString())
                .source("shops", shops)
                .source("orders", orders)
                .topic("orders", partitions)
                .sink(
                        "revenue",
                        JdbcSink.into(database, "revenue")
                                .upserting("start", "city")
                                .creatingTable(),
                        Row.class);
        addApplications(pipeline, factor, largeCents, windowHours);
        if (largeCents > 0) {
            pipeline.sink(
                            "files",
                            "large",
                            FileSink.into(directory.resolve("large")).as(FileSink.Format.CSV),
                            Sale.class)
                    .sink("rows", "large", JdbcSink.into(database, "large").creatingTable(), Sale.class);
        }
        return pipeline;
    }

    /** The parameters let each function capture only the values that it uses. */
    private void addApplications(PipelineBuilder pipeline, int times, int least, int hours) {
        if (isSplit) {
            pipeline.application("sales", builder -> sales(builder, times).to("sales"))
                    .application(
                            name,
                            builder -> sum(
                                    builder.withTypes(Shop.class).stream("sales", Consumed.of(Sale.class)),
                                    least,
                                    hours));
        } else {
            pipeline.application(name, builder -> sum(sales(builder, times), least, hours));
        }
    }

    static KStream<String, Sale> sales(StreamsBuilder builder, int times) {
        builder.withTypes(Shop.class);
        var shops = builder.table("shops", Consumed.of(Branch.class));
        return builder.stream("orders", Consumed.of(Order.class).withEventTime(Order::placed))
                .join(shops, (order, shop) -> new Sale(order.id(), shop.city(), times * order.cents()));
    }

    private static void sum(KStream<String, Sale> sales, int least, int hours) {
        sales.groupBy((shop, sale) -> sale.city())
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(hours), Duration.ofHours(2)))
                .aggregate(() -> 0L, (city, sale, sum) -> sum + sale.cents())
                .toStream()
                .mapValues((city, cents) -> new Row(city.window().start(), city.key(), cents))
                .to("revenue");
        if (least > 0) {
            sales.filter((shop, sale) -> sale.cents() >= least).to("large");
        }
    }
}
