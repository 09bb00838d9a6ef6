package io.splashdam.connect.internal.jdbc.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;

/** The databases that differ from the SQL standard in features that the connectors use. */
public enum Dialect {
    POSTGRESQL,
    MYSQL,
    H2,
    SQLITE,
    OTHER;

    public static Dialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
        if (product.contains("postgresql")) {
            return POSTGRESQL;
        }
        if (product.contains("mysql") || product.contains("mariadb")) {
            return MYSQL;
        }
        return product.equals("h2") ? H2 : product.equals("sqlite") ? SQLITE : OTHER;
    }
}
