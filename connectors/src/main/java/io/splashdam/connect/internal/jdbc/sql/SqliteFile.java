package io.splashdam.connect.internal.jdbc.sql;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Prepares connections to SQLite, so that connectors and other programs can share a file
 * (docs/internals/design/databases.md).
 */
public final class SqliteFile {
    public static final String PREFIX = "jdbc:sqlite:";

    private static boolean isLoaded;

    private SqliteFile() {}

    /** Returns the default properties of the driver. A source changes nothing, because the file is not its own. */
    static Map<String, String> defaults(boolean isWriting, int timeoutMs) {
        String timeout = Integer.toString(timeoutMs);
        return isWriting ? Map.of("busy_timeout", timeout, "journal_mode", "WAL") : Map.of("busy_timeout", timeout);
    }

    /** Synchronized, because SQLite refuses one of two connections that switch a file to WAL at the same time. */
    static synchronized Connection connect(Driver driver, String url, Properties properties, boolean isWriting)
            throws IOException, SQLException {
        if (!isLoaded) {
            SqliteLibrary.load(driver);
            isLoaded = true;
        }
        if (isWriting) {
            createDirectory(url);
        }
        return driver.connect(url, properties);
    }

    /** Returns the file of a URL, unless the URL names a database in memory or has the form of a URI. */
    static Optional<File> file(String url) {
        String name = url.substring(PREFIX.length()).split("\\?", -1)[0];
        return name.startsWith(":") || name.startsWith("file:") ? Optional.empty() : Optional.of(new File(name));
    }

    private static void createDirectory(String url) throws IOException {
        File directory = file(url).map(File::getParentFile).orElse(null);
        if (directory != null && !directory.isDirectory()) {
            Files.createDirectories(directory.toPath());
        }
    }
}
