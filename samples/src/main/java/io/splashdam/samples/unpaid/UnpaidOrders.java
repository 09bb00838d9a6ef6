package io.splashdam.samples.unpaid;

import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Timed;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;

/** Keeps the status of a shop's orders in a table, and reports each order that is not paid within half an hour. */
public class UnpaidOrders {
    record Event(String id, String order, String status, long cents, Instant at) {}

    static void topology(StreamsBuilder builder) {
        var events = builder.stream("events", Consumed.of(Event.class).withEventTime(Event::at))
                .deduplicate((order, event) -> event.id(), Duration.ofDays(1));
        events.groupByKey()
                .reduce((last, next) -> next.at().isBefore(last.at()) ? last : next, Materialized.as("orders"))
                .toStream()
                .to("orders");
        var placed = events.filter((order, event) -> event.status().equals("placed"));
        var paid = events.filter((order, event) -> event.status().equals("paid"));
        placed.groupByKey()
                .notFollowedBy(paid.groupByKey(), Duration.ofMinutes(30), Timed.as("unpaid"))
                .to("alerts");
    }

    static PipelineBuilder pipeline(Database database, URI alerts) {
        var table = JdbcSink.into(database, "orders").upserting("order");
        return Pipeline.builder("shop")
                .source("events", HttpSource.of("order"))
                .application("watch", UnpaidOrders::topology)
                .sink("orders", table.creatingTable(), Event.class)
                .sink("alerts", HttpSink.single(alerts));
    }

    public static void main(String[] args) {
        pipeline(Database.at(System.getenv("DATABASE_URL")), URI.create(System.getenv("ALERT_URL")))
                .main(args);
    }
}
