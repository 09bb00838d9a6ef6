package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recalculates with a class that needs a column which the table has got after its rows were read. */
class NewColumnIT extends ShopFixture {
    private boolean isLarge = true;

    record Town(String city) {}

    record Located(String city, String land) {
        String text() {
            return city + " " + land;
        }
    }

    record MaybeLocated(String city, Optional<String> land) {}

    @BeforeEach
    void createTable() throws SQLException {
        execute(
                "CREATE TABLE towns (id INTEGER PRIMARY KEY, city TEXT)",
                "INSERT INTO towns VALUES (1, 'Oslo'), (2, 'Bergen')");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTableIsReadAgainIfThatLosesNothing(boolean hasIds) throws Exception {
        isLarge = hasIds;
        run(listing(Town.class, Town::city));
        addColumn();

        assertThat(run(listing(Located.class, Located::text)).recalculation().parts())
                .contains("source.towns");

        assertThat(results()).containsExactly("Bergen NO", "Oslo NO");
        assertThat(run(listing(Located.class, Located::text)).recalculation().parts())
                .isEmpty();
    }

    @Test
    void changedRowsAreAQuestionThatOneCommandAnswers() throws Exception {
        run(listing(Town.class, Town::city));
        addColumn();
        execute("UPDATE towns SET city = 'Bodo' WHERE id = 2");
        PipelineBuilder located = listing(Located.class, Located::text);

        assertThat(failure(located)).hasMessageContainingAll("1 earlier version", ".allow(\"source.towns\")");
        assertThat(results()).containsExactly("Bergen", "Oslo");

        recalculate(located, new RecalculateOptions().allow("source.towns"));
        assertThat(results()).containsExactly("Bodo NO", "Oslo NO");
    }

    @Test
    void aJoinedTableIsAQuestionBecauseItsPresentRowsWouldApplyToAllEvents() throws Exception {
        isLarge = false;
        splashdam.client().createTopic("visits", 1, Map.of());
        try (var visits = TopicWriter.of(splashdam, "visits", Serdes.String(), Serdes.String())) {
            visits.write("1", "ann").join();
        }
        run(joining(Town.class, Town::city));
        addColumn();
        PipelineBuilder located = joining(Located.class, Located::text);

        assertThat(failure(located)).hasMessageContainingAll("land", "all earlier events", ".allow(\"source.towns\")");
        assertThat(results()).containsExactly("Oslo");

        recalculate(located, new RecalculateOptions().allow("source.towns"));
        assertThat(results()).containsExactly("Oslo NO");
    }

    @Test
    void aDeletedRowNeedsAnOptionalAndTheResultsStayUntilThen() throws Exception {
        run(listing(Town.class, Town::city));
        addColumn();
        execute("DELETE FROM towns WHERE id = 1");

        assertThat(failure(listing(Located.class, Located::text))).hasMessageContainingAll("land", "Optional");
        assertThat(results()).containsExactly("Bergen", "Oslo");

        recalculate(
                listing(
                        MaybeLocated.class,
                        town -> town.city() + " " + town.land().orElse("?")),
                new RecalculateOptions().reread("towns"));
        assertThat(results()).containsExactly("Bergen NO", "Oslo ?");
    }

    @Test
    void aNewApplicationNamesTheCommandThatReadsTheTableAgain() throws Exception {
        run(source());
        addColumn();
        PipelineBuilder located = listing(Located.class, Located::text);

        assertThat(failure(located)).hasMessageContainingAll("land", "reread(");

        recalculate(located, new RecalculateOptions().reread("towns"));
        assertThat(results()).containsExactly("Bergen NO", "Oslo NO");
    }

    private void addColumn() throws SQLException {
        execute("ALTER TABLE towns ADD COLUMN land TEXT DEFAULT 'NO'");
    }

    private PipelineBuilder source() {
        Database origin = Database.at("jdbc:sqlite:" + input.directory.resolve("shop.db"));
        return Pipeline.builder("shop")
                .set("state.dir", input.directory.resolve("state"))
                .source("towns", isLarge ? JdbcSource.of(origin, "towns", "id") : JdbcTableSource.of(origin, "towns"))
                .recalculateOnChange();
    }

    private <T> PipelineBuilder listing(Class<T> row, Function<T, String> text) {
        return source().application(
                        "list",
                        builder -> builder.withTypes(row).stream("towns", Consumed.of(row))
                                .mapValues(town -> text.apply(town))
                                .to("results"));
    }

    private <T> PipelineBuilder joining(Class<T> row, Function<T, String> text) {
        return source().application("join", builder -> {
            var towns = builder.withTypes(row).table("towns", Consumed.of(row));
            builder.stream("visits", Consumed.of(String.class))
                    .join(towns, (_, town) -> text.apply(town))
                    .to("results");
        });
    }

    private List<String> results() {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(splashdam, "results", Serdes.String(), Serdes.String(), (_, value) -> values.add(value));
        return values.stream().sorted().toList();
    }

    private void execute(String... statements) throws SQLException {
        try (Connection database = input.connect()) {
            for (String sql : statements) {
                database.createStatement().execute(sql);
            }
        }
    }
}
