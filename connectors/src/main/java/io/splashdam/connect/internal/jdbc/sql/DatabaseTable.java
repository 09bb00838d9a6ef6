package io.splashdam.connect.internal.jdbc.sql;

import io.splashdam.pipeline.internal.row.JsonRow;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A table of the database, with its columns.
 *
 * @param name as configured
 * @param sql the table's name in SQL statements: quoted identifiers, or a query in parentheses with its alias
 */
public record DatabaseTable(String name, String sql, Dialect dialect, List<DatabaseColumn> columns) {
    /**
     * Finds a table by a name such as {@code orders}, {@code public.Orders}, {@code order items} or {@code "a"."b.c"}.
     * The exact name takes precedence, then the name in the database's default case, then a table whose name differs
     * only in case if there is exactly one.
     *
     * @throws IOException with one line if there is none
     */
    public static DatabaseTable find(DatabaseClient database, Connection connection, String name)
            throws IOException, SQLException {
        return Objects.requireNonNull(find(database, connection, name, false));
    }

    /** Finds a table. If it is optional, returns null if the database reports that it does not exist. */
    public static @Nullable DatabaseTable find(
            DatabaseClient database, Connection connection, String name, boolean isOptional)
            throws IOException, SQLException {
        String quote = connection.getMetaData().getIdentifierQuoteString().strip();
        boolean isPlain = !name.startsWith("(") && !quote.isEmpty() && !name.contains(quote);
        List<SQLException> failures = new ArrayList<>();
        @Nullable
        DatabaseTable found =
                isPlain ? first(connection, name, quote, quotedNames(connection, name, quote), failures) : null;
        // Without quotes, a word such as user could be a function.
        if (found == null && !(isPlain && name.matches("\\w+"))) {
            found = first(connection, name, quote, List.of(name), failures);
        }
        if (found == null && isPlain) {
            found = first(connection, name, quote, inAnotherCase(connection, name, quote), failures);
        }
        if (found == null && !(isOptional && SqlFailure.isMissingTable(failures))) {
            SQLException first = failures.get(0);
            throw new IOException(database + ": cannot read the table " + name + ": " + SqlFailure.line(first), first);
        }
        return found;
    }

    private static @Nullable DatabaseTable first(
            Connection connection, String name, String quote, List<String> candidates, List<SQLException> failures)
            throws SQLException {
        for (String sql : candidates) {
            try {
                return new DatabaseTable(name, sql, Dialect.of(connection), columns(connection, sql, quote));
            } catch (SQLException e) {
                if (SqlFailure.isRetriable(e)) {
                    throw e;
                }
                connection.rollback();
                failures.add(e);
            }
        }
        return null;
    }

    private static List<String> quotedNames(Connection connection, String name, String quote) throws SQLException {
        boolean isUpper = connection.getMetaData().storesUpperCaseIdentifiers();
        String folded = isUpper ? name.toUpperCase(Locale.ROOT) : name.toLowerCase(Locale.ROOT);
        List<String> names = new ArrayList<>();
        for (String candidate : List.of(name, folded)) {
            names.add(List.of(candidate.split("\\.", -1)).stream()
                    .map(part -> DatabaseColumn.quoted(part, quote))
                    .collect(Collectors.joining(".")));
        }
        // The name itself may contain a dot.
        names.add(DatabaseColumn.quoted(name, quote));
        return names;
    }

    private static List<String> inAnotherCase(Connection connection, String name, String quote) throws SQLException {
        int dot = name.indexOf('.');
        String schema = dot < 0 ? connection.getSchema() : name.substring(0, dot);
        List<String> found = new ArrayList<>();
        try (ResultSet tables = connection.getMetaData().getTables(connection.getCatalog(), null, null, null)) {
            while (tables.next()) {
                String tableSchema = tables.getString("TABLE_SCHEM");
                String table = tables.getString("TABLE_NAME");
                boolean isInSchema = tableSchema == null || tableSchema.equalsIgnoreCase(schema);
                if (isInSchema && table.equalsIgnoreCase(name.substring(dot + 1))) {
                    String prefix = tableSchema == null ? "" : DatabaseColumn.quoted(tableSchema, quote) + ".";
                    found.add(prefix + DatabaseColumn.quoted(table, quote));
                }
            }
        }
        return found.size() == 1 ? found : List.of();
    }

    private static List<DatabaseColumn> columns(Connection connection, String sql, String quote) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + sql + " WHERE 1 = 0")) {
            ResultSetMetaData described = none.getMetaData();
            List<DatabaseColumn> columns = new ArrayList<>();
            for (int i = 1; i <= described.getColumnCount(); i++) {
                columns.add(DatabaseColumn.of(described, i, quote, Dialect.of(connection)));
            }
            return List.copyOf(columns);
        }
    }

    /**
     * Returns the columns into which an insert writes NULL if it does not list them: they have no default, and are
     * neither identity nor generated columns. Returns no columns if that is unknown.
     */
    public Set<String> columnsWithoutDefault(Connection connection) throws SQLException {
        if (dialect != Dialect.POSTGRESQL) {
            return Set.of();
        }
        String select = "SELECT a.attname FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid"
                + " JOIN pg_type t ON t.oid = a.atttypid WHERE c.oid = CAST(? AS regclass)"
                // A view has the defaults of its table, and a domain can have a default.
                + " AND c.relkind IN ('r', 'p')"
                + " AND t.typtype <> 'd'"
                + " AND a.attnum > 0 AND NOT a.atthasdef AND a.attidentity = ''";
        return Set.copyOf(names(connection, select));
    }

    /** Returns the columns of PostgreSQL that are {@code GENERATED ALWAYS AS IDENTITY}, and can therefore not be updated. */
    public Set<String> strictIdentities(Connection connection) throws SQLException {
        String select = "SELECT attname FROM pg_attribute WHERE attrelid = CAST(? AS regclass) AND attidentity = 'a'";
        return dialect == Dialect.POSTGRESQL ? Set.copyOf(names(connection, select)) : Set.of();
    }

    /** Returns the columns that the database computes from other columns. */
    public Set<String> generatedColumns(Connection connection) throws SQLException {
        // The column attgenerated does not exist before PostgreSQL 12.
        String select =
                "SELECT attname FROM pg_attribute a WHERE attrelid = CAST(? AS regclass) AND to_jsonb(a) ->> 'attgenerated' <> ''";
        return switch (dialect) {
            case POSTGRESQL -> Set.copyOf(names(connection, select));
            case SQLITE -> Set.copyOf(names(connection, "SELECT name FROM pragma_table_xinfo(?) WHERE hidden > 1"));
            case H2 ->
                Set.copyOf(
                        names(
                                connection,
                                "SELECT column_name FROM information_schema.columns"
                                        + " WHERE table_schema = CURRENT_SCHEMA AND table_name = ? AND is_generated = 'ALWAYS'"));
            default -> columnsOfMysql(connection, "Extra LIKE '% GENERATED%'");
        };
    }

    /** Returns the columns that MySQL sets to the time of each update. */
    public Set<String> timesOfChange(Connection connection) throws SQLException {
        return columnsOfMysql(connection, "Extra LIKE '%on update%'");
    }

    /** Returns the {@code DATETIME} columns of MySQL that a sink has created for instants. A query has none. */
    public Set<String> instantsInUtc(Connection connection) throws SQLException {
        return sql.matches("(`[^`]+`|\\w+)(\\.(`[^`]+`|\\w+))?")
                ? columnsOfMysql(
                        connection, "Type LIKE 'datetime%' AND Comment = '" + ColumnTypes.MYSQL_INSTANT_COMMENT + "'")
                : Set.of();
    }

    /** Returns the columns of MySQL that treat some different texts as equal. Most binary collations ignore spaces at the end. */
    public Set<String> inexactTextColumns(Connection connection) throws SQLException {
        return columnsOfMysql(
                connection, "Type REGEXP '^[a-z]*(char|text)' AND `Collation` NOT REGEXP '(nopad|0900)_bin$'");
    }

    /** Returns the columns of SQLite that have the collation {@code NOCASE} in a unique index. */
    public Set<String> columnsWithoutCase(Connection connection) throws SQLException {
        String select = "SELECT c.name FROM pragma_index_list(?) i, pragma_index_xinfo(i.name) c"
                + " WHERE i.\"unique\" AND c.key AND c.name IS NOT NULL AND UPPER(c.coll) = 'NOCASE'";
        return dialect == Dialect.SQLITE ? Set.copyOf(names(connection, select)) : Set.of();
    }

    /** Returns the columns of MySQL that an insert may omit without failing, and without using up a value of a counter. */
    public Set<String> omittableColumns(Connection connection) throws SQLException {
        return columnsOfMysql(
                connection,
                "(`Null` = 'YES' OR `Default` IS NOT NULL OR Extra LIKE '% GENERATED%') AND Extra NOT LIKE '%auto_increment%'");
    }

    private Set<String> columnsOfMysql(Connection connection, String condition) throws SQLException {
        Set<String> names = new HashSet<>();
        if (dialect == Dialect.MYSQL) {
            try (Statement statement = connection.createStatement();
                    ResultSet found = statement.executeQuery("SHOW FULL COLUMNS FROM " + sql + " WHERE " + condition)) {
                while (found.next()) {
                    names.add(found.getString("Field"));
                }
            }
        }
        return names;
    }

    /** Returns true if a unique index of MySQL has exactly these columns. */
    public boolean hasUniqueIndex(Connection connection, Set<String> names) throws SQLException {
        Map<String, Set<String>> indexes = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet parts = statement.executeQuery("SHOW INDEX FROM " + sql + " WHERE Non_unique = 0")) {
            while (parts.next()) {
                indexes.computeIfAbsent(parts.getString("Key_name"), any -> new HashSet<>())
                        .add(parts.getString("Column_name"));
            }
        }
        return indexes.containsValue(names);
    }

    /**
     * Returns true for an ordinary table of PostgreSQL without rules, policies, partitions or triggers. Foreign keys and
     * deferrable constraints have triggers too.
     */
    public boolean isPlain(Connection connection) throws SQLException {
        String select = "SELECT relname FROM pg_class WHERE oid = CAST(? AS regclass) AND relkind = 'r'"
                + " AND NOT (relhasrules OR relrowsecurity OR relhassubclass OR relhastriggers)";
        return !names(connection, select).isEmpty();
    }

    /** Returns the names of the columns of the primary key. Empty if there is none. */
    public List<String> primaryKey(Connection connection) throws SQLException {
        if (dialect == Dialect.POSTGRESQL) {
            // This driver does not report the schema of a result's columns.
            return names(
                    connection,
                    "SELECT a.attname FROM pg_constraint k JOIN pg_attribute a ON a.attrelid = k.conrelid"
                            + " AND a.attnum = ANY (k.conkey) WHERE k.conrelid = CAST(? AS regclass) AND k.contype = 'p'");
        }
        List<String> names = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + sql + " WHERE 1 = 0")) {
            ResultSetMetaData described = none.getMetaData();
            try (ResultSet keys = connection
                    .getMetaData()
                    .getPrimaryKeys(
                            described.getCatalogName(1), described.getSchemaName(1), described.getTableName(1))) {
                while (keys.next()) {
                    names.add(keys.getString("COLUMN_NAME"));
                }
            }
        }
        return names;
    }

    /** Returns true if the database can provide a value of the primary key, so that a record without it inserts a row. */
    public boolean canGenerateKey(Connection connection) throws SQLException, IOException {
        List<String> key = primaryKey(connection);
        if (dialect == Dialect.POSTGRESQL) {
            return !columnsWithoutDefault(connection).containsAll(key);
        }
        if (dialect == Dialect.SQLITE
                && key.size() == 1
                && column(key.get(0)).typeName().equals("integer")) {
            return true;
        }
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + sql + " WHERE 1 = 0")) {
            ResultSetMetaData table = none.getMetaData();
            try (ResultSet all = connection
                    .getMetaData()
                    .getColumns(table.getCatalogName(1), table.getSchemaName(1), table.getTableName(1), "%")) {
                while (all.next()) {
                    if (key.contains(all.getString("COLUMN_NAME"))
                            && (all.getString("COLUMN_DEF") != null
                                    || "YES".equals(all.getString("IS_AUTOINCREMENT")))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Runs a query of the catalog, whose parameter is this table. */
    private List<String> names(Connection connection, String select) throws SQLException {
        List<String> names = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(select)) {
            statement.setString(1, dialect == Dialect.POSTGRESQL ? sql : unquotedName(connection));
            try (ResultSet found = statement.executeQuery()) {
                while (found.next()) {
                    names.add(found.getString(1));
                }
            }
        }
        return names;
    }

    private String unquotedName(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + sql + " WHERE 1 = 0")) {
            return none.getMetaData().getTableName(1);
        }
    }

    public List<String> columnNames() {
        return columns.stream().map(DatabaseColumn::name).toList();
    }

    /**
     * Returns the column with exactly this name, or the only one whose name differs in case and underscores.
     *
     * @throws IOException with one line if there is none, or more than one
     */
    public DatabaseColumn column(String wanted) throws IOException {
        List<String> names = columnNames();
        int index = new JsonRow(names).index(wanted);
        if (index >= 0 && Collections.frequency(names, names.get(index)) == 1) {
            return columns.get(index);
        }
        boolean isAmbiguous = names.stream().anyMatch(wanted::equalsIgnoreCase);
        throw new IOException(name + (isAmbiguous ? " has more than one column " : " has no column ") + wanted
                + "; its columns are " + String.join(", ", names));
    }
}
