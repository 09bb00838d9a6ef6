import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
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
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.windowing.assigners.EventTimeSessionWindows;
import org.apache.flink.util.Collector;

/** Calculates the results of {@code visits}, {@code accounts}, {@code silences} or {@code hotkey} with Flink. The arguments are that name and the state backend. */
public final class FlinkGeneral {
    private static final ObjectReader CLICKS = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .readerFor(Click.class);

    public record Device(String kind, String os) {}

    public record Item(String sku, int cents) {}

    public record Click(String user, String at, Device device, List<Item> cart) {}

    public record Visit(String user, long timeMs, int clicks, long cents) {}

    public record Booking(String account, long cents) {}

    public record Beat(String device, long ms, int battery) {}

    public static void main(String[] args) throws Exception {
        var flink = FlinkJob.environment(args[1]);
        DataStream<String> results = switch (args[0]) {
            case "visits" -> visits(flink);
            case "accounts" -> accounts(flink);
            default -> silences(flink);
        };
        results.sinkTo(FlinkJob.lines("out"));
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

    private static DataStream<String> silences(StreamExecutionEnvironment flink) {
        var format = CsvReaderFormat.forSchema(CsvSchema.emptySchema().withHeader(), TypeInformation.of(Beat.class));
        var file = FileSource.forRecordStreamFormat(format, FlinkJob.file("beats.csv")).build();
        var time = WatermarkStrategy.<Beat>forMonotonousTimestamps().withTimestampAssigner((beat, previous) -> beat.ms());
        return flink.fromSource(file, time, "beats")
                .keyBy(Beat::device)
                .process(new Silence())
                .filter(beat -> beat.battery() == 0)
                .map(beat -> "{\"device\":\"" + beat.device() + "\",\"ms\":" + beat.ms() + "}");
    }

    /** Forwards the last beat before a silence. The beats are sorted, so they need no buffer. */
    private static final class Silence extends KeyedProcessFunction<String, Beat, Beat> {
        private static final long SILENCE_MS = Duration.ofMinutes(40).toMillis();

        private transient ValueState<Beat> last;

        @Override
        public void open(OpenContext context) {
            last = getRuntimeContext().getState(new ValueStateDescriptor<>("last", Beat.class));
        }

        @Override
        public void processElement(Beat beat, Context context, Collector<Beat> silent) throws IOException {
            Beat before = last.value();
            if (before != null) {
                context.timerService().deleteEventTimeTimer(before.ms() + SILENCE_MS);
            }
            last.update(beat);
            context.timerService().registerEventTimeTimer(beat.ms() + SILENCE_MS);
        }

        @Override
        public void onTimer(long timeMs, OnTimerContext context, Collector<Beat> silent) throws IOException {
            silent.collect(last.value());
            last.clear();
        }
    }
}
