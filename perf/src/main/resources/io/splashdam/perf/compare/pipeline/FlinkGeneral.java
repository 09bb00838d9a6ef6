import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.apache.flink.formats.csv.CsvReaderFormat;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.DeserializationFeature;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.ObjectReader;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.dataformat.csv.CsvSchema;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.windowing.assigners.EventTimeSessionWindows;
import org.apache.flink.util.Collector;

/** Calculates the results of {@code visits} or {@code accounts} with Flink. The arguments are that name and the state backend. */
public final class FlinkGeneral {
    private static final ObjectReader CLICKS = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .readerFor(Click.class);

    public record Device(String kind, String os) {}

    public record Item(String sku, int cents) {}

    public record Click(String user, String at, Device device, List<Item> cart) {}

    public record Visit(String user, long timeMs, int clicks, long cents) {}

    public record Booking(String account, long cents) {}

    public static void main(String[] args) throws Exception {
        var flink = FlinkJob.environment(args[1]);
        (args[0].equals("visits") ? visits(flink) : accounts(flink)).sinkTo(FlinkJob.lines("out"));
        flink.execute(args[0]);
    }

    /** The steps before the key have one instance, because there is one file. An idle instance would hold the watermark. */
    private static DataStream<String> visits(StreamExecutionEnvironment flink) {
        var file = FileSource.forRecordStreamFormat(new TextLineInputFormat(), FlinkJob.file("clicks.jsonl")).build();
        var time = WatermarkStrategy.<Visit>forBoundedOutOfOrderness(Duration.ofMinutes(1))
                .withTimestampAssigner((visit, previous) -> visit.timeMs());
        return flink.fromSource(file, WatermarkStrategy.noWatermarks(), "clicks")
                .setParallelism(1)
                .flatMap(FlinkGeneral::parse)
                .returns(Visit.class)
                .setParallelism(1)
                .assignTimestampsAndWatermarks(time)
                .setParallelism(1)
                .keyBy(Visit::user)
                .window(EventTimeSessionWindows.withGap(Duration.ofMinutes(30)))
                .reduce((one, other) -> new Visit(one.user(), 0, one.clicks() + other.clicks(), one.cents() + other.cents()))
                .map(visit -> "{\"user\":\"" + visit.user() + "\",\"clicks\":" + visit.clicks() + ",\"cents\":" + visit.cents() + "}");
    }

    private static void parse(String line, Collector<Visit> visits) throws IOException {
        Click click = CLICKS.readValue(line);
        if (!click.device().kind().equals("bot")) {
            long cents = click.cart().stream().mapToLong(Item::cents).sum();
            visits.collect(new Visit(click.user(), Instant.parse(click.at()).toEpochMilli(), 1, cents));
        }
    }

    private static DataStream<String> accounts(StreamExecutionEnvironment flink) {
        // Otherwise each checkpoint would copy all accounts.
        flink.configure(Configuration.fromMap(Map.of("execution.checkpointing.incremental", "true")));
        var format = CsvReaderFormat.forSchema(CsvSchema.emptySchema().withHeader(), TypeInformation.of(Booking.class));
        var file = FileSource.forRecordStreamFormat(format, FlinkJob.file("bookings.csv")).build();
        return flink.fromSource(file, WatermarkStrategy.noWatermarks(), "bookings")
                .keyBy(Booking::account)
                .reduce((sum, booking) -> new Booking(sum.account(), sum.cents() + booking.cents()))
                .filter(sum -> sum.cents() > 1_000_000)
                .map(sum -> "{\"account\":\"" + sum.account() + "\",\"cents\":" + sum.cents() + "}");
    }
}
