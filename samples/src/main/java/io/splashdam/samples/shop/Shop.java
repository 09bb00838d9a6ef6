package io.splashdam.samples.shop;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Runs a shop on a steady input: {@code bin/splashdam demo --console}.
 *
 * <pre>
 *   storefront ─► orders, customers ─► checkout ─┬─► charged ─► shipping (a consumer group)
 *                                                ├─► city-minutes ─► a database table
 *                                                └─► orders-dead
 * </pre>
 */
public final class Shop {
    /** The settings of the broker, which limit the size of the data directory. */
    public static final Map<String, String> SETTINGS = Map.of(
            "console.listener",
            "auto",
            "num.partitions",
            "4",
            "log.segment.bytes",
            "2mb",
            "log.retention.bytes",
            "8mb");

    private static final String DEAD_LETTERS = "orders-dead";
    private static final String DATABASE = "jdbc:sqlite:file:/shop?vfs=memdb";
    private static final long STEP_MS = 200;
    private static final int ORDERS_PER_STEP = 50;

    private Shop() {}

    /**
     * Runs the shop until {@code stop} is counted down.
     *
     * @param onStart is called when the application has started
     */
    public static void run(Splashdam splashdam, String bootstrap, Runnable onStart, CountDownLatch stop)
            throws InterruptedException {
        splashdam.client().createTopicIfAbsent(Checkout.ORDERS, 4, Map.of());
        splashdam.client().createTopicIfAbsent(Checkout.CUSTOMERS, 4, Map.of("cleanup.policy", "compact"));
        splashdam.client().createTopicIfAbsent(DEAD_LETTERS, 1, Map.of());
        // The database is in memory, and exists as long as a connection is open.
        try (Connection database = DriverManager.getConnection(DATABASE);
                Statement sql = database.createStatement();
                Storefront storefront = new Storefront(bootstrap);
                Pipeline checkout = checkout(splashdam);
                KafkaConsumer<String, String> shipping = shipping(bootstrap)) {
            sql.execute("CREATE TABLE cities (city TEXT PRIMARY KEY, since TEXT, orders INT)");
            checkout.serve();
            shipping.subscribe(List.of(Checkout.CHARGED));
            onStart.run();
            while (!stop.await(STEP_MS, TimeUnit.MILLISECONDS)) {
                storefront.sell(ORDERS_PER_STEP);
                shipping.poll(Duration.ZERO);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("Expected a database in memory, but found " + e, e);
        }
    }

    private static Pipeline checkout(Splashdam splashdam) {
        var cities = JdbcSink.into(Database.at(DATABASE), "cities");
        return Pipeline.builder("checkout")
                .application("checkout", Checkout.topology(new CardService()))
                .sink("city-minutes", Checkout.CITY_MINUTES, cities, Checkout.CityCount.class)
                .set("app.checkout.application.id", "checkout")
                .set("commit.interval.ms", 500)
                .set("processing.exception.handler", "continue")
                .set("errors.dead.letter.queue.topic.name", DEAD_LETTERS)
                .build(Embedded.on(splashdam));
    }

    private static KafkaConsumer<String, String> shipping(String bootstrap) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap,
                "group.id", "shipping",
                "client.id", "warehouse",
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest",
                "auto.commit.interval.ms", 1000);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
