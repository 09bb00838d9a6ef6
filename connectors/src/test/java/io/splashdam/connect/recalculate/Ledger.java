package io.splashdam.connect.recalculate;

import io.splashdam.connect.recalculate.ShopFiles.Line;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Remembers the orders that count and the versions of the shops, and calculates the results of a {@link Shop} with SQL. */
final class Ledger implements AutoCloseable {

    /** An order has the latest version of its shop that is not newer than its night. A closed shop has no city. */
    private static final String SALES = """
            CREATE VIEW sales AS SELECT * FROM (
                SELECT id, placed, cents, (SELECT city FROM shops WHERE shops.id = shop AND shops.night <= orders.night
                                           ORDER BY shops.night DESC LIMIT 1) AS city
                FROM orders)
            WHERE city IS NOT NULL""";

    private final Connection database = DriverManager.getConnection("jdbc:sqlite::memory:");

    Ledger() throws SQLException {
        update("CREATE TABLE orders (id PRIMARY KEY, shop, placed, cents, night, is_produced)");
        update("CREATE TABLE shops (id, city, night, PRIMARY KEY (id, night))");
        update(SALES);
    }

    /** Adds an order, unless it is known. */
    void deliver(Line order, int night, boolean isProduced) throws SQLException {
        update(
                "INSERT OR IGNORE INTO orders VALUES (?, ?, ?, ?, ?, ?)",
                order.id(),
                order.shop(),
                order.placed().toEpochMilli(),
                Long.parseLong(order.cents()),
                night,
                isProduced);
    }

    /** A corrected order keeps its night, and so the version of its shop. */
    void correct(Line order) throws SQLException {
        update("UPDATE orders SET cents = ? WHERE id = ?", Long.parseLong(order.cents()), order.id());
    }

    /** Forgets the other orders of files, and keeps those of producers. */
    void keepOnlyOrdersOfFiles(List<String> ids) throws SQLException {
        update("DELETE FROM orders WHERE NOT is_produced AND id NOT IN ('" + String.join("', '", ids) + "')");
    }

    /** @param city null if the shop is closed */
    void changeShop(String id, String city, int night) throws SQLException {
        update("INSERT OR REPLACE INTO shops VALUES (?, ?, ?)", id, city, night);
    }

    /** Lets the present row of a shop apply to all orders. */
    void replaceShop(String id, String city) throws SQLException {
        update("DELETE FROM shops WHERE id = ?", id);
        changeShop(id, city, 0);
    }

    void forgetShops() throws SQLException {
        update("DELETE FROM shops");
    }

    /** Returns the id and the amount of each order. */
    List<String> orders() throws SQLException {
        return select("SELECT id || ',' || cents FROM orders");
    }

    /** Returns the id and the amount of each order that has a shop. */
    List<String> sales() throws SQLException {
        return select("SELECT id || ',' || cents FROM sales");
    }

    ShopFiles.Results results(Shop shop) throws SQLException {
        long windowMs = Duration.ofHours(shop.windowHours()).toMillis();
        List<String> revenue = select(
                "SELECT (placed / %d * %<d) || ',' || city || ',' || (%d * SUM(cents)) FROM sales GROUP BY placed / %1$d, city"
                        .formatted(windowMs, shop.factor()));
        List<String> large = shop.largeCents() == 0
                ? List.of()
                : select("SELECT id || ',' || city || ',' || (%d * cents) FROM sales WHERE %<d * cents >= %d"
                        .formatted(shop.factor(), shop.largeCents()));
        return new ShopFiles.Results(revenue, large, large);
    }

    private List<String> select(String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet found = statement.executeQuery(query)) {
            while (found.next()) {
                rows.add(found.getString(1));
            }
        }
        Collections.sort(rows);
        return rows;
    }

    private void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.execute();
        }
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
