package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what the catalog of a database says about a table. Owned by the thread of its session. */
final class TableCatalog {
    /** Stands for the marker of a table that no sink has created. */
    static final String NO_MARKER = "";

    private static final Pattern MARKER = Pattern.compile("(?i)\\bsplashdam_[0-9a-f]{16}\\b");
    private static final String OF_TABLE = " WHERE table_schema = ? AND table_name = ?";

    private final SinkSession session;
    private final DatabaseTable table;

    /** The names in the catalog. PostgreSQL's catalog is searched with the name in SQL instead. */
    private final String catalog;

    private final String schema;
    private final String name;

    TableCatalog(SinkSession session, DatabaseTable table) throws SQLException {
        this.session = session;
        this.table = table;
        try (Statement statement = session.connection().createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + table.sql() + " WHERE 1 = 0")) {
            ResultSetMetaData described = none.getMetaData();
            catalog = described.getCatalogName(1);
            schema = table.dialect() == Dialect.MYSQL ? catalog : described.getSchemaName(1);
            name = described.getTableName(1);
        }
    }

    /** Returns the name for the constraint that tells a new table from all others, including later ones with its name. */
    static String newMarker() {
        return "splashdam_" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
    }

    /** Returns the marker with which a sink has created the table, or {@link #NO_MARKER}. */
    String marker() throws SQLException {
        List<String> texts = switch (table.dialect()) {
            case POSTGRESQL ->
                session.texts("SELECT conname FROM pg_constraint WHERE conrelid = CAST(? AS regclass)", table.sql());
            case SQLITE ->
                session.texts("SELECT sql FROM sqlite_master WHERE type = 'table' AND name = ? COLLATE NOCASE", name);
            case H2, MYSQL -> ofTable("SELECT constraint_name FROM information_schema.table_constraints" + OF_TABLE);
            case OTHER -> List.of();
        };
        Matcher found = MARKER.matcher(String.join(" ", texts));
        return found.find() ? found.group().toLowerCase(Locale.ROOT) : NO_MARKER;
    }

    /** Returns the statement that has created a table of SQLite, and then those of its indexes. */
    List<String> definitionInSqlite() throws SQLException {
        return session.texts(
                "SELECT sql FROM sqlite_master WHERE type IN ('table', 'index') AND tbl_name = ? COLLATE NOCASE"
                        + " AND sql IS NOT NULL ORDER BY type DESC",
                name);
    }

    boolean hasRows() throws SQLException {
        return session.hasRow("SELECT 1 FROM " + table.sql());
    }

    /** Returns the other tables whose foreign keys reference this table. */
    List<String> referencingTables() throws SQLException {
        if (table.dialect() == Dialect.POSTGRESQL) {
            return session.texts(
                    "SELECT DISTINCT CAST(CAST(conrelid AS regclass) AS text) FROM pg_constraint"
                            + " WHERE confrelid = CAST(? AS regclass) AND conrelid <> confrelid ORDER BY 1",
                    table.sql());
        }
        if (table.dialect() == Dialect.SQLITE) {
            return session.texts(
                    "SELECT DISTINCT t.name FROM sqlite_master t, pragma_foreign_key_list(t.name) k WHERE t.type = 'table'"
                            + " AND k.\"table\" = ? COLLATE NOCASE AND t.name <> ? COLLATE NOCASE ORDER BY 1",
                    name,
                    name);
        }
        Set<String> tables = new TreeSet<>();
        try (ResultSet keys = session.connection().getMetaData().getExportedKeys(catalog, schema, name)) {
            while (keys.next()) {
                tables.add(keys.getString("FKTABLE_NAME"));
            }
        }
        tables.remove(name);
        return List.copyOf(tables);
    }

    /** Returns what would be lost or broken if the table were dropped, such as {@code view totals}. */
    List<String> dependents() throws SQLException {
        List<String> all = switch (table.dialect()) {
            case POSTGRESQL -> dependentsInPostgres();
            case SQLITE -> dependentsInSqlite();
            case H2, MYSQL, OTHER -> dependentsInInformationSchema();
        };
        return all.stream()
                .filter(each -> !MARKER.matcher(each).find())
                .sorted()
                .toList();
    }

    private List<String> dependentsInPostgres() throws SQLException {
        return session.texts(
                "SELECT DISTINCT regexp_replace(pg_describe_object(classid, objid, 0), '^.*_RETURN \\S+ ', '')"
                        + " FROM pg_depend WHERE refclassid = CAST('pg_class' AS regclass)"
                        + " AND refobjid = CAST(? AS regclass) AND deptype IN ('n', 'a')"
                        + " AND NOT (classid = CAST('pg_constraint' AS regclass)"
                        + " AND objid IN (SELECT oid FROM pg_constraint WHERE contype IN ('p', 'n')))",
                table.sql());
    }

    private List<String> dependentsInSqlite() throws SQLException {
        List<String> all = new ArrayList<>(session.texts(
                "SELECT type || ' ' || name FROM sqlite_master"
                        + " WHERE type IN ('index', 'trigger') AND tbl_name = ? COLLATE NOCASE AND sql IS NOT NULL",
                name));
        all.addAll(views("SELECT name, sql FROM sqlite_master WHERE type = 'view'"));
        return all;
    }

    private List<String> dependentsInInformationSchema() throws SQLException {
        String views = "SELECT table_name, view_definition FROM information_schema.views WHERE ";
        // A view in another database of MySQL can read another table with the same name.
        List<String> all = new ArrayList<>(
                table.dialect() == Dialect.MYSQL
                        ? views(views + "table_schema = ? OR INSTR(view_definition, ?)", schema, "`" + schema + "`.")
                        : views(views + "LOWER(table_schema) NOT IN ('sys', 'information_schema', 'pg_catalog')"));
        all.addAll(ofTable("SELECT CONCAT('constraint ', constraint_name) FROM information_schema.table_constraints"
                + OF_TABLE + " AND constraint_type <> 'PRIMARY KEY'"));
        all.addAll(ofTable("SELECT DISTINCT CONCAT('trigger ', trigger_name) FROM information_schema.triggers"
                + " WHERE event_object_schema = ? AND event_object_table = ?"));
        if (table.dialect() == Dialect.H2) {
            all.addAll(ofTable("SELECT CONCAT('index ', index_name) FROM information_schema.indexes" + OF_TABLE
                    + " AND NOT is_generated"));
            all.addAll(ofTable("SELECT CONCAT('a grant to ', grantee) FROM information_schema.rights" + OF_TABLE));
        } else {
            // The grants of MySQL belong to the name of the table.
            all.addAll(ofTable("SELECT DISTINCT CONCAT('index ', index_name) FROM information_schema.statistics"
                    + OF_TABLE + " AND index_name <> 'PRIMARY'"));
        }
        return all;
    }

    /** Searches the definitions of views for the name of the table, because these databases do not list what a view reads. */
    private List<String> views(String query, Object... parameters) throws SQLException {
        Pattern word = Pattern.compile("(?i)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)");
        return session.rows(query, parameters).stream()
                .filter(view -> word.matcher(view.get(1)).find())
                .map(view -> "view " + view.get(0))
                .toList();
    }

    /** Returns the statements that give a new table with this name the same grants. */
    List<String> grants() throws SQLException {
        if (table.dialect() != Dialect.POSTGRESQL) {
            return List.of();
        }
        return session.texts(
                "SELECT 'GRANT ' || a.privilege_type || ' ON ' || CAST(CAST(c.oid AS regclass) AS text) || ' TO '"
                        + " || CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE CAST(CAST(a.grantee AS regrole) AS text) END"
                        + " || CASE WHEN a.is_grantable THEN ' WITH GRANT OPTION' ELSE '' END"
                        + " FROM pg_class c, aclexplode(c.relacl) a WHERE c.oid = CAST(? AS regclass)",
                table.sql());
    }

    private List<String> ofTable(String query) throws SQLException {
        return session.texts(query, schema, name);
    }
}
