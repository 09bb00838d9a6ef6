package io.splashdam.perf.compare.features;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.compare.Bench;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Runs statements in DuckDB, whose driver is downloaded at its first use. */
final class DuckDb {
    private static final String ADDRESS = "jdbc:duckdb:";

    /** A process can load the native library only once. */
    private static @Nullable Driver loaded;

    private final Driver driver;

    DuckDb(Bench bench) throws MalformedURLException {
        if (loaded == null) {
            List<URL> jars = new ArrayList<>();
            for (Path jar : bench.jars().apply(Peer.DUCKDB)) {
                jars.add(jar.toUri().toURL());
            }
            var classes = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            loaded = ServiceLoader.load(Driver.class, classes).stream()
                    .filter(provider -> provider.type().getName().startsWith("org.duckdb."))
                    .findFirst()
                    .orElseThrow()
                    .get();
        }
        this.driver = loaded;
    }

    /** Returns the SQL for the sales in a file of JSON lines. */
    static String salesIn(Path file, String typeOfPlace) {
        return "read_json(" + quoted(file)
                + ", format = 'newline_delimited', columns = {id: 'BIGINT', customer: 'VARCHAR',"
                + " placed: 'TIMESTAMP', quantity: 'INTEGER', cents: 'BIGINT', weight: 'DOUBLE', paid: 'BOOLEAN', place: '"
                + typeOfPlace + "'})";
    }

    static String quoted(Object path) {
        return "'" + path.toString().replace("'", "''") + "'";
    }

    /** Executes a statement, and returns the first value of its result, if it has one. */
    String execute(String sql) throws SQLException {
        var settings = new Properties();
        settings.setProperty("threads", "1");
        settings.setProperty("autoinstall_known_extensions", "false");
        try (Connection connection = driver.connect(ADDRESS, settings);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? rows.getString(1) : "";
            }
        }
    }
}
