package io.splashdam.pipeline.internal.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.Preview.Counts;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes invoices to a log and to a database, and has a pipeline and the queries that both score them by a {@link Rule}. */
final class Invoices implements AutoCloseable {
    private static final int CUSTOMERS = 200;

    private final Connection database = DriverManager.getConnection("jdbc:sqlite::memory:");
    private final Random random = new Random(1);
    private final String bootstrap;
    private int count;

    record Invoice(int number, String customer, long cents) {}

    record Score(int invoices, long risk) {}

    /** Invoices in a range are scored, and count twice from an amount on. Those in another range are alerts. */
    record Rule(long scoredFrom, long scoredTo, long doubledFrom, long alertFrom, long alertTo) {
        static final Rule LIVE = new Rule(100, 600, 500, 900, 1_000);
        static final Rule CHANGED = new Rule(200, 700, 400, 850, 980);

        String scores() {
            return "SELECT customer, count(*) invoices, sum(CASE WHEN cents >= %d THEN 2 * cents ELSE cents END) risk FROM invoices WHERE cents BETWEEN %d AND %d GROUP BY 1"
                    .formatted(doubledFrom, scoredFrom, scoredTo);
        }

        String alerts() {
            return "SELECT number FROM invoices WHERE cents BETWEEN %d AND %d".formatted(alertFrom, alertTo);
        }

        PipelineBuilder pipeline() {
            return Pipeline.builder("risk")
                    .topic("invoices", 3)
                    .set("default.dsl.store", "in_memory")
                    .version(toString())
                    .application("score", builder -> {
                        var invoices = builder.withTypes(Invoice.class, Score.class).stream(
                                "invoices", Consumed.of(Invoice.class));
                        invoices.filter((key, invoice) -> invoice.cents >= scoredFrom && invoice.cents <= scoredTo)
                                .groupBy((key, invoice) -> invoice.customer)
                                .aggregate(
                                        () -> new Score(0, 0),
                                        (customer, invoice, score) -> new Score(
                                                score.invoices + 1,
                                                score.risk + invoice.cents * (invoice.cents >= doubledFrom ? 2 : 1)),
                                        Materialized.as("scores"))
                                .toStream()
                                .to("scores");
                        invoices.filter((key, invoice) -> invoice.cents >= alertFrom && invoice.cents <= alertTo)
                                .to("alerts");
                    });
        }
    }

    Invoices(String bootstrap) throws SQLException {
        this.bootstrap = bootstrap;
        try (Statement statement = database.createStatement()) {
            statement.execute("CREATE TABLE invoices (number, customer, cents)");
        }
    }

    /** Writes invoices in small transactions, and aborts some of these, so that the offsets have gaps. */
    void write(int transactions) throws SQLException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap, "transactional.id", "invoices", "linger.ms", 0, "retry.backoff.ms", 5);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                Statement statement = database.createStatement()) {
            producer.initTransactions();
            for (int i = 0; i < transactions; i++) {
                boolean isAborted = i % 5 == 1;
                producer.beginTransaction();
                for (int j = 0; j < 40; j++) {
                    var invoice = new Invoice(count++, "c" + random.nextInt(CUSTOMERS), random.nextInt(1_000));
                    String json = "{\"number\":%d,\"customer\":\"%s\",\"cents\":%d}"
                            .formatted(invoice.number, invoice.customer, invoice.cents);
                    var _ = producer.send(new ProducerRecord<>("invoices", String.valueOf(invoice.number), json));
                    if (!isAborted) {
                        statement.execute("INSERT INTO invoices VALUES (%d, '%s', %d)"
                                .formatted(invoice.number, invoice.customer, invoice.cents));
                    }
                }
                producer.flush();
                if (isAborted) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
    }

    /** Compares a preview of {@link Rule#CHANGED} beside {@link Rule#LIVE} with the difference of their queries. */
    void expectDifferenceOfQueries(Preview preview) throws SQLException {
        var scores = new Counts(
                count("live"),
                count("candidate"),
                count("live NATURAL JOIN candidate"),
                changed("l.invoices <> c.invoices OR l.risk <> c.risk"),
                count("candidate WHERE customer NOT IN (SELECT customer FROM live)"),
                count("live WHERE customer NOT IN (SELECT customer FROM candidate)"),
                0,
                0);
        assertThat(List.of(scores.same(), scores.changed(), scores.added(), scores.gone()))
                .doesNotContain(0L);
        assertThat(preview.topic("scores").counts()).isEqualTo(scores);
        assertThat(preview.topic("scores").fields())
                .containsExactly(
                        new Preview.Field("risk", changed("l.risk <> c.risk")),
                        new Preview.Field("invoices", changed("l.invoices <> c.invoices")));

        String live = Rule.LIVE.alerts();
        String candidate = Rule.CHANGED.alerts();
        assertThat(preview.topic("alerts").counts())
                .isEqualTo(new Counts(
                        count("(" + live + ")"),
                        count("(" + candidate + ")"),
                        count("(" + live + " INTERSECT " + candidate + ")"),
                        0,
                        count("(" + candidate + " EXCEPT " + live + ")"),
                        count("(" + live + " EXCEPT " + candidate + ")"),
                        0,
                        0));
    }

    /** Returns a line for each difference, such as {@code scores CHANGED c7 900 1200} with both risks. */
    List<String> differences() throws SQLException {
        return query("""
                SELECT 'scores ' || CASE WHEN l.risk IS NULL THEN 'NEW' WHEN c.risk IS NULL THEN 'GONE' ELSE 'CHANGED' END
                    || ' ' || customer || ' ' || coalesce(l.risk, '-') || ' ' || coalesce(c.risk, '-')
                FROM live l FULL JOIN candidate c USING (customer) WHERE l.risk IS NOT c.risk OR l.invoices IS NOT c.invoices
                UNION ALL SELECT 'alerts NEW ' || number || ' - -' FROM (%2$s EXCEPT %1$s)
                UNION ALL SELECT 'alerts GONE ' || number || ' - -' FROM (%1$s EXCEPT %2$s)
                """.formatted(Rule.LIVE.alerts(), Rule.CHANGED.alerts()));
    }

    private long changed(String condition) throws SQLException {
        return count("live l JOIN candidate c USING (customer) WHERE " + condition);
    }

    long count(String from) throws SQLException {
        return Long.parseLong(query("SELECT count(*) FROM " + from).getFirst());
    }

    private List<String> query(String select) throws SQLException {
        String tables = "WITH live AS (" + Rule.LIVE.scores() + "), candidate AS (" + Rule.CHANGED.scores() + ") ";
        List<String> lines = new ArrayList<>();
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(tables + select)) {
            while (rows.next()) {
                lines.add(rows.getString(1));
            }
        }
        return lines;
    }

    @Override
    public void close() throws SQLException {
        database.close();
    }
}
