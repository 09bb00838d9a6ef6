package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.format.CsvLines;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
