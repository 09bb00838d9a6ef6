package io.splashdam.connect.internal.jdbc.source;

import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the database in which a position is valid. It is the same database if one of its names has been recorded.
 *
 * <pre>
 *   postgresql SYSTEM/DATABASE/SCHEMA   a standby has the system identifier of its primary
 *   path PATH, file INODE BIRTH         a file of SQLite may be replaced or moved
 *   address URL, server UUID            all other databases; only MySQL has the uuid
 * </pre>
 */
public record DatabaseIdentity(List<String> names) {
    /** The source partition whose offset has the names, one per line. */
    public static final String KEY = "#database";

    private static final String ADDRESS = "address ";
    private static final int MAX_NAMES = 32;

    private static final String OF_POSTGRES = "SELECT 'postgresql ' || system_identifier || '/' || d.oid || '/' ||"
            + " COALESCE((SELECT relnamespace::regnamespace::text FROM pg_class WHERE oid = to_regclass(NULLIF(?, ''))),"
            + " current_schema(), '') FROM pg_control_system(), pg_database d WHERE datname = current_database()";

    static DatabaseIdentity of(DatabaseClient database, Connection connection, DatabaseTable table)
            throws SQLException, IOException {
        List<String> names = new ArrayList<>();
        switch (table.dialect()) {
            case POSTGRESQL -> names.addAll(ofPostgres(connection, table));
            case SQLITE -> {
                String file = "SELECT file FROM pragma_database_list WHERE name = 'main' AND file <> ''";
                for (String path : texts(connection, file, 1)) {
                    names.addAll(ofFile(Path.of(path)));
                }
            }
            case MYSQL -> {
                names.add(ADDRESS + database);
                texts(connection, "SHOW VARIABLES LIKE 'server_uuid'", 2).forEach(id -> names.add("server " + id));
            }
            case H2, OTHER -> {}
        }
        return new DatabaseIdentity(names.isEmpty() ? List.of(ADDRESS + database) : names);
    }

    private static List<String> ofPostgres(Connection connection, DatabaseTable table) throws SQLException {
        try {
            return texts(connection, OF_POSTGRES, 1, table.sql().startsWith("(") ? "" : table.sql());
        } catch (SQLException e) {
            if (SqlFailure.isRetriable(e)) {
                throw e;
            }
            // An administrator can forbid the function.
            connection.rollback();
            return List.of();
        }
    }

    /** Leaves out the device, whose number changes in containers. */
    private static List<String> ofFile(Path file) throws IOException {
        boolean hasInodes = file.getFileSystem().supportedFileAttributeViews().contains("unix");
        Object inode = hasInodes ? Files.getAttribute(file, "unix:ino") : 0;
        return List.of("path " + file, "file " + inode + " " + Files.getAttribute(file, "creationTime"));
    }

    private static List<String> texts(Connection connection, String sql, int column, String... parameters)
            throws SQLException {
        List<String> texts = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                select.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    texts.add(rows.getString(column));
                }
            }
        }
        return texts;
    }

    /** Returns true if an offset has one of these names. An earlier version has recorded none, and its offset is empty. */
    boolean matches(String recorded) {
        return recorded.isEmpty() || recorded.lines().anyMatch(names::contains);
    }

    /** Returns the offset that follows a recorded one. It keeps the former addresses, because a failover may return to them. */
    String after(String recorded) {
        boolean hasAddress = names.getFirst().startsWith(ADDRESS);
        return Stream.concat(names.stream(), hasAddress ? recorded.lines() : Stream.empty())
                .distinct()
                .limit(MAX_NAMES)
                .collect(Collectors.joining("\n"));
    }
}
