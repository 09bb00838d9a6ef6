package io.splashdam.connect.jdbc;

import static io.splashdam.connect.jdbc.ReplacedTable.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.Replacement.Kind;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decides who owns a table, and replaces its rows, in each database. */
@ParameterizedClass
@ValueSource(strings = {"postgresql", "sqlite", "h2", "mariadb", "mysql"})
class TableReplacementIT {
    private static final String[] OLD = {"{'id':1,'n':11}", "{'id':2,'n':23}"};
    private static final String BY_HAND = "CREATE TABLE totals (id INT PRIMARY KEY, n INT CHECK (n > 0))";
    private static final String VIEW = "CREATE VIEW shown AS SELECT id, n FROM totals";

    @Parameter
    String product;

    private Database database;
    private Connection connection;

    @BeforeEach
    void connect(@TempDir Path temp) throws Exception {
        String schema = "s" + UUID.randomUUID().toString().replace("-", "");
        database = Database.at(
                switch (product) {
                    case "postgresql" -> Postgres.shared().url() + "?user=splashdam&currentSchema=" + schema;
                    case "sqlite" -> "jdbc:sqlite:" + temp.resolve("out.db");
                    case "mariadb", "mysql" -> Mysql.sharedMariaDb().newUrl(product);
                    default -> "jdbc:h2:mem:" + schema;
                });
        connection = DriverManager.getConnection(database.url());
        if (product.equals("postgresql")) {
            sql("CREATE SCHEMA " + schema);
        }
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private JdbcSink sink() {
        return JdbcSink.into(database, "totals").upserting("id");
    }

    private ReplacedTable creating() {
        return ReplacedTable.of(sink().creatingTable());
    }

    /** Returns a table with the old rows, which the sink has created or the user has declared. */
    private ReplacedTable own(boolean isDeclared) throws Exception {
        if (isDeclared) {
            sql(BY_HAND);
        }
        ReplacedTable table =
                isDeclared ? ReplacedTable.of(sink().addingColumns().owningTable()) : creating();
        table.write(OLD);
        return table;
    }

    private void sql(String... statements) throws SQLException {
        Tables.execute(connection, statements);
    }

    private String dropIndex() {
        return "DROP INDEX by_n" + (isMysql() ? " ON totals" : "");
    }

    private boolean isMysql() {
        return product.matches("mariadb|mysql");
    }

    private List<String> rows(String table) throws SQLException {
        // The decimals of MySQL have a fixed scale.
        return Tables.rows(connection, "SELECT * FROM " + table + " ORDER BY 1").stream()
                .map(row -> row.replace("." + "0".repeat(30), ""))
                .toList();
    }

    private static void expect(ReplacedTable table, Kind kind, String... words) throws IOException {
        Replacement found = table.check();
        assertThat(found.kind()).as(found.text()).isEqualTo(kind);
        assertThat(found.text()).containsIgnoringCase("table ");
        List.of(words).forEach(word -> assertThat(found.text()).containsIgnoringCase(word));
    }

    @Test
    void aTableIsOwnUntilTheUserCreatesAnotherWithItsName() throws Exception {
        expect(creating(), Kind.OWN, "is created");
        expect(ReplacedTable.of(sink()), Kind.IMPOSSIBLE, "does not exist");
        creating().write(OLD);
        expect(creating(), Kind.OWN, "are replaced");

        sql("DROP TABLE totals", BY_HAND);
        expect(creating(), Kind.EMPTY);
        sql("INSERT INTO totals VALUES (7, 7)");
        expect(creating(), Kind.FOREIGN, "no record", "table.owned=true");
        expect(
                ReplacedTable.of(JdbcSink.into(database, "totals", List.of("id", "n"))),
                Kind.IMPOSSIBLE,
                "empty the table");
        expect(ReplacedTable.of(sink().owningTable()), Kind.OWN);
        assertThatThrownBy(creating()::begin).hasMessageContaining("can no longer be replaced");
    }

    @Test
    void aForeignKeyOrAnotherSinkPreventsAReplacement() throws Exception {
        ReplacedTable table = own(true);
        sql("CREATE TABLE notes (id INT REFERENCES totals (id))");
        expect(table, Kind.FOREIGN, "foreign key of notes");
        sql("DROP TABLE notes");

        table.named("other-out").write(OLD);
        expect(table, Kind.FOREIGN, "other-out also writes it");

        String text = table.check().text();
        sql(text.substring(text.indexOf("DELETE FROM")));
        expect(table, Kind.OWN);
    }

    @Test
    void aRenamedSinkInheritsTheTable() throws Exception {
        ReplacedTable table = own(false);
        expect(table.named("app-new"), Kind.FOREIGN);

        table.named("app-new", "app-out").replace("{'id':3,'n':31}");

        assertThat(rows("totals")).containsExactly("3 31");
        expect(table.named("app-new"), Kind.OWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readersSeeTheOldRowsUntilTheNewOnesArePublished(boolean isDeclared) throws Exception {
        ReplacedTable before = own(isDeclared);
        ReplacedTable after = before.onNewTopic();
        sql(VIEW, "CREATE INDEX by_n ON totals (n)");
        try (ReplacingSink crashing = after.begin()) {
            after.write(crashing, "{'id':9,'n':90}");
        }
        assertThat(before.positions()).isEqualTo(Map.of(ZERO, 2L));

        try (ReplacingSink sink = after.begin()) {
            after.write(sink, "{'id':2,'n':21,'tip':'a'}", "{'id':2,'n':22,'tip':'b'}");
            after.write(sink, "{'id':3,'n':31}");
            assertThat(rows("shown")).containsExactly("1 11", "2 23");
            sink.publish(Map.of(ZERO, 3L));
        }

        assertThat(rows("shown")).containsExactly("2 22", "3 31");
        assertThat(rows("totals")).containsExactly("2 22 b", "3 31 null");
        assertThat(after.positions()).isEqualTo(Map.of(ZERO, 3L));
        sql(dropIndex());
        try (var tables = connection
                .getMetaData()
                .getTables(connection.getCatalog(), connection.getSchema(), "%", new String[] {"TABLE"})) {
            while (tables.next()) {
                assertThat(tables.getString("TABLE_NAME")).doesNotContainIgnoringCase("splashdam_new");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyResultEmptiesTheTable(boolean isDeclared) throws Exception {
        own(isDeclared).replace();

        assertThat(rows("totals")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInstanceThatWasTakenOverPublishesNothing(boolean isDeclared) throws Exception {
        ReplacedTable table = own(isDeclared);
        try (ReplacingSink earlier = table.begin()) {
            table.open().close();
            assertThatThrownBy(() -> earlier.publish(Map.of(ZERO, 0L))).hasMessageContaining("has taken over");
        }

        assertThat(rows("totals")).containsExactly("1 11", "2 23");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConstraintOfTheUserRejectsSingleRecords(boolean isDeclared) throws Exception {
        ReplacedTable table = own(isDeclared);
        sql("CREATE UNIQUE INDEX by_n ON totals (n)");
        if (!isDeclared) {
            assertThatThrownBy(() -> table.replace("{'id':3,'n':5}", "{'id':5,'n':5}"))
                    .isInstanceOf(RetriableFailure.class);
            assertThat(rows("totals")).containsExactly("1 11", "2 23");
        }

        try (ReplacingSink sink = table.begin()) {
            table.write(sink, "{'id':3,'n':5}");
            RejectedRecords rejected = catchThrowableOfType(
                    RejectedRecords.class, () -> table.write(sink, "{'id':4,'n':6}", "{'id':5,'n':5}"));
            assertThat(rejected.reasons().keySet()).map(SinkRecord::offset).containsExactly(1L);
            table.write(sink, "{'id':6,'n':7}");
            sink.publish(Map.of(ZERO, 3L));
        }

        assertThat(rows("totals")).containsExactly("3 5", "6 7");
    }

    @Test
    void aNewColumnInALaterBatchCommitsNoHalfTable() throws Exception {
        ReplacedTable table = own(true);
        try (ReplacingSink sink = table.begin()) {
            table.write(sink, "{'id':3,'n':31}");
            assertThatThrownBy(() -> table.write(sink, "{'id':4,'tip':'a'}")).isInstanceOf(RetriableFailure.class);
        }

        assertThat(rows("totals")).containsExactly("1 11 null", "2 23 null");
    }

    @Test
    void anUnchangedClassOfAnyTypesKeepsItsTable() throws Exception {
        String fields = "id:long a:boolean b:int c:float d:double e:decimal(10,2) f:bigdecimal g:text h:bytes i:date"
                + " j:time k:timestamp l:timestamptz m:uuid n:json o:decimal p:decimal(30,2) q:biginteger maxDepth:int";
        ReplacedTable table = creating().typed(fields.split(" "));
        String nulls = fields.replaceAll("(\\w+):\\S+", "'$1':null").replace(' ', ',');
        table.write("{" + nulls.replace("'id':null", "'id':1") + "}");
        sql(VIEW);

        expect(table, Kind.OWN, "are replaced");
        table.replace("{" + nulls.replace("'id':null", "'id':2") + "}");

        assertThat(rows("shown")).containsExactly("2 null");
    }

    @Test
    void anotherKeyOrTypeOrARemovedColumnCreatesTheTableAgain() throws Exception {
        creating().typed("id:int", "n:int").write(OLD);
        ReplacedTable retyped = creating().typed("id:int", "n:text");
        ReplacedTable rekeyed = ReplacedTable.of(sink().upserting("n").creatingTable());
        sql(VIEW, "CREATE INDEX by_n ON totals (n)");
        if (isMysql()) {
            // Only the staging table shows a new type.
            assertThatThrownBy(() -> retyped.replace("{'id':1,'n':'ten'}"))
                    .hasMessageContainingAll("column n changes", "index by_n, view shown");
        } else {
            expect(retyped, Kind.IMPOSSIBLE, "column n changes", "index by_n, view shown");
        }
        expect(rekeyed, Kind.IMPOSSIBLE, "the key changes");
        expect(creating().typed("id:int"), Kind.IMPOSSIBLE, "column n is removed");
        sql("DROP VIEW shown", dropIndex());
        expect(retyped, Kind.OWN, isMysql() ? "are replaced" : "created again");

        retyped.replace("{'id':1,'n':'ten'}");
        assertThat(rows("totals")).containsExactly("1 ten");
        rekeyed.replace("{'id':1,'n':'a'}", "{'id':1,'n':'b'}");
        assertThat(rows("totals")).containsExactly("a 1", "b 1");
        rekeyed.replace("{'n':'c'}");
        assertThat(rows("totals")).containsExactly("c");
        assertThat(rekeyed.positions()).isEqualTo(Map.of(ZERO, 1L));
    }

    @Test
    void aTypeThatOnlyTheRecordsShowLeavesTheOldRowsToAView() throws Exception {
        ReplacedTable table = own(false);
        sql(VIEW);

        assertThatThrownBy(() -> table.replace("{'id':1,'n':'ten'}")).hasMessageMatching("(?i).*view shown.*");

        assertThat(rows("shown")).containsExactly("1 11", "2 23");
    }

    @Test
    void aTableThatIsCreatedAgainKeepsItsGrants() throws Exception {
        assumeTrue(product.equals("postgresql"));
        ReplacedTable table = own(false);
        sql("GRANT SELECT ON totals TO PUBLIC");

        table.replace("{'id':1}");

        assertThat(rows("totals")).containsExactly("1");
        assertThat(Tables.rows(connection, "SELECT has_table_privilege('public', 'totals', 'SELECT')"))
                .containsExactly("t");
    }

    @Test
    void aDeclaredTableIsNeverDropped() throws Exception {
        own(true);
        ReplacedTable declared = ReplacedTable.of(sink().creatingTable().owningTable());
        expect(ReplacedTable.of(sink().owningTable()).typed("id:int", "tip:int"), Kind.IMPOSSIBLE, "no column for tip");
        if (!product.equals("h2")) {
            expect(ReplacedTable.of(sink().upserting("n").owningTable()), Kind.IMPOSSIBLE, "no primary key");
        }

        declared.typed("id:int").replace("{'id':5}");

        assertThat(rows("totals")).containsExactly("5 null");
    }

    @Test
    void theKeyOfTheTableLetsASinkWriteANewTopicAgain() throws Exception {
        sql("CREATE TABLE totals (id INT PRIMARY KEY, n INT)");
        ReplacedTable table = ReplacedTable.of(JdbcSink.into(database, "totals"));
        table.write(OLD);
        expect(table, Kind.FOREIGN);

        assertThat(table.onNewTopic().positions()).isEmpty();
    }

    @Test
    void offsetsDoNotCountForAnotherTable() throws Exception {
        sql(
                "CREATE TABLE totals (id INT, n INT)",
                "CREATE TABLE other (id INT, n INT)",
                "INSERT INTO other VALUES (7, 7)");
        ReplacedTable.of(JdbcSink.into(database, "totals")).write(OLD);
        assertThat(ReplacedTable.of(JdbcSink.into(database, "TOTALS")).positions())
                .isEqualTo(Map.of(ZERO, 2L));
        ReplacedTable other = ReplacedTable.of(JdbcSink.into(database, "other"));
        assertThatThrownBy(other::open).hasMessageContaining("belong to table totals");

        sql("DELETE FROM other");

        assertThat(other.positions()).isEmpty();
    }

    @Test
    void bothSinksOfADroppedTableStartOver() throws Exception {
        ReplacedTable first = own(false);
        ReplacedTable second = first.named("app-second");
        second.write(OLD);
        sql("DROP TABLE totals");
        expect(first, Kind.EMPTY);

        first.write(OLD);

        assertThat(second.positions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowsThatRemainKeepTheColumnsThatTheSinkDoesNotWrite(boolean hasClass) throws Exception {
        String counter = switch (product) {
            case "postgresql" -> "INT GENERATED ALWAYS AS IDENTITY";
            case "sqlite" -> "INTEGER";
            default -> "INT AUTO_INCREMENT";
        };
        sql("CREATE TABLE totals (id INT UNIQUE, n INT UNIQUE, tip INT, note VARCHAR(9) DEFAULT 'none', rid " + counter
                + " PRIMARY KEY, twice INT GENERATED ALWAYS AS (2 * n)" + (product.equals("h2") ? ")" : " STORED)"));
        ReplacedTable table = ReplacedTable.of(sink().owningTable());
        table = hasClass ? table.typed("id:int", "n:int", "tip:int") : table;
        table.write("{'id':1,'n':11,'tip':1}", "{'id':2,'n':23,'tip':1}");
        sql("UPDATE totals SET note = 'keep'");

        try (ReplacingSink sink = table.begin()) {
            table.write(sink, "{'id':3,'n':23}", "{'id':2,'n':11}");
            table.write(sink, "{'id':4,'n':40,'tip':2}");
            sink.publish(Map.of(ZERO, 3L));
        }

        assertThat(Tables.rows(connection, "SELECT id, n, tip, note, twice FROM totals ORDER BY id"))
                .containsExactly("2 11 null keep 22", "3 23 null none 46", "4 40 2 none 80");
        assertThat(Tables.rows(connection, "SELECT rid FROM totals WHERE id = 2"))
                .containsExactly("2");
    }

    @Test
    void aKeyThatDiffersInCaseChangesNoOtherRowButMayReplaceIt() throws Exception {
        assumeTrue(!product.equals("h2"));
        String type = "VARCHAR(9)" + (isMysql() ? "" : " COLLATE NOCASE");
        if (product.equals("postgresql")) {
            sql("DROP EXTENSION IF EXISTS citext CASCADE", "CREATE EXTENSION citext");
            type = "citext";
        }
        sql("CREATE TABLE totals (id " + type + " PRIMARY KEY, n INT)");
        JdbcSink sink = sink().upsertingByRecordKey("id").owningTable();

        var rejected = Delivery.deliver(
                sink,
                Delivery.keyed(
                        "North",
                        "{\"n\":1}",
                        "north",
                        "{\"n\":2}",
                        "South",
                        "{\"n\":3}",
                        "NORTH",
                        null,
                        "South",
                        null));

        assertThat(rejected).containsOnlyKeys(1L, 3L);
        assertThat(rejected.get(1L)).contains("'north' would change the row of 'North'");
        assertThat(rows("totals")).containsExactly("North 1");
        ReplacedTable.of(sink().owningTable()).replace("{'id':'north','n':5}");
        assertThat(rows("totals")).containsExactly("north 5");
        if (product.equals("postgresql")) {
            sql("DROP EXTENSION citext CASCADE");
        }
    }
}
