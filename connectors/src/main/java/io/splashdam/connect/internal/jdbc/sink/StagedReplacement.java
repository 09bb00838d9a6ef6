package io.splashdam.connect.internal.jdbc.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.connect.internal.jdbc.sql.DatabaseColumn;
import io.splashdam.connect.internal.jdbc.sql.DatabaseTable;
import io.splashdam.connect.internal.jdbc.sql.Dialect;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Replaces a table whose columns the records determine. The records first create and fill a staging table, exactly as in a fresh
 * run. Owned by the thread of the connector's task.
 *
 * <pre>
 *   records ─► staging table ─┬─ it has only additional columns ─► add them; DELETE, INSERT … SELECT, offsets
 *                             └─ it differs otherwise ───────────► DROP TABLE, RENAME, offsets
 * </pre>
 *
 * If the user has added columns to a table with a key, the rows that remain are updated, so that they keep these values.
 */
final class StagedReplacement implements ReplacingSink, RowSink {
    private static final Logger log = EscapingLogger.of(StagedReplacement.class);

    private final TableReplacement replacement;
    private final JdbcSinkOptions sink;
    private final SinkSession session;
    private final String nameInSchema;
    private final String staging;
    private final String stagingMarker = TableCatalog.newMarker();

    /** The SQL for each column of the staging table, by its name in lower case. */
    private final Map<String, String> definitions = new HashMap<>();

    private final BatchWriter rows;

    private StagedReplacement(TableReplacement replacement, String tableSql) throws IOException, SQLException {
        this.replacement = replacement;
        this.sink = replacement.sink;
        this.session = replacement.session;
        TableName name = TableName.parse(tableSql);
        this.nameInSchema = name.nameInSchema();
        String hash = TableName.hash(replacement.request.id());
        this.staging = name.schema() + TableDefinition.identifier("splashdam_new_" + hash, session.connection());
        // An earlier attempt may have left the staging table.
        session.transact(this::dropStaging);
        this.rows = new BatchWriter(sink.withTable(staging), session, new StagingListener());
    }

    static ReplacingSink open(TableReplacement replacement, TableOwnership ownership) throws IOException, SQLException {
        DatabaseTable table = ownership.table();
        return new StagedReplacement(
                replacement,
                table == null
                        ? TableDefinition.tableName(replacement.sink, replacement.session.connection())
                        : table.sql());
    }

    private final class StagingListener implements BatchWriter.Listener {
        @Override
        public String beforeCreate() {
            return stagingMarker;
        }

        @Override
        public void onColumn(String name, String definition) {
            definitions.put(name.toLowerCase(Locale.ROOT), definition);
        }

        @Override
        public void beforeRows(Map<TopicPartition, Long> nextOffsets) throws IOException, SQLException {
            replacement.offsets.expectNotTakenOver();
        }
    }

    @Override
    public Optional<RowFields> rowFields() {
        return rows.rowFields();
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        try {
            rows.write(records, nextOffsets);
        } catch (SQLException e) {
            throw replacement.failure(e);
        }
    }

    @Override
    public void publish(Map<TopicPartition, Long> nextOffsets) throws IOException {
        try {
            session.transact(() -> {
                replacement.offsets.expectNotTakenOver();
                session.commit();
                publish(replacement.expectOwn(), nextOffsets);
                dropStaging();
            });
        } catch (SQLException e) {
            throw replacement.failure(e);
        }
    }

    private void publish(TableOwnership ownership, Map<TopicPartition, Long> nextOffsets)
            throws IOException, SQLException {
        DatabaseTable old = ownership.table();
        DatabaseTable fresh =
                rows.hasTable() ? DatabaseTable.find(sink.database(), session.connection(), staging) : null;
        List<String> grants = List.of();
        if (old != null) {
            var comparison = ownership.changes(old);
            List<String> changes = fresh == null ? comparison.expected() : comparison.comparedWith(fresh);
            if (changes.isEmpty() || !ownership.isDefinedByRecords()) {
                replaceRows(ownership, old, fresh);
                replacement.commit(ownership, ownership.marker(), nextOffsets);
                return;
            }
            grants = prepareDrop(ownership, old, changes);
        }
        session.commit();
        if (old != null) {
            execute("DROP TABLE " + old.sql());
            replacement.claims.forgetColumns(ownership.marker());
        }
        if (fresh == null) {
            // A fresh run has no table either. The first record creates it.
            replacement.commit(ownership, TableCatalog.NO_MARKER, Map.of());
        } else {
            rename(fresh, grants);
            replacement.commit(ownership, stagingMarker, nextOffsets);
        }
    }

    /** Returns the grants of a table that has to be created again, and fails if anything else would be lost with it. */
    private List<String> prepareDrop(TableOwnership ownership, DatabaseTable old, List<String> changes)
            throws IOException, SQLException {
        List<String> dependents = ownership.dependents(old);
        if (!dependents.isEmpty()) {
            throw new IOException(sink.database() + ": " + TableOwnership.cannotBeDropped(sink, changes, dependents)
                    + ". Then start again");
        }
        return new TableCatalog(session, old).grants();
    }

    private void rename(DatabaseTable fresh, List<String> grants) throws SQLException {
        // H2 and MySQL commit at each change of a table, so the entry must precede it.
        replacement.claims.recordCreated(stagingMarker);
        for (String column : fresh.columnNames()) {
            replacement.claims.recordColumn(stagingMarker, column);
        }
        if (fresh.dialect() == Dialect.SQLITE) {
            // Otherwise SQLite refuses while a view names a table that does not exist.
            session.execute("PRAGMA legacy_alter_table = ON");
        }
        // MySQL would move a table to the default schema if its new name had none.
        String schema =
                fresh.dialect() == Dialect.MYSQL ? TableName.parse(staging).schema() : "";
        execute("ALTER TABLE " + staging + " RENAME TO " + schema + nameInSchema);
        for (String grant : grants) {
            execute(grant);
        }
    }

    private void replaceRows(TableOwnership ownership, DatabaseTable old, @Nullable DatabaseTable fresh)
            throws IOException, SQLException {
        session.commit();
        if (fresh == null) {
            replacement.offsets.expectNotTakenOver();
            session.execute("DELETE FROM " + old.sql());
            return;
        }
        var copy = new RowCopy(fresh, old, addColumns(ownership.marker(), old, fresh));
        replacement.offsets.expectNotTakenOver();
        boolean keepsValues =
                !sink.keyColumns().isEmpty() && !old.columns().stream().allMatch(ownership::hasCreated);
        try {
            for (String sql : keepsValues ? copy.byKey(sink.keyColumns(), ownership::hasCreated) : copy.all()) {
                session.execute(sql);
            }
        } catch (SQLException e) {
            if (SqlFailure.isUnrelatedToRow(e)) {
                throw e;
            }
            throw refusedCopy(e);
        }
    }

    /**
     * Adds each column in a transaction of its own, because PostgreSQL blocks readers until that transaction ends.
     *
     * @return for each column of the staging table, its name in the old table
     */
    private List<String> addColumns(String marker, DatabaseTable old, DatabaseTable fresh) throws SQLException {
        JsonRow present = new JsonRow(old.columnNames());
        List<String> names = new ArrayList<>();
        for (DatabaseColumn column : fresh.columns()) {
            int index = present.index(column.name());
            if (index < 0) {
                replacement.claims.recordColumn(marker, column.name());
                execute("ALTER TABLE " + old.sql() + " ADD COLUMN "
                        + definitions.get(column.name().toLowerCase(Locale.ROOT)));
                session.commit();
            }
            names.add((index < 0 ? column : old.columns().get(index)).quoted());
        }
        return names;
    }

    /** The staging table lacks the constraints and triggers that the user has added. Only a direct write finds their records. */
    private IOException refusedCopy(SQLException cause) throws SQLException {
        session.connection().rollback();
        replacement.claims.recordRefusedCopy();
        session.commit();
        dropStaging();
        return new RetriableFailure(
                sink.database() + ": " + sink.system() + " refuses some of the new rows, so they are written again to"
                        + " find their records: " + SqlFailure.line(cause),
                cause);
    }

    private void dropStaging() throws SQLException {
        session.execute("DROP TABLE IF EXISTS " + staging);
        session.commit();
    }

    private void execute(String sql) throws SQLException {
        session.execute(sql);
        log.info("{}: {}", sink.database(), sql);
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
