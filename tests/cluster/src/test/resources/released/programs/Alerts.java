import io.splashdam.connect.file.*;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.*;
import java.nio.file.Path;
import java.time.*;

public class Alerts {
    record Event(String id, String kind, Instant at) {}

    static void deadlines(StreamsBuilder builder) {
        builder.withTypes(Alerts.class);
        var events = builder.stream("events", Consumed.of(Event.class).withEventTime(Event::at));
        var orders = events.filter((id, event) -> event.kind().equals("placed")).groupByKey();
        var payments = events.filter((id, event) -> event.kind().equals("paid")).groupByKey();
        orders.notFollowedBy(payments, Duration.ofMinutes(30)).mapValues(order -> "unpaid " + order.id()).to("alerts");
        events.groupByKey().silentFor(Duration.ofHours(2)).mapValues(last -> "silent " + last.id()).to("alerts");
    }

    public static void main(String[] args) {
        Pipeline.builder("alerts")
                .source("events", DataFiles.feed("events.csv").as(CsvLines.of("id")))
                .application("deadlines", Alerts::deadlines)
                .sink("alerts", FileSink.into(Path.of("out")))
                .main(args);
    }
}
