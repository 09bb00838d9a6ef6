package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Delivers the files of a table of latest values out of their order. */
class LateRowsTest extends DataFilesFixture {
    private void deliver(String name, int cents, DataFiles feed) throws IOException {
        write("in/" + name, "id,cents\ntea," + cents + "\n");
        run(TestSource.of(feed).asTable());
    }

    private DataFiles prices() {
        return feed("in/*").as(CsvLines.of("id"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileThatArrivesAfterALaterOneRaisesAQuestion(boolean isInbox) throws IOException {
        DataFiles feed = isInbox ? prices().movingTo(path("done")) : prices();
        deliver("03-01", 100, feed);
        deliver("03-03", 300, feed);
        Files.deleteIfExists(path("in/03-01"));
        Files.deleteIfExists(path("in/03-03"));

        assertThatThrownBy(() -> deliver("03-02", 200, feed))
                .hasMessageContainingAll("03-02 has arrived after", "03-03", "order=arrival");
        assertThat(topic().getLast()).contains("300");

        run(TestSource.of(feed.inOrderOfArrival()).asTable());
        assertThat(topic().getLast()).contains("200");
    }

    @Test
    void anOlderCopyOfAFileRaisesAQuestion() throws IOException {
        deliver("prices", 100, prices());
        deliver("prices", 250, prices());
        FileTime read = Files.getLastModifiedTime(path("in/prices"));
        write("in/prices", "id,cents\ntea,100\n");
        Files.setLastModifiedTime(path("in/prices"), FileTime.fromMillis(read.toMillis() - 60_000));
        TestSource table = TestSource.of(prices()).asTable();

        assertThatThrownBy(() -> run(table)).hasMessageContainingAll("prices is older than", "touch");
        assertThat(topic().getLast()).contains("250");

        Files.setLastModifiedTime(path("in/prices"), FileTime.fromMillis(read.toMillis() + 1));
        run(table);
        assertThat(topic().getLast()).contains("100");
    }

    /** Reads the files as a table, or as events for a sink that upserts. */
    private TestSource rows(DataFiles feed, boolean isTable) {
        return isTable ? TestSource.of(feed).asTable() : TestSource.of(feed).withRepeats(Repeats.REPLACE);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void aPriceCanReturnToThatOfAnArchivedFile(boolean isTable, boolean isByArrival) throws IOException {
        List<Integer> cents = List.of(50, 100, 80, 100);
        for (int day = 0; day < cents.size(); day++) {
            Files.deleteIfExists(path("in/" + (day - 2)));
            write("in/" + day, "id,cents\ntea," + cents.get(day) + "\n");
            run(rows(isByArrival ? prices().inOrderOfArrival() : prices(), isTable));

            assertThat(topic().getLast()).contains("\"" + cents.get(day));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOrderOfArrivalIgnoresTheNames(boolean isTable) throws IOException {
        TestSource source = rows(prices().inOrderOfArrival(), isTable);
        int cents = 0;
        for (String names : List.of("tue", "wed", "thu", "sat fri")) {
            for (String name : names.split(" ")) {
                write("in/" + name, "id,cents\ntea," + ++cents + "\n");
                Files.setLastModifiedTime(path("in/" + name), FileTime.fromMillis(cents * 1000L));
            }
            run(source);

            assertThat(topic().getLast()).contains("\"" + cents);
        }
    }

    @Test
    void aFileThatIsExportedAgainDoesNotTurnLaterPricesIntoCorrections() throws IOException {
        TestSource source = rows(prices(), false);
        for (String lines : List.of("1 tea,100", "1 cup,5 tea,100", "2 tea,200", "3 tea,300")) {
            write("in/" + lines.charAt(0), ("id,cents" + lines.substring(1)).replace(' ', '\n') + "\n");
            run(source);
        }
        assertThat(topic()).hasSize(4);

        write("in/1", "id,cents\ntea,100\n");
        assertThatThrownBy(() -> run(rows(prices().withoutIds(), false))).hasMessageContaining("has arrived after");
    }

    @Test
    void aLaterFileThatIsStillThereWins() throws IOException {
        deliver("03-03", 300, prices());

        deliver("03-02", 200, prices());

        assertThat(topic()).singleElement().asString().contains("300");
    }

    @Test
    void anEarlierFileThatStaysDoesNotUndoAnArchivedOne() throws IOException {
        deliver("base", 100, prices());
        deliver("delta-1", 200, prices());
        Files.delete(path("in/delta-1"));
        run(TestSource.of(prices()).asTable());
        write("in/delta-2", "id,cents\ncup,900\n");

        run(TestSource.of(prices()).asTable());

        assertThat(topic())
                .hasSize(3)
                .filteredOn(row -> row.contains("tea"))
                .last()
                .asString()
                .contains("200");
    }
}
