package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes two rows with keys of some class, and deletes the first one. */
class TypedKeysIT {
    enum Status {
        OPEN,
        PAID
    }

    record Change(int number, boolean isDeletion) {
        Status status() {
            return Status.values()[number];
        }
    }

    record Total(Status status, long cents) {}

    record Place(Status status, LocalDate firstDay) {}

    record Label(String text) {}

    @TempDir
    Path temp;

    private PipelineBuilder pipeline;

    @BeforeEach
    void readChanges() throws Exception {
        Path changes = Files.writeString(temp.resolve("changes.csv"), "number,isDeletion\n0,false\n1,false\n0,true\n");
        pipeline = Pipeline.builder("keys")
                .set("state.dir", temp.resolve("state"))
                .source("changes", LogFiles.of(changes).as(CsvLines.of("number")));
    }

    private static KStream<String, Change> changes(StreamsBuilder builder) {
        return builder.withTypes(TypedKeysIT.class).stream("changes", Consumed.of(Change.class));
    }

    private static <K> KStream<K, Total> totals(KStream<String, Change> changes, Function<Change, K> key) {
        return changes.map((id, change) ->
                KeyValue.pair(key.apply(change), change.isDeletion() ? null : new Total(change.status(), 5)));
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("out.db");
    }

    private JdbcSink table(String name) {
        return JdbcSink.into(Database.at(url()), name).creatingTable();
    }

    private void run() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline run = pipeline.build(Embedded.on(splashdam))) {
            run.run(new RunOptions().closeWindows());
        }
    }

    private List<String> rows(String query) throws Exception {
        try (Connection connection = DriverManager.getConnection(url())) {
            return Tables.rows(connection, query);
        }
    }

    @Test
    void aKeyNamesItsRowAndItsDeletionDeletesTheRow() throws Exception {
        pipeline.application("totals", builder -> {
            var changes = changes(builder);
            totals(changes, Change::status).to("enums");
            totals(changes, Change::status).to("json", Produced.keySerde(JsonSerde.of(Status.class)));
            totals(changes, change -> LocalDate.of(2027, 1, 1 + change.number()))
                    .to("days");
            totals(changes, change -> new UUID(0, change.number())).to("uuids");
            totals(changes, change -> change.number() - 2L).to("longs", Produced.keySerde(Serdes.Long()));
            totals(changes, change -> change.number() == 1).to("flags", Produced.keySerde(Serdes.Boolean()));
            totals(changes, change -> change.number() == 0 ? "word" : "\"word\"")
                    .to("words");
            totals(changes, change -> new Place(change.status(), LocalDate.EPOCH))
                    .to("places");
        });
        List.of("enums", "json", "days", "uuids", "longs", "flags", "words")
                .forEach(topic -> pipeline.sink(topic, table(topic).upsertingByRecordKey("id")));
        pipeline.sink("places", table("places").upsertingByRecordKey("status", "first_day"))
                .sink("fields", "enums", table("fields").upserting("status"));

        run();

        assertThat(rows("SELECT status FROM fields")).containsExactly("PAID");
        assertThat(rows("SELECT id FROM enums")).containsExactly("PAID");
        assertThat(rows("SELECT id FROM json")).containsExactly("PAID");
        assertThat(rows("SELECT id FROM days")).containsExactly("2027-01-02");
        assertThat(rows("SELECT id FROM uuids")).containsExactly(new UUID(0, 1).toString());
        assertThat(rows("SELECT typeof(id) || id FROM longs")).containsExactly("integer-1");
        assertThat(rows("SELECT typeof(id) || id FROM flags")).containsExactly("integer1");
        assertThat(rows("SELECT id FROM words")).containsExactly("\"word\"");
        assertThat(rows("SELECT status || first_day FROM places")).containsExactly("PAID1970-01-01");
    }

    @Test
    void aBinaryKeyOfAnUnknownClassIsRefusedUntilTheSinkNamesTheClass() throws Exception {
        pipeline.application(
                        "totals",
                        builder -> totals(changes(builder), change -> (long) change.number())
                                .to("longs"))
                .sink("longs", table("longs").upsertingByRecordKey("id"));
        assertThatThrownBy(this::run).hasMessageContaining("key.class");

        pipeline.set("sink.longs-sink.key.class", Long.class).set("state.dir", temp.resolve("again"));
        run();

        assertThat(rows("SELECT typeof(id) || id FROM longs")).containsExactly("integer1");
    }

    @Test
    void theNextApplicationJoinsEnumKeysWithTheTableOfAFile() throws Exception {
        Path labels = Files.writeString(temp.resolve("labels.csv"), "status,text\nOPEN,open\nPAID,paid\n");
        pipeline.source("labels", LogFiles.of(labels).as(CsvLines.of("status")))
                .topic("totals", 4)
                .topic("labels", 4)
                .application(
                        "totals",
                        builder -> totals(changes(builder), Change::status).to("totals"))
                .application("texts", builder -> join(builder, String.class, "texts"))
                .application("enums", builder -> join(builder, Status.class, "enums"))
                .sink("texts", table("texts").upsertingByRecordKey("id"))
                .sink("enums", table("enums").upsertingByRecordKey("id"));

        run();

        assertThat(rows("SELECT id || text FROM texts ORDER BY 1")).containsExactly("OPENopen", "PAIDpaid");
        assertThat(rows("SELECT id || text FROM enums ORDER BY 1")).containsExactly("OPENopen", "PAIDpaid");
    }

    private static <K> void join(StreamsBuilder builder, Class<K> keys, String output) {
        builder.withTypes(TypedKeysIT.class).stream("totals", Consumed.of(keys, Total.class))
                .join(builder.table("labels", Consumed.of(keys, Label.class)), (total, label) -> label)
                .to(output);
    }
}
