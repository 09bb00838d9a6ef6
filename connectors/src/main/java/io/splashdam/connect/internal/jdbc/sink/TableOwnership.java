package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.Replacement.Kind;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.JsonRow;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a recalculation may replace the rows of a table, as the table was when this object was created. It
 * changes nothing. Owned by the thread of its session.
 */
public final class TableOwnership {
    private final JdbcSinkOptions sink;
    private final Replacement.Request request;
    private final SinkSession session;
    private final TableClaims claims;
    private final @Nullable DatabaseTable table;
    private final String marker;
    private final List<String> writers;
    private final boolean isCreatedBySink;
    private final List<String> createdColumns;

    TableOwnership(JdbcSinkOptions sink, Replacement.Request request, SinkSession session)
            throws IOException, SQLException {
        this.sink = sink;
        this.request = request;
        this.session = session;
        this.claims = new TableClaims(sink, request.id(), session);
        this.table = DatabaseTable.find(sink.database(), session.connection(), sink.table(), true);
        this.marker = table == null ? TableCatalog.NO_MARKER : new TableCatalog(session, table).marker();
        boolean hasClaims = DatabaseTable.find(sink.database(), session.connection(), sink.offsetTable(), true) != null;
        this.writers = hasClaims ? claims.writers(marker) : List.of();
        this.isCreatedBySink = hasClaims && claims.creators(marker).stream().anyMatch(this::isThisSink);
        this.createdColumns = isCreatedBySink ? claims.createdColumns(marker) : List.of();
    }

    /** Implements {@code JdbcSink.replacement}. */
    public static Replacement check(JdbcSinkOptions sink, Replacement.Request request) throws IOException {
        if (sink.database().isMissingFile()) {
            return ofMissingTable(sink);
        }
        try (SinkSession session = new SinkSession(sink.database())) {
            return new TableOwnership(sink, request, session).decide();
        } catch (SQLException e) {
            throw SqlFailure.of(sink.database(), "examining table " + sink.table(), e);
        }
    }

    private boolean isThisSink(String id) {
        return id.equals(request.id()) || request.formerIds().contains(id);
    }

    /** Returns null if the table does not exist. */
    @Nullable
    DatabaseTable table() {
        return table;
    }

    String marker() {
        return marker;
    }

    boolean isCreatedBySink() {
        return isCreatedBySink;
    }

    /** Returns true if the records determine the columns. The sink may then drop the table. */
    boolean isDefinedByRecords() {
        return sink.createsTable() && (table == null || isCreatedBySink);
    }

    /** Returns true if a sink has created a column of its own table. Other columns are never dropped or changed. */
    boolean hasCreated(DatabaseColumn column) {
        return createdColumns.contains(column.name().toLowerCase(Locale.ROOT));
    }

    /** Returns what would be lost or broken if the table were dropped, such as {@code view totals} or {@code column note}. */
    List<String> dependents(DatabaseTable existing) throws SQLException {
        List<String> all = new ArrayList<>(new TableCatalog(session, existing).dependents());
        existing.columns().stream()
                .filter(column -> !hasCreated(column))
                .forEach(column -> all.add("column " + column.name() + ", which the sink has not created"));
        return all;
    }

    /** Returns the comparison of the table with the new results. */
    TableChanges changes(DatabaseTable existing) {
        return new TableChanges(sink, session.connection(), existing, request.fieldTypes(), this::hasCreated);
    }

    /** Returns the renamed or removed sinks that have written the table. */
    List<String> formerWriters() {
        return writers.stream().filter(request.formerIds()::contains).toList();
    }

    /** @throws IOException if the table may not be replaced, because it has changed since the recalculation began */
    void expectOwn() throws IOException, SQLException {
        Replacement found = decide();
        if (found.kind() != Kind.OWN) {
            throw new IOException(sink.database() + ": the rows of " + sink.system() + " can no longer be replaced: "
                    + found.text() + ". Then use " + Remedy.RECALCULATE + " again");
        }
    }

    private Replacement decide() throws IOException, SQLException {
        if (table == null) {
            // If several sinks may create the table, none of them can replace it.
            return sink.createsTable() && !writers.stream().allMatch(this::isThisSink)
                    ? new Replacement(Kind.EMPTY, sink.system() + " is created")
                    : ofMissingTable(sink);
        }
        TableCatalog catalog = new TableCatalog(session, table);
        Optional<Obstacle> obstacle = obstacle(catalog);
        if (obstacle.isEmpty() && isDefinedByRecords()) {
            return ofCreatedTable(table);
        }
        Optional<String> mismatch = mismatch(table);
        if (mismatch.isPresent()) {
            return new Replacement(
                    Kind.IMPOSSIBLE,
                    sink.system() + " does not fit the new results: " + mismatch.get() + "; change the table"
                            + (sink.createsTable() ? ", or drop it so that the sink creates it" : ""));
        }
        return obstacle.isEmpty() ? replacedRows() : ofOtherOwner(table, catalog, obstacle.get());
    }

    private static Replacement ofMissingTable(JdbcSinkOptions sink) {
        return sink.createsTable()
                ? new Replacement(Kind.OWN, sink.system() + " is created")
                : new Replacement(
                        Kind.IMPOSSIBLE,
                        sink.system() + " does not exist; create it, or set auto.create=true"
                                + PipelineRemedies.inJava("JdbcSink.creatingTable"));
    }

    /** Says why the table is not the pipeline's own, and what changes that. */
    private record Obstacle(String reason, String remedy) {}

    private Optional<Obstacle> obstacle(TableCatalog catalog) throws SQLException {
        List<String> referencing = catalog.referencingTables();
        if (!referencing.isEmpty()) {
            return Optional.of(new Obstacle(
                    "a foreign key of " + String.join(" and ", referencing) + " references it",
                    "drop the foreign key"));
        }
        Optional<String> other = writers.stream().filter(id -> !isThisSink(id)).findFirst();
        if (other.isPresent()) {
            return Optional.of(new Obstacle(
                    "the sink " + other.get() + " also writes it",
                    "if that sink no longer exists, run " + claims.statementToForget(other.get())));
        }
        if (!isCreatedBySink && !sink.ownsTable()) {
            return Optional.of(new Obstacle(
                    "there is no record that this sink has created it",
                    "if all its rows are results of this sink, declare that with table.owned=true"
                            + PipelineRemedies.inJava("JdbcSink.owningTable")));
        }
        return Optional.empty();
    }

    private Replacement ofCreatedTable(DatabaseTable existing) throws SQLException {
        List<String> changes = changes(existing).expected();
        if (changes.isEmpty()) {
            return replacedRows();
        }
        List<String> dependents = dependents(existing);
        return dependents.isEmpty()
                ? new Replacement(
                        Kind.OWN, sink.system() + " is created again, because " + String.join(" and ", changes))
                : new Replacement(Kind.IMPOSSIBLE, cannotBeDropped(sink, changes, dependents));
    }

    static String cannotBeDropped(JdbcSinkOptions sink, List<String> changes, List<String> dependents) {
        return sink.system() + " has to be created again, because " + String.join(" and ", changes)
                + "; first drop what depends on it: " + String.join(", ", dependents);
    }

    private Replacement replacedRows() {
        return new Replacement(Kind.OWN, "the rows of " + sink.system() + " are replaced in one transaction");
    }

    /** Returns why a table that stays as it is cannot take the new rows, as far as that is known beforehand. */
    private Optional<String> mismatch(DatabaseTable existing) throws SQLException {
        JsonRow columns = new JsonRow(existing.columnNames());
        List<String> required = new ArrayList<>(sink.columns().isEmpty() ? sink.keyColumns() : sink.columns());
        boolean isSealed = request.fieldTypes().containsKey(JsonRow.CLASS_FIELD);
        if (sink.columns().isEmpty() && !sink.addsColumns() && !isSealed) {
            required.addAll(request.fieldTypes().keySet());
        }
        List<String> missing = required.stream()
                .filter(field -> columns.index(field) < 0)
                .distinct()
                .toList();
        if (!missing.isEmpty()) {
            return Optional.of("it has no column for " + String.join(", ", missing));
        }
        return hasConstraintForKey(existing)
                ? Optional.empty()
                : Optional.of("it has no primary key or unique constraint on " + sink.keyColumns());
    }

    /** Lets the database plan an upsert. MySQL accepts one without a constraint, and H2 needs none. */
    private boolean hasConstraintForKey(DatabaseTable existing) throws SQLException {
        if (existing.dialect() == Dialect.MYSQL && !sink.keyColumns().isEmpty()) {
            JsonRow keys = new JsonRow(sink.keyColumns());
            return existing.hasUniqueIndex(
                    session.connection(),
                    existing.columnNames().stream()
                            .filter(name -> keys.index(name) >= 0)
                            .collect(Collectors.toSet()));
        }
        boolean needsConstraint = existing.dialect() == Dialect.POSTGRESQL || existing.dialect() == Dialect.SQLITE;
        if (!needsConstraint || sink.keyColumns().isEmpty()) {
            return true;
        }
        JsonRow columns = new JsonRow(existing.columnNames());
        List<String> keys = sink.keyColumns().stream()
                .map(key -> existing.columns().get(columns.index(key)).quoted())
                .toList();
        String names = String.join(", ", keys);
        String overriding = existing.strictIdentities(session.connection()).isEmpty() ? "" : " OVERRIDING SYSTEM VALUE";
        try {
            session.execute("EXPLAIN INSERT INTO " + existing.sql() + " (" + names + ")" + overriding + " SELECT "
                    + names + " FROM " + existing.sql() + " WHERE 1 = 0 ON CONFLICT (" + names + ") DO NOTHING");
            return true;
        } catch (SQLException e) {
            if (!SqlFailure.line(e).contains("ON CONFLICT")) {
                throw e;
            }
            session.connection().rollback();
            return false;
        }
    }

    private Replacement ofOtherOwner(DatabaseTable existing, TableCatalog catalog, Obstacle obstacle)
            throws IOException, SQLException {
        if (!catalog.hasRows()) {
            return new Replacement(Kind.EMPTY, sink.system() + " is empty");
        }
        String notOwn = sink.system() + " is not replaced, because " + obstacle.reason();
        if (new SinkTable(sink, existing, session.connection()).isIdempotent()) {
            return new Replacement(
                    Kind.FOREIGN,
                    notOwn + ". Its rows can be written again by key, but rows that the new results lack remain."
                            + " To remove them too, empty the table, or " + obstacle.remedy());
        }
        return new Replacement(
                Kind.IMPOSSIBLE,
                notOwn + ", and the sink would append its rows a second time; empty the table, or "
                        + obstacle.remedy());
    }
}
