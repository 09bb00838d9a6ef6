package io.splashdam.connect.jdbc;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import java.util.Map;

/**
 * Holds the address and the properties of a database: {@code Database.at("jdbc:postgresql://db/shop", "shop",
 * password)}.
 *
 * @param properties the driver's properties, including {@code user} and {@code password}
 * @param timeoutMs how long to wait for a response before the connection counts as lost, if the driver supports it
 */
public record Database(String url, Map<String, String> properties, int timeoutMs) {
    private static final int DEFAULT_TIMEOUT_MS = 60_000;

    /** Validates the timeout and copies the properties. */
    public Database {
        properties = Map.copyOf(properties);
        if (timeoutMs < 1) {
            throw new IllegalArgumentException("connection.timeout.ms=" + timeoutMs + ": expected at least 1");
        }
    }

    /** Returns a database with the default timeout. */
    public static Database at(String url, String user, String password) {
        return new Database(url, Map.of("user", user, "password", password), DEFAULT_TIMEOUT_MS);
    }

    /** Returns a database that needs no login beyond its URL, such as {@code jdbc:sqlite:shop.db}. */
    public static Database at(String url) {
        return new Database(url, Map.of(), DEFAULT_TIMEOUT_MS);
    }

    /** Returns the URL without its parameters, which may contain secrets. */
    @Override
    public String toString() {
        return client().toString();
    }

    DatabaseClient client() {
        return new DatabaseClient(url, properties, timeoutMs);
    }
}
