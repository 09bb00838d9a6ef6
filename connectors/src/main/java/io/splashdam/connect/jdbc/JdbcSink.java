package io.splashdam.connect.jdbc;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.jdbc.sink.JdbcSinkOptions;
import io.splashdam.connect.internal.jdbc.sink.JdbcSinkWriter;
import io.splashdam.connect.internal.jdbc.sink.ScratchFile;
import io.splashdam.connect.internal.jdbc.sink.ScratchTable;
import io.splashdam.connect.internal.jdbc.sink.SinkTable;
import io.splashdam.connect.internal.jdbc.sink.TableLog;
import io.splashdam.connect.internal.jdbc.sink.TableOwnership;
import io.splashdam.connect.internal.jdbc.sink.TableReplacement;
import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import io.splashdam.connect.internal.jdbc.sql.SqlFailure;
import io.splashdam.connect.internal.jdbc.sql.SqliteFile;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.ScratchTarget;
import io.splashdam.pipeline.connector.Sink;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes records, whose values are JSON objects, as rows of a table. Delivery is exactly once, because the offsets are
 * stored in a table of the same database and updated in the same transaction.
 *
 * <pre>{@code
 * Database shop = Database.at("jdbc:postgresql://db/shop", "shop", password);
 * JdbcSink.into(shop, "prices")
 * JdbcSink.into(shop, "prices", List.of("item", "price")).upserting("item")
 * JdbcSink.into(shop, "prices").upserting("item").creatingTable()
 * }</pre>
 *
 * If a field is absent, an existing row keeps the value of its column, and a new row gets the default. A null is
 * written as NULL, and an object or array as its JSON text.
 *
 * <p>Without a class or a schema, a new column gets its type from its first values: {@code numeric} for numbers
 * ({@code bigint} in a key), {@code boolean}, a date or timestamp for texts in ISO 8601, {@code jsonb} for objects and
 * arrays, and otherwise {@code text}. An array becomes an array in such a column of PostgreSQL. A binary column takes
 * only hexadecimal digits with PostgreSQL's prefix. The field of a generated column is ignored. Names need no quoting.
 * The sink refuses to begin appending to another table that has rows.
 *
 * <p>Records with the same fields are sent together, so records with varying fields can be several times slower.
 * PostgreSQL gets no {@code COPY} for views, partitioned tables, tables with triggers, foreign keys, rules or policies,
 * and columns of the types {@code money} and {@code interval}.
 *
 * <p>In SQLite, an instant is written with {@code +00:00}, so that the texts sort in the order of time. MySQL is
 * written in strict mode. An {@code AUTO_INCREMENT} column keeps the value 0, and a row that repeats the unique value
 * of another row is rejected. The texts of a new key share 3,072 bytes. A statement that writes an instant to a
 * {@code TIMESTAMP} runs in UTC, and so do its defaults and triggers.
 *
 * <p>While a declared table is replaced, its triggers and constraints may see only the last change of a row in each
 * batch, and PostgreSQL's deferred constraints are checked at once. If the class of the values is unknown, or a type
 * changes in MySQL, a change that needs a new table is found only at the end of the replacement.
 *
 * <p>An empty text becomes NULL if the column's type has no empty text, except in SQLite. The sink rejects a number for
 * a time, {@code 12.000} for an integer, and an offset or time of day that the column would drop. A binary key is
 * rejected, unless its class is a number. If a topic is written again, the records that retention has deleted are
 * reported as missed.
 *
 * <p>The sink can reorder the changes of different rows within a batch. If a batch violates a deferred constraint, a
 * record that depends on a later record can become a dead letter too.
 *
 * <p>The newest record of a row wins. Records with the same key and partition keep their order, unless a topology has
 * changed that key without {@code repartition()}. An older record still writes the columns that no newer record has,
 * and a deletion counts for all columns. With equal timestamps, the later record of a partition or the later line of
 * the files wins. After a start, the sink fills its index of the rows from its topics. The index then also counts
 * rejected records, and misses those that retention has deleted. No index is needed if the records have the key of
 * their row, and are in the partition that Kafka's Java client would choose.
 *
 * <p>The sink marks its table with a constraint {@code splashdam_…}, and records the log that has written it in the
 * table of offsets. A recalculation replaces a table in one of two ways:
 *
 * <ul>
 *   <li>A table that the sink has created is filled through a staging table {@code splashdam_new_…}, which needs as
 *       much space again. A changed key, a changed type or a removed column needs a new table. That is refused while
 *       the table has a column of yours, or while your view, index, trigger or constraint depends on it. Only
 *       PostgreSQL's grants are copied, and H2 and MySQL exchange the tables in two transactions.
 *   <li>A declared table is never dropped. One transaction lasts for the whole replacement, so other writers of a
 *       SQLite file wait. To keep your other columns, the sink needs the privilege to create temporary tables, and
 *       triggers see each row inserted twice. MySQL's columns with {@code ON UPDATE} get their defaults.
 * </ul>
 *
 * <p>These notes apply to single databases:
 *
 * <ul>
 *   <li>PostgreSQL gets batches of at least 500 new rows with {@code COPY}. If a key exists, the server logs a harmless
 *       error, and the sink writes that batch row by row. The driver's {@code reWriteBatchedInserts=true} works too.
 *   <li>In MySQL and MariaDB, an {@code Instant} gets a {@code DATETIME(6)} in UTC.
 *   <li>H2 can keep half of a transaction in its file after a kill. The sink prevents that for its own writes with
 *       {@code WRITE_DELAY=0}, which requires an administrator, and does not help with H2 as a server.
 *   <li>If a lost machine leaves a transaction open in PostgreSQL or MySQL, the next instance ends that session after
 *       15 seconds. Both instances must log in as the same user.
 * </ul>
 *
 * <p>If the table is gone at a start, or {@code table} names a new one, the sink writes its topics again. An emptied table is written
 * again only if it has a key and is the pipeline's own. If the pipeline's own table is from before a recalculation, the sink stops
 * until you empty the table or use {@code recalculate --all}.
 *
 * <p>MySQL's default collation treats {@code North} and {@code north} as equal, as do SQLite's {@code NOCASE} and PostgreSQL's
 * {@code citext}. A record that would change the row of another spelling is rejected. To keep both rows, give the column the collation
 * {@code utf8mb4_0900_bin} in MySQL, or {@code utf8mb4_nopad_bin} in MariaDB.
 *
 * <p>The index of the rows needs up to 220 bytes for each row. To avoid it, give the records the key of their row with
 * {@code selectKey(…).repartition()}. If that input is not sorted by time, keep the newest event with {@code groupBy(…).reduce(…)}
 * instead. These rules hold for each sink with keyed rows.
 *
 * <p>The sink switches a SQLite file to {@code journal_mode=WAL}, so the file must be on a local disk. SQLite keeps about 16 digits,
 * so a longer decimal can be rejected unless its column is {@code REAL} or {@code TEXT}.
 *
 * <p>MySQL and MariaDB require a unique index of exactly the {@code key.columns}. New tables with text keys require MariaDB or MySQL
 * 8.0.17, and a key has at most 255 characters.
 *
 * <p>For changes from Debezium, create columns of rare types yourself, because {@code auto.create} makes {@code text} and
 * {@code jsonb} of them. Without the settings of samples/postgres, Debezium drops {@code NaN} and types such as {@code jsonpath}, and
 * converts the days of an interval to hours. With them, Debezium 3.7 still changes these types of PostgreSQL:
 *
 * <ul>
 *   <li>It converts a {@code time with time zone} to UTC. {@code time.precision.mode=structured} prevents that, but cannot convert
 *       {@code 24:00} in a plain {@code time}.
 *   <li>It omits the length of a {@code bit varying}, so the sink rejects the value. Use the source {@code jdbc}.
 *   <li>It omits the values or the bounds of arrays of intervals or composite types, and of arrays with several dimensions or other
 *       bounds. Use the source {@code jdbc}.
 *   <li>It writes the types of PostGIS as a record that the sink rejects. Use Debezium's own JDBC sink.
 * </ul>
 *
 * @param columns the columns to write, each from the field with its name; other fields are ignored. If there are none,
 *     all columns of the table are used, and a record with a field that has no column is rejected
 * @param keyColumns a record upserts the row with the same values in these columns. A record without a value deletes
 *     the row that its key names: a JSON object with these fields, or the value of the only column. If there are none, each
 *     record becomes a new row. If there are no {@code columns} either, a record with the fields of the table's primary
 *     key upserts its row
 * @param usesRecordKey {@code pk.mode=record_key}: the key of every record names its row, and not only that of a deletion
 * @param offsetTable is created if it does not exist
 * @param createsTable {@code auto.create}: the first records create a missing table, with {@code keyColumns} as its key
 * @param addsColumns {@code auto.evolve}: a field without a column gets one. Has no effect with {@code columns}
 * @param ownsTable {@code table.owned}: all rows are results of this sink, so a recalculation may delete them
 */
public record JdbcSink(
        Database database,
        String table,
        List<String> columns,
        List<String> keyColumns,
        boolean usesRecordKey,
        String offsetTable,
        boolean createsTable,
        boolean addsColumns,
        boolean ownsTable)
        implements KeyedSinkConnector, ReplacingSinkConnector, ScratchTarget.Factory {
    /** Validates the settings and copies the lists of columns. */
    public JdbcSink {
        columns = List.copyOf(columns);
        keyColumns = List.copyOf(keyColumns);
        if (usesRecordKey && keyColumns.isEmpty()) {
            throw new IllegalArgumentException("key.columns is missing; name the columns for the key of a record");
        }
        if (!columns.isEmpty() && !columns.containsAll(keyColumns)) {
            throw new IllegalArgumentException("key.columns=" + keyColumns + ": expected only columns of " + columns);
        }
    }

    /** Returns a sink that takes its columns and its key from the table. */
    public static JdbcSink into(Database database, String table) {
        return into(database, table, List.of());
    }

    /** Returns a sink that writes the given columns, and inserts a new row for each record. */
    public static JdbcSink into(Database database, String table, List<String> columns) {
        return new JdbcSink(database, table, columns, List.of(), false, "splashdam_offsets", false, false, false);
    }

    /**
     * Returns a copy of this sink that upserts: a record updates the row with the same key, or else inserts a row.
     * If the records of a row are in different partitions, the one with the newest timestamp wins.
     *
     * @param keys the columns of a primary key or unique constraint
     */
    public JdbcSink upserting(String... keys) {
        return new JdbcSink(
                database, table, columns, List.of(keys), false, offsetTable, createsTable, addsColumns, ownsTable);
    }

    /**
     * Returns a copy of this sink that upserts the row that the key of a record names, as for the updates of a table.
     *
     * @param keys one column for a key that is a text, or a column for each field of a key that is a JSON object
     */
    public JdbcSink upsertingByRecordKey(String... keys) {
        return new JdbcSink(
                database, table, columns, List.of(keys), true, offsetTable, createsTable, addsColumns, ownsTable);
    }

    /** Returns a copy of this sink that creates a missing table, and adds a column for each new field. */
    public JdbcSink creatingTable() {
        return new JdbcSink(database, table, columns, keyColumns, usesRecordKey, offsetTable, true, true, ownsTable);
    }

    /** Returns a copy of this sink that adds a column for each new field, but requires that the table exists. */
    public JdbcSink addingColumns() {
        return new JdbcSink(database, table, columns, keyColumns, usesRecordKey, offsetTable, false, true, ownsTable);
    }

    /**
     * Returns a copy of this sink that declares that all rows of the table are its results, so that a recalculation may delete
     * them. A table that the sink has created needs no declaration. The declaration does not allow the sink to drop the table.
     */
    public JdbcSink owningTable() {
        return new JdbcSink(
                database, table, columns, keyColumns, usesRecordKey, offsetTable, createsTable, addsColumns, true);
    }

    @Override
    public String fingerprint() {
        return system() + " of " + database.client().name() + ", columns=" + columns + ", key.columns=" + keyColumns
                + ", pk.mode=" + (usesRecordKey ? "record_key" : "record_value");
    }

    @Override
    public Replacement replacement(Replacement.Request request) throws IOException {
        return TableOwnership.check(options(), request);
    }

    @Override
    public Optional<String> owner(String pipeline) throws IOException {
        return new TableLog(options(), pipeline).find();
    }

    @Override
    public void setOwner(String pipeline, String log) throws IOException {
        new TableLog(options(), pipeline).set(log);
    }

    @Override
    public ScratchTarget scratchTarget(String id, Path directory) {
        return database.url().startsWith(SqliteFile.PREFIX)
                ? new ScratchFile(options(), directory, JdbcSink::of)
                : new ScratchTable(options(), id, JdbcSink::of);
    }

    @Override
    public Sink open(Context context) throws IOException {
        return JdbcSinkWriter.open(options(), context);
    }

    @Override
    public ReplacingSink openReplacement(
            Context context, Replacement.Request request, Map<TopicPartition, OffsetRanges> withdrawn)
            throws IOException {
        return TableReplacement.open(options(), request, context);
    }

    @Override
    public Decoding decoding() {
        return usesRecordKey ? Decoding.COLUMNS_AND_KEYS : Decoding.COLUMNS_AND_DELETED_KEYS;
    }

    @Override
    public Optional<List<String>> declaredKeyFields() {
        return keyColumns.isEmpty() ? Optional.empty() : Optional.of(usesRecordKey ? List.of() : keyColumns);
    }

    @Override
    public Optional<List<String>> keyFields() throws IOException {
        if (!keyColumns.isEmpty()) {
            return declaredKeyFields();
        }
        try (Connection connection = database.client().connect()) {
            return Optional.ofNullable(SinkTable.find(options(), connection))
                    .filter(SinkTable::isIdempotent)
                    .map(SinkTable::keyFields);
        } catch (SQLException e) {
            throw SqlFailure.of(database.client(), "reading the primary key of table " + table, e);
        }
    }

    @Override
    public String system() {
        return "table " + table;
    }

    private JdbcSinkOptions options() {
        return new JdbcSinkOptions(
                database.client(),
                table,
                columns,
                keyColumns,
                usesRecordKey,
                offsetTable,
                createsTable,
                addsColumns,
                ownsTable);
    }

    private static JdbcSink of(JdbcSinkOptions options) {
        DatabaseClient client = options.database();
        return new JdbcSink(
                new Database(client.url(), client.properties(), client.timeoutMs()),
                options.table(),
                options.columns(),
                options.keyColumns(),
                options.usesRecordKey(),
                options.offsetTable(),
                options.createsTable(),
                options.addsColumns(),
                options.ownsTable());
    }
}
