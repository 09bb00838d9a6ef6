import io.splashdam.perf.compare.pipeline.StreamsJob;
import io.splashdam.streams.serde.JsonSerde;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;

/** Calculates the results of the first pipeline with Kafka Streams. Each order has a positive price, so the table is complete when it has all cents. */
public final class StreamsSums extends StreamsJob {
    private static final ZoneId ZONE = ZoneId.of("Europe/Oslo");
    private static final int CENTS_COLUMN = 3;

    /** The cents that have been loaded, and are not yet in the table. */
    private long missingCents;

    private StreamsSums(String[] args) {
        super(args);
    }

    public static void main(String[] args) {
        new StreamsSums(args).run();
    }

    private static void daily(StreamsBuilder builder) {
        var cityDays = JsonSerde.of(Sums.CityDay.class);
        var shops = lookupTable(builder, "shops", JsonSerde.of(Sums.Shop.class));
        builder.stream("orders", Consumed.with(Serdes.String(), JsonSerde.of(Sums.Order.class)))
                .join(shops, StreamsSums::sale)
                .groupBy((shop, sale) -> sale.key(), Grouped.with(cityDays, JsonSerde.of(Sums.Sale.class)))
                .aggregate(() -> 0L, (key, sale, sum) -> sum + sale.cents(), Materialized.with(cityDays, Serdes.Long()))
                .toStream()
                .mapValues((key, cents) -> new Sums.Row(key.day(), key.city(), cents))
                .to("revenue", Produced.with(cityDays, JsonSerde.of(Sums.Row.class)));
    }

    private static Sums.Sale sale(Sums.Order order, Sums.Shop shop) {
        return new Sums.Sale(new Sums.CityDay(shop.city(), LocalDate.ofInstant(order.placed(), ZONE)), order.cents());
    }

    @Override
    protected List<NewTopic> topics() {
        return List.of(topic("shops", partitions), topic("orders", partitions), topic("revenue", 1));
    }

    @Override
    protected void loadTable() throws Exception {
        load("shops", "id", line -> {});
    }

    @Override
    protected void startApplications() {
        start("daily", StreamsSums::daily);
    }

    @Override
    protected void loadEvents() throws Exception {
        load("orders", "shop", line -> missingCents += centsIn(line));
    }

    private static long centsIn(String line) {
        int start = 0;
        for (int column = 0; column < CENTS_COLUMN; column++) {
            start = line.indexOf(',', start) + 1;
        }
        return Long.parseLong(line, start, line.indexOf(',', start), 10);
    }

    @Override
    protected void writeResults() throws SQLException {
        Map<Sums.CityDay, Long> written = new HashMap<>();
        try (var consumer = results("revenue", JsonSerde.of(Sums.Row.class).deserializer());
                Connection database = DriverManager.getConnection("jdbc:sqlite:revenue.db")) {
            database.setAutoCommit(false);
            database.createStatement().execute("CREATE TABLE revenue (day, city, cents, PRIMARY KEY (day, city))");
            PreparedStatement upsert = database.prepareStatement("REPLACE INTO revenue VALUES (?, ?, ?)");
            while (missingCents > 0) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    Sums.Row row = record.value();
                    Long before = written.put(new Sums.CityDay(row.city(), row.day()), row.cents());
                    missingCents -= row.cents() - (before == null ? 0 : before);
                    upsert.setString(1, row.day().toString());
                    upsert.setString(2, row.city());
                    upsert.setLong(3, row.cents());
                    upsert.addBatch();
                }
                upsert.executeBatch();
                database.commit();
            }
        }
    }
}
