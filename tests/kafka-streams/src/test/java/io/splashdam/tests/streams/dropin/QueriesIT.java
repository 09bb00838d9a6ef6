package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.example.dropin.QueriedApplication;
import org.example.dropin.QueryPrograms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same compiled interactive queries with both libraries. */
class QueriesIT {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "everyQueryOnEveryStore",
                "changelogsOfStoresWithHeaders",
                "serdesOfOrdinaryStores",
                "tablesWithHeaders",
                "everyQueryOnOwnStores"
            })
    void driversObserveTheSame(String method) throws Exception {
        List<?> expected = (List<?>) QueryPrograms.class.getMethod(method).invoke(null);

        assertThat(expected).isNotEmpty();
        assertThat(Library.SPLASHDAM.call(QueryPrograms.class, method)).isEqualTo(expected);
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"queries", "isolation", "standby"})
    void applicationsObserveTheSame(String scenario, @TempDir Path temp) throws Exception {
        List<String> expected = observed(Library.APACHE, scenario, temp);

        assertThat(observed(Library.SPLASHDAM, scenario, temp)).isNotEmpty().containsExactlyElementsOf(expected);
    }

    /** Kafka Streams does not know the position of a restored store. */
    @Tag("soak")
    @Test
    void positionSurvivesARestartAndWaitsForCaches(@TempDir Path temp) throws Exception {
        assertThat(observed(Library.SPLASHDAM, "restart", temp))
                .containsExactly(
                        "one cached: {0=1 at Position{position={in={0=0}}}} global null",
                        "one behind: {0=NOT_UP_TO_BOUND at Position{position={}}} global null",
                        "two cached: {0=1 at Position{position={in={0=0}}}} global null",
                        "two behind: {0=1! at Position{position={in={0=0}}}} global null");
    }

    /** Kafka Streams does not know the position of a standby. */
    @Tag("soak")
    @Test
    void standbyReachesABound(@TempDir Path temp) throws Exception {
        assertThat(observed(Library.SPLASHDAM, "standbyPosition", temp))
                .filteredOn(line -> line.startsWith("with a bound"))
                .hasSize(2)
                .containsOnly(
                        "with a bound: {0=1 at Position{position={in={0=0}}}, 1=2 at Position{position={in={1=0}}}} global null");
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(Library.class)
    void theOtherLibraryRestoresUpgradedStoresWithHeaders(Library writer, @TempDir Path temp) throws Exception {
        Library reader = writer == Library.APACHE ? Library.SPLASHDAM : Library.APACHE;
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            String bootstrap = new Topics(splashdam.listen(0)).bootstrap();
            List<String> written = run(writer, "upgradeToHeaders", bootstrap, temp);

            assertThat(written)
                    .hasSize(6)
                    .allMatch(line -> line.startsWith("old") ? line.contains("=1,") : line.contains("key = store"));
            assertThat(run(reader, "restoreHeaders", bootstrap, temp)).isEqualTo(written);
        }
    }

    private static List<String> observed(Library library, String scenario, Path temp) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data-" + library))) {
            return run(library, scenario, new Topics(splashdam.listen(0)).bootstrap(), temp);
        }
    }

    private static List<String> run(Library library, String scenario, String bootstrap, Path temp) throws Exception {
        Path directory = temp.resolve(library.name());
        Path result = directory.resolve("observed");
        try (Program program = new Program(
                library.classPath(),
                directory,
                QueriedApplication.class.getName(),
                bootstrap,
                scenario,
                result.toString())) {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
        }
        return Files.readAllLines(result);
    }
}
