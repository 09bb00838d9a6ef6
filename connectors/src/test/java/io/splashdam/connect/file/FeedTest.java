package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Overwrites the file of a feed of events. Each word is a line. */
class FeedTest extends DataFilesFixture {
    private DataFiles feed() {
        return feed("*");
    }

    private void export(String words) throws IOException {
        write("a", words.isBlank() ? "" : words.strip().replace(' ', '\n') + "\n");
    }

    private void runAll(String exports) throws IOException {
        for (String words : exports.split("/", -1)) {
            export(words);
            assertNoFindings(feed());
            run(feed());
        }
    }

    private void assertTopic(String words) {
        assertThat(String.join(" ", topic())).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rolling                     | 1 2 3 / 2 3 4 / 3 4 5                   | 1 2 3 4 5
            newest first                | 3 2 1 / 4 3 2 / 5 4 3                   | 3 2 1 4 5
            a late row                  | 1 2 3 / 2 x 3 4 / x 3 4 5 / 4 5 6       | 1 2 3 x 4 5 6
            daily                       | 1 / 2 / 3                               | 1 2 3
            sorted again                | 1 2 3 / 3 x 1 2 / 1 2 4                 | 1 2 3 x 4
            sorted by another column    | 3 1 4 2 / 3 5 4 6 / 7 5 8 6             | 3 1 4 2 5 6 7 8
            a late row at the beginning | 1 2 3 / x 2 3 4                         | 1 2 3 x 4
            identical lines             | 1 1 2 / 1 2 2 3                         | 1 1 2 2 3
            empty                       | 1 2 3 / / / 2 3 4                       | 1 2 3 4
            half-written                | 1 2 3 / 2 / 2 3 4                       | 1 2 3 4
            half-written, newest first  | 3 2 1 / 4 / 4 3 2 / 5 / 6 5 4 3         | 3 2 1 4 5 6
            put back                    | 1 2 3 / 2 3 4 / 1 2 3 / 3 4 5           | 1 2 3 4 5
            put back much later         | 1 / 2 / 3 / 4 / 5 / 6 / 7 / 1 / 7 8     | 1 2 3 4 5 6 7 8
            """)
    void anOverwrittenFileDeliversItsNewRecords(String kind, String exports, String expected) throws IOException {
        runAll(exports);
        assertTopic(expected);

        reread(feed());
        assertThat(topic()).as(kind).containsExactlyInAnyOrder(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1,a 2,a 3,a 4,a       | 2,a 3,c 4,a 5,a | 1,a 2,a 3,a 4,a 5,a | 1,a 2,a 3,c 4,a 5,a
            1,a 2,a 3,a           | 2,a 3,c 4,a     | 1,a 2,a 3,a 4,a     | 1,a 2,a 3,c 4,a
            1,a 2,a 3,a           | 2,c 3,a 4,a     | 1,a 2,a 3,a 4,a     | 1,a 2,c 3,a 4,a
            3,a 2,a 1,a           | 4,a 3,c 2,a     | 3,a 2,a 1,a 4,a     | 1,a 4,a 3,c 2,a
            1,a 2,a / 2,a 3,a 4,a | 2,a 3,c 4,a     | 1,a 2,a 3,a 4,a     | 1,a 2,a 3,c 4,a
            3,a 1,a 2,a           | 5,a 2,a 4,a 3,c | 3,a 1,a 2,a 5,a 4,a | 1,a 5,a 2,a 4,a 3,c
            """)
    void anEditStopsTheSourceUntilItIsAnswered(String exports, String edited, String accepted, String reread)
            throws IOException {
        runAll(exports);
        export(edited);
        assertThat(review(feed()).edits()).singleElement().asString().contains("a was edited");
        assertThatThrownBy(() -> run(feed())).hasMessageContainingAll("a was edited", "reread", "accept");
        assertThat(out.values).isEmpty();

        accept(feed());
        runAll(edited);
        assertTopic(accepted);
        runAll(edited.substring(4) + " / " + edited);
        assertTopic(accepted);

        out.records.clear();
        out.offsets.clear();
        runAll(exports);
        export(edited);
        reread(feed());
        assertTopic(reread);
        assertNoFindings(feed());
    }

    @Test
    void theMessageShowsTheLines() throws IOException {
        runAll("1,a 2,a 3,a 4,a");
        export("2,a 3,c 4,a 5,a");

        assertThat(review(feed()).edits())
                .containsExactly(path("a") + " was edited (gone: line 3 3,a; new: line 2 3,c)");
    }

    @Test
    void keysTellACorrectionFromANewRecordBesideIt() throws IOException {
        DataFiles feed = feed().as(CsvLines.of("id"));
        export("id,n 1,a 2,a 3,a");
        run(feed);
        export("id,n 2,a 9,late 3,b 4,a");

        accept(feed);

        run(feed);
        assertThat(out.keys).containsExactly("9", "4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a rare value     | s,at,temp a,1,20 a,2,21 a,3,21                 | s,at,temp a,2,21 a,3,21 a,4,20                 | 4
            several sensors  | at,id,temp 1,a,20 1,b,21 2,a,21                | at,id,temp 2,a,21 3,a,20                       | 4
            a regular buyer  | by,id,town ann,1,x bob,2,y bob,3,y             | by,id,town bob,2,y bob,3,y ann,4,x             | 4
            a common amount  | id,by,n 1,ann,5 2,ann,6                        | id,by,n 2,ann,6 3,ann,5                        | 3
            ids that restart | id,at,n 1,mon,5 2,mon,6                        | id,at,n 1,tue,7 2,tue,8                        | 4
            a stock list     | day,id,n 2027-02-01,a,5 2027-02-01,b,6         | day,id,n 2027-02-02,a,5 2027-02-02,b,6         | 4
            a single record  | id,at,n a,mon,5                                | id,at,n a,tue,5                                | 2
            """)
    void similarRecordsWithoutACommonIdAreNoCorrections(String kind, String first, String second, int records)
            throws IOException {
        DataFiles feed = feed().as(CsvLines.of(first.substring(0, first.indexOf(','))));
        export(first);
        run(feed);
        export(second);

        run(feed);

        assertThat(topic()).as(kind).hasSize(records);
    }

    @Test
    void aTimeIdentifiesARecordIfNoColumnIsUnique() throws IOException {
        runAll("2027-02-01,a,5 2027-02-01,b,5 2027-02-02,a,5");
        export("2027-02-02,a,6 2027-02-03,a,5");

        reread(feed());

        assertTopic("2027-02-01,a,5 2027-02-01,b,5 2027-02-02,a,6 2027-02-03,a,5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherFormatOfTimesIsAnEdit(boolean isAccepted) throws IOException {
        DataFiles feed = feed().as(CsvLines.of("sku"));
        export("id,sku,at,n 1,p,2027-02-01T10:00:00Z,1 2,p,2027-02-02T10:00:00Z,1 3,p,2027-02-03T10:00:00Z,1");
        run(feed);
        export(
                "id,sku,at,n 2,p,2027-02-02T10:00:00.000Z,1 3,p,2027-02-03T10:00:00.000Z,1 4,p,2027-02-04T10:00:00.000Z,1");
        assertThatThrownBy(() -> run(feed)).hasMessageContainingAll("was edited", "02T10:00:00Z", "02T10:00:00.000Z");

        if (isAccepted) {
            accept(feed);
            run(feed);
        } else {
            reread(feed);
        }

        assertThat(topic()).hasSize(4).filteredOn(row -> row.contains(".000Z")).hasSize(isAccepted ? 1 : 3);
    }

    @Test
    void aNewColumnDoesNotDeliverTheOldLinesAgain() throws IOException {
        DataFiles feed = feed().as(CsvLines.of("id"));
        export("id 1 2 3");
        run(feed);
        export("id,n 2,a 3,a 4,a");
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("has other columns");

        accept(feed);

        run(feed);
        assertThat(out.keys).containsExactly("4");
        export("id,n 3,a 4,a 5,a");
        run(feed);
        assertThat(out.keys).containsExactly("5");
    }

    @Test
    void aLineThatIsGoneStaysWhenTheFileIsReadAgain() throws IOException {
        runAll("1 2 3 4 / 2 4");
        assertTopic("1 2 3 4");

        reread(feed());

        assertTopic("1 3 2 4");
    }

    @Test
    void anArchivedFileKeepsItsRecordsAndIsRecognizedIfItReturns() throws IOException {
        write("old", "0\n");
        runAll("1 2");
        Files.delete(path("old"));
        assertNoFindings(feed());

        reread(feed());
        write("returned", "0\n");
        run(feed());

        assertTopic("0 1 2");
    }

    @Test
    void aBadLineIsReportedOnce() throws IOException {
        DataFiles feed = feed().as(CsvLines.of("id"));
        for (String words : List.of("id,n 1,a bad 2,a", "id,n bad 2,a worse 3,a", "id,n worse 3,a 4,a")) {
            export(words);
            run(feed);
        }

        assertThat(topic()).hasSize(4);
        assertThat(out.rejected).hasSize(2);
    }

    @Test
    void aCompressedExportRolls() throws IOException {
        writeGzip("a.gz", "1\n2\n");
        run(feed());
        writeGzip("a.gz", "2\n3\n");

        assertThat(run(feed())).containsExactly("3");
    }

    @Test
    void recordsThatHaveExpiredAreNotDeliveredAgain() throws IOException {
        runAll("3 2 1");
        out.records.subList(1, 3).clear();
        export("4 3 2 1");
        assertThatThrownBy(() -> run(feed())).hasMessageContaining("the topic no longer has 2 of the records");

        accept(feed());

        runAll("4 3 2 1 / 5 4 3 2 1");
        assertTopic("3 4 5");
    }

    @Test
    void aMirrorCanBecomeAFeedButNotTheReverse() throws IOException {
        export("1 2");
        run(files("*"));
        runAll("2 3");
        assertTopic("1 2 3");

        assertThat(review(files("*")).edits()).singleElement().asString().contains("is now a mirror");
        accept(files("*"));
        assertNoFindings(files("*"));
    }

    @Test
    void aServiceFollowsAnOverwrittenFileAndPausesAtACorrection() throws IOException {
        export("1,a 2,a 3,a");
        try (Source source = TestSource.of(feed()).open(out)) {
            follow(source, 400);
            export("2,a");
            assertThat(follow(source, 60_000)).isEmpty();
            append("a", "3,a\n4,a\n");
            assertThat(follow(source, 400)).containsExactly("4,a");
            append("a", "5,a\n");
            assertThat(follow(source, 400)).containsExactly("5,a");
            export("3,a 4,c 5,a 6,a");
            assertThat(follow(source, 4000)).isEmpty();

            assertThatThrownBy(() -> follow(source, 60_000)).hasMessageContaining("was edited");
        }
    }
}
