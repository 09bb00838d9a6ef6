import java.io.IOException;
import java.nio.file.Files;
import java.sql.*;
import java.time.*;
import java.util.*;
import java.util.stream.StreamSupport;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.formats.csv.CsvReaderFormat;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.dataformat.csv.CsvSchema;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.windowing.WindowFunction;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.util.Collector;

/**
 * Calculates the results of the first pipeline or of the demo with Flink, in the working directory. The arguments are
 * {@code sums}, {@code revenue} or {@code delays}, and the state backend.
 *
 * <p>Flink has no calendar windows. The timestamps are therefore local times, whose days all have 24 hours.
 */
public final class FlinkPipelines {
    private static final Duration DAY = Duration.ofDays(1);
    private static final ZoneId OSLO = ZoneId.of("Europe/Oslo");
    private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Order(String shop, Instant placed, long cents) {}

    public record Sale(String city, long epochDay, long cents) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Flight(Instant scheduled, String carrier, int number, String origin, Integer delay) {}

    public record Delay(String airport, String airline, int minutes) {}

    public static void main(String[] args) throws Exception {
        var flink = FlinkJob.environment(args[1]);
        switch (args[0]) {
            case "sums" -> sums(flink);
            case "revenue" -> revenue(flink);
            default -> delays(flink);
        }
        flink.execute(args[0]);
    }

    private static void sums(StreamExecutionEnvironment flink) throws IOException {
        Map<String, String> cities = table("shops.csv");
        read(flink, "orders.csv", Order.class, WatermarkStrategy.noWatermarks())
                .map(order -> new Sale(
                        cities.get(order.shop()), localMs(order.placed(), OSLO) / DAY.toMillis(), order.cents()))
                .keyBy(sale -> Tuple2.of(sale.city(), sale.epochDay()), Types.TUPLE(Types.STRING, Types.LONG))
                .reduce((sum, sale) -> new Sale(sum.city(), sum.epochDay(), sum.cents() + sale.cents()))
                .sinkTo((Sink<Sale>) context -> new RevenueTable())
                .setParallelism(1);
    }

    private static void revenue(StreamExecutionEnvironment flink) throws IOException {
        Map<String, String> cities = table("shops.csv");
        var time = WatermarkStrategy.<Order>forBoundedOutOfOrderness(Duration.ofHours(2))
                .withTimestampAssigner((order, previous) -> localMs(order.placed(), OSLO));
        read(flink, "orders.csv", Order.class, time)
                .map(order -> new Sale(
                        cities.get(order.shop()), localMs(order.placed(), OSLO) / DAY.toMillis(), order.cents()))
                .keyBy(Sale::city)
                .window(TumblingEventTimeWindows.of(DAY))
                .reduce((sum, sale) -> new Sale(sum.city(), sum.epochDay(), sum.cents() + sale.cents()))
                .sinkTo((Sink<Sale>) context -> new RevenueTable())
                .setParallelism(1);
    }

    private static void delays(StreamExecutionEnvironment flink) throws IOException {
        Map<String, String> airlines = table("airlines.csv");
        // The flights are sorted, but local time goes back by an hour in the fall.
        var time = WatermarkStrategy.<Flight>forBoundedOutOfOrderness(Duration.ofHours(1))
                .withTimestampAssigner((flight, previous) -> localMs(flight.scheduled(), NEW_YORK));
        read(flink, "flights.csv", Flight.class, time)
                .keyBy(flight -> flight)
                .process(new FirstOfDay())
                .filter(flight -> flight.delay() != null && flight.delay() > 0)
                .map(flight -> new Delay(flight.origin(), airlines.get(flight.carrier()), flight.delay()))
                .keyBy(delay -> Tuple2.of(delay.airport(), delay.airline()), Types.TUPLE(Types.STRING, Types.STRING))
                .window(TumblingEventTimeWindows.of(DAY))
                .reduce((sum, delay) -> new Delay(sum.airport(), sum.airline(), sum.minutes() + delay.minutes()))
                .keyBy(Delay::airport)
                .window(TumblingEventTimeWindows.of(DAY))
                .apply(new TopThree())
                .sinkTo(FlinkJob.lines("ranking"));
    }

    private static Map<String, String> table(String name) throws IOException {
        Map<String, String> rows = new HashMap<>();
        Files.readAllLines(java.nio.file.Path.of(name)).stream()
                .skip(1)
                .map(line -> line.split(","))
                .forEach(fields -> rows.put(fields[0], fields[1]));
        return rows;
    }

    private static <T> DataStream<T> read(
            StreamExecutionEnvironment flink, String name, Class<T> type, WatermarkStrategy<T> time) {
        var format = CsvReaderFormat.forSchema(CsvSchema.emptySchema().withHeader(), TypeInformation.of(type));
        return flink.fromSource(
                FileSource.forRecordStreamFormat(format, FlinkJob.file(name)).build(), time, name);
    }

    private static long localMs(Instant time, ZoneId zone) {
        return time.toEpochMilli() + 1000L * zone.getRules().getOffset(time).getTotalSeconds();
    }

    /** Drops the repetitions of a flight for a day. */
    private static final class FirstOfDay extends KeyedProcessFunction<Flight, Flight, Flight> {
        private transient ValueState<Boolean> isSeen;

        @Override
        public void open(OpenContext context) {
            isSeen = getRuntimeContext().getState(new ValueStateDescriptor<>("seen", Boolean.class));
        }

        @Override
        public void processElement(Flight flight, Context context, Collector<Flight> out) throws IOException {
            if (isSeen.value() == null) {
                isSeen.update(true);
                context.timerService().registerEventTimeTimer(context.timestamp() + DAY.toMillis());
                out.collect(flight);
            }
        }

        @Override
        public void onTimer(long timeMs, OnTimerContext context, Collector<Flight> out) {
            isSeen.clear();
        }
    }

    /** Writes the lines of the demo. Of equal sums, the smaller name comes first. */
    private static final class TopThree implements WindowFunction<Delay, String, String, TimeWindow> {
        @Override
        public void apply(String airport, TimeWindow window, Iterable<Delay> sums, Collector<String> out) {
            LocalDate day = LocalDate.ofEpochDay(window.getStart() / DAY.toMillis());
            List<Delay> top = StreamSupport.stream(sums.spliterator(), false)
                    .sorted(Comparator.comparingInt(Delay::minutes).reversed().thenComparing(Delay::airline))
                    .limit(3)
                    .toList();
            int rank = 1;
            for (Delay sum : top) {
                out.collect("{\"day\":\"" + day + "\",\"rank\":" + rank++ + ",\"fleet\":{\"airport\":\"" + airport
                        + "\",\"airline\":\"" + sum.airline() + "\"},\"minutes\":" + sum.minutes() + "}");
            }
        }
    }

    /** Commits the latest sum of each city and day at each checkpoint. A row that is repeated after a failure replaces itself. */
    private static final class RevenueTable implements SinkWriter<Sale> {
        private final Map<Tuple2<String, Long>, Sale> sums = new LinkedHashMap<>();

        @Override
        public void write(Sale sum, Context context) {
            sums.put(Tuple2.of(sum.city(), sum.epochDay()), sum);
        }

        @Override
        public void flush(boolean isEnd) throws IOException {
            try (Connection database = DriverManager.getConnection("jdbc:sqlite:revenue.db")) {
                database.setAutoCommit(false);
                database.createStatement()
                        .execute("CREATE TABLE IF NOT EXISTS revenue (day, city, cents, PRIMARY KEY (day, city))");
                PreparedStatement insert = database.prepareStatement("REPLACE INTO revenue VALUES (?, ?, ?)");
                for (Sale sum : sums.values()) {
                    insert.setString(1, LocalDate.ofEpochDay(sum.epochDay()).toString());
                    insert.setString(2, sum.city());
                    insert.setLong(3, sum.cents());
                    insert.addBatch();
                }
                insert.executeBatch();
                database.commit();
                sums.clear();
            } catch (SQLException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void close() {}
    }
}
