package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.InputReview;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FileTablesTest extends DataFilesFixture {
    private TestSource table() {
        return TestSource.of(files("*.csv").as(CsvLines.of("id"))).asTable();
    }

    /** Returns the new records as {@code key=city}, and tombstones as {@code key=}. */
    private List<String> changes(List<String> values) {
        return IntStream.range(0, values.size())
                .mapToObj(i -> out.keys.get(i) + "="
                        + (values.get(i) == null ? "" : values.get(i).split("\"", -1)[7]))
                .toList();
    }

    @Test
    void anEditBecomesDeletedChangedAndNewRows() throws IOException {
        write("a.csv", "id,city\n1,Oslo\n2,Rome\n3,Bonn\n2,Pisa\n");
        write("b.csv", "id,city\n3,Kiel\n");
        assertThat(changes(run(table()))).containsExactly("1=Oslo", "2=Pisa", "3=Kiel");
        assertNoFindings(table());
        write("a.csv", "id,city\n2,Pisa\n3,Bonn\n4,Graz");
        Files.delete(path("b.csv"));

        assertThat(changes(run(table()))).containsExactly("1=", "3=Bonn", "4=Graz");
    }

    @Test
    void aRevisionIsReportedBeforeAndAfterItIsReadUntilItIsAccepted() throws IOException {
        write("a.csv", "id,city\n1,Oslo\n");
        run(table());
        Files.move(path("a.csv"), path("b.csv"));
        assertNoFindings(table());
        assertThat(run(table())).isEmpty();
        append("b.csv", "2,Rome\n");
        assertThat(review(table()).revisions()).containsExactly(path("b.csv") + " has other rows");
        run(table());
        assertThat(review(table()).revisions()).containsExactly(path("b.csv") + " has other rows");
        append("b.csv", "3,Bonn\n");

        accept(table());

        assertNoFindings(table());
        assertThat(changes(run(table()))).containsExactly("3=Bonn");
        assertNoFindings(table());
    }

    @Test
    void theTableIsNotEmptiedIfNoFileIsLeft() throws IOException {
        write("a.csv", "id,city\n1,Oslo\n");
        run(table());
        Files.delete(path("a.csv"));

        assertThatThrownBy(() -> run(table())).hasMessageContainingAll("no file matches", "keeps its rows");
        assertThat(review(table()).obstacles()).hasSize(1);
        assertThat(review(table()).edits()).isEmpty();
    }

    @Test
    void aBadRowIsReportedOnce() throws IOException {
        write("a.csv", "id,city\n1,Oslo\nbad\n");
        run(table());
        append("a.csv", "2,Rome\n");

        assertThat(changes(run(table()))).containsExactly("2=Rome");
        assertThat(out.rejected).singleElement().asString().contains("a.csv line 3");
    }

    @Test
    void anotherKeyReplacesTheRows() throws IOException {
        write("a.csv", "id,city\n1,Oslo\n");
        run(table());

        assertThat(changes(run(
                        TestSource.of(files("*.csv").as(CsvLines.of("city"))).asTable())))
                .containsExactly("1=", "Oslo=Oslo");
    }

    @Test
    void aServiceReadsAppendedRowsAtOnceAndWaitsForARewrittenFile() throws IOException {
        write("a.csv", "id,city\n1,Oslo\n");
        try (Polled source = TestSource.of(table()).open(Map.of())) {

            assertThat(changes(follow(source, 0))).containsExactly("1=Oslo");
            assertThat(source.hasBacklog()).isFalse();
            append("a.csv", "2,Rome\n3,Bo");
            assertThat(changes(follow(source, 400))).containsExactly("2=Rome");
            assertThat(follow(source, 4000)).isEmpty();
            append("a.csv", "nn");
            assertThat(changes(follow(source, 60_000))).containsExactly("3=Bonn");
            write("a.csv", "");
            assertThat(follow(source, 600_000)).isEmpty();
            append("a.csv", "id,city\n1,Oslo\n");
            assertThat(follow(source, 4000)).isEmpty();
            append("a.csv", "3,Bonn\n4,Salzburg\n");
            assertThat(changes(follow(source, 4000))).containsExactly("2=", "4=Salzburg");
        }
        assertThat(review(table()).revisions()).hasSize(1);
    }

    @Test
    void theOffsetsOfTheOtherModeAreAnEdit() throws IOException {
        DataFiles events = files("*.csv").as(CsvLines.of("id"));
        write("a.csv", "id,city\n1,Oslo\n");
        run(events);
        assertThat(review(table()).edits()).singleElement().asString().contains("is now read as a table");
        assertThatThrownBy(() -> run(table())).hasMessageContainingAll("is now read as a table", "recalculate");
        accept(table());
        assertThat(changes(run(table()))).containsExactly("1=Oslo");
        assertNoFindings(table());

        assertThat(review(events).edits()).singleElement().asString().contains("is now read as events");
        assertThatThrownBy(() -> run(events)).hasMessageContaining("is now read as events");
        accept(events);
        assertThat(run(events)).isEmpty();
        assertNoFindings(events);
    }

    @Test
    void aFeedKeepsTheRowsThatHaveVanished() throws IOException {
        TestSource feed = TestSource.of(feed("*.csv").as(CsvLines.of("id"))).asTable();
        write("a.csv", "id,city\n1,Oslo\n2,Rome\n");
        run(feed);
        write("a.csv", "");
        assertThat(run(feed)).isEmpty();
        Files.delete(path("a.csv"));
        assertThat(run(feed)).isEmpty();
        assertNoFindings(feed);
        write("a.csv", "id,city\n2,Rome\n3,Bonn\n");
        assertThat(changes(run(feed))).containsExactly("3=Bonn");
        write("a.csv", "id,city\n3,Kiel\n");

        assertThat(changes(run(feed))).containsExactly("3=Kiel");
        assertNoFindings(feed);
        assertThat(review(feed).kind()).isEqualTo(InputReview.Kind.KEYED_FEED);
        assertThat(out.offsets).doesNotContainKeys("=1", "=2");
        assertThat(review(table()).edits()).singleElement().asString().contains("is now a mirror");
    }

    @Test
    void allRecordsNameTheirSourceAlsoAfterAChangeOfTheMode() throws IOException {
        DataFiles events = files("*.csv").as(CsvLines.of("id"));
        write("a.csv", "id,city\n1,Oslo\n");
        run(events);
        accept(table());
        run(table());
        write("a.csv", "id,city\n2,Rome\n");
        run(table());

        assertThat(out.records).hasSize(4).allMatch(review(table()).isReplaced());
        assertThat(out.records).allMatch(review(events).isReplaced());
        assertThat(out.records)
                .noneMatch(TestSource.of(table()).review(Map.of()).isReplaced());
    }
}
