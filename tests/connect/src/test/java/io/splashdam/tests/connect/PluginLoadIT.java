package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Joins a file of old events with a table that a plugin fills. */
class PluginLoadIT extends WithPlugins {
    private static final String SERVE = "serve p.properties --embedded data --console off";
    private static final String NUMBERS = TestPlugins.SOURCE + """

            topic=db.public.numbers
            end.quiet.ms=2000
            transforms=row,key,id
            transforms.row.type=org.apache.kafka.connect.transforms.HoistField$Value
            transforms.row.field=id
            transforms.key.type=org.apache.kafka.connect.transforms.ValueToKey
            transforms.key.fields=id
            """;

    public static final class Lookup {
        public static Topology topology() {
            var text = Consumed.with(Serdes.String(), Serdes.String());
            var builder = new StreamsBuilder();
            builder.stream("events", text.withTimestampExtractor((record, previous) -> 1_000))
                    .leftJoin(builder.table("db.public.numbers", text), (id, event, row) -> row == null ? "none" : id)
                    .to("found", Produced.with(Serdes.String(), Serdes.String()));
            return builder.build();
        }
    }

    @Test
    void eventsWaitForTheRowsOfAPlugin() throws Exception {
        writePipeline(NUMBERS, 19);

        machine.start("run p.properties --embedded data").awaitExit(0);

        assertThat(machine.lines("lines")).containsExactly("19");
    }

    @Test
    @Tag("soak")
    void aPluginThatIsNeverQuietDoesNotBlockTheStart() throws Exception {
        writePipeline(NUMBERS, 19);
        machine.write("count", "1000000000");

        machine.start(SERVE);

        eventually(() -> assertThat(machine.lines("lines")).containsExactly("19"));
    }

    @Test
    @Tag("soak")
    void eventsWaitForTheSnapshotOfDebeziumAndForItsLaterChanges() throws Exception {
        try (var postgres = Postgres.start();
                Connection database = postgres.connect()) {
            Tables.execute(database, "CREATE TABLE numbers (id int PRIMARY KEY)");
            Tables.execute(database, "INSERT INTO numbers SELECT generate_series(1, 20000)");
            machine.start("connectors --install io.debezium:debezium-connector-postgres:3.7.1.Final")
                    .awaitExit(0);
            writePipeline("""
                    connector.class=io.debezium.connector.postgresql.PostgresConnector
                    database.hostname=127.0.0.1
                    database.port=%d
                    database.user=splashdam
                    database.dbname=postgres
                    plugin.name=pgoutput
                    topic.prefix=db
                    transforms=id
                    """.formatted(postgres.port()), 20_000);

            // Only the end of the snapshot can end this wait in time.
            var first = machine.start(SERVE + " --set source.db.end.quiet.ms=3600000");
            eventually(() -> assertThat(machine.lines("lines")).containsExactly("20000"));
            first.stop();

            machine.start("recalculate p.properties --embedded data --all --resend out")
                    .awaitExit(0);
            assertThat(machine.lines("lines")).containsExactly("20000", "20000");

            Tables.execute(database, "INSERT INTO numbers VALUES (20001)");
            Files.writeString(machine.directory.resolve("events.csv"), "20001\n", StandardOpenOption.APPEND);
            machine.start(SERVE);
            eventually(() -> assertThat(machine.lines("lines")).hasSize(3));
            assertThat(machine.lines("lines")).endsWith("20001");
        }
    }

    private void writePipeline(String plugin, int event) throws IOException {
        machine.write("events.csv", "id", String.valueOf(event));
        machine.write(
                "p.properties",
                "app=" + Lookup.class.getName(),
                "classpath=" + Path.of("target/test-classes").toAbsolutePath(),
                "topic.events.partitions=3",
                "source.events.type=log",
                "source.events.path=events.csv",
                "source.events.format=csv",
                "source.events.key=id",
                "source.events.topic=events",
                plugin.replaceAll("(?m)^", "source.db."),
                "source.db.writes=db.public.numbers",
                "source.db.transforms.id.type=org.apache.kafka.connect.transforms.ExtractField$Key",
                "source.db.transforms.id.field=id",
                "sink.out." + TestPlugins.SINK,
                "sink.out.topics=found",
                "sink.out.file=lines",
                "connect." + TestPlugins.STRINGS,
                "connect.key.converter=org.apache.kafka.connect.storage.StringConverter",
                "connect.offset.flush.interval.ms=100");
    }
}
