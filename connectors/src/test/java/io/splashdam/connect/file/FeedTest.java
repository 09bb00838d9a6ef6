package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Delivers exports to a feed of events. Each word is a line, and a slash begins the next export. */
class FeedTest extends DataFilesFixture {
    private static final String QUESTION = "cannot tell which lines are new";

    private DataFiles feed;
    private String header = "id,n";

    /** If this is true, each export has a name of its own. Otherwise it overwrites the file a. */
    private boolean hasNewNames;

    private int exports;

    @BeforeEach
    void createFeed() {
        feed = feed("*").as(CsvLines.of(null));
    }

    private void export(String words) throws IOException {
        String lines = Stream.of(words.split(" "))
                .filter(word -> !word.isEmpty())
                .map(word -> (word.matches("\\w") ? word + ",a" : word) + "\n")
                .collect(Collectors.joining());
        write(hasNewNames ? "a" + (100 + exports++) : "a", header + "\n" + lines);
    }

    private void runAll(String all) throws IOException {
        for (String words : all.split("/", -1)) {
            export(words);
            assertThat(review(feed).edits()).isEmpty();
            run(feed);
        }
    }

    /** Returns the lines of the topic in the form of the exports. */
    private List<String> lines() {
        return topic().stream()
                .map(json -> json.replaceAll("\"[^\"]*\":|[{}\"]", "").replaceAll(",a$", ""))
                .toList();
    }

    private void assertTopic(String words) {
        assertThat(String.join(" ", lines())).isEqualTo(words);
    }

    private void assertQuestion(String problem) {
        List<String> before = topic();
        assertThatThrownBy(() -> run(feed)).hasMessageContainingAll(problem, QUESTION, "id=COLUMNS", "id=none");
        assertThat(topic()).isEqualTo(before);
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
            empty                       | 1 2 3 / / / 2 3 4                       | 1 2 3 4
            half-written                | 1 2 3 / 2 / 2 3 4                       | 1 2 3 4
            half-written, newest first  | 3 2 1 / 4 / 4 3 2 / 5 / 6 5 4 3         | 3 2 1 4 5 6
            put back                    | 1 2 3 / 2 3 4 / 1 2 3 / 3 4 5           | 1 2 3 4 5
            put back much later         | 1 / 2 / 3 / 4 / 5 / 6 / 7 / 1 / 7 8     | 1 2 3 4 5 6 7 8
            serial numbers              | 100,a 149,a / 150,a 1,a / 199,a 150,a   | 100 149 150 1 199
            an id that pandas has read  | 1 2 / 2.0,a 3                           | 1 2 3
            """)
    void eachEventArrivesOnceWhateverTheNamesOfTheFiles(String kind, String all, String expected) throws IOException {
        for (boolean isRenamed : List.of(false, true)) {
            hasNewNames = isRenamed;
            feed = feed(isRenamed ? "a1*" : "a").as(CsvLines.of(null));
            out.records.clear();
            out.offsets.clear();
            runAll(all);
            assertTopic(expected);

            reread(feed);
            assertThat(lines().stream().map(line -> line.replace(".0", "")))
                    .as(kind)
                    .containsExactlyInAnyOrder(expected.split(" "));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 1 2 3 4     | 2 3,c 4 5 | 1 2 3 4 5 | 1 2 3,c 4 5
            false | 1 2 3       | 2 3,c 4   | 1 2 3 4   | 1 2 3,c 4
            false | 1 2 3       | 2,c 3 4   | 1 2 3 4   | 1 2,c 3 4
            false | 3 2 1       | 4 3,c 2   | 3 2 1 4   | 1 4 3,c 2
            false | 1 2 / 2 3 4 | 2 3,c 4   | 1 2 3 4   | 1 2 3,c 4
            false | 1 / 2 / 3   | 4 1,c     | 1 2 3 4   | 2 3 4 1,c
            true  | 1 2 3       | 2 3,c 4   | 1 2 3 4   | 1 2 3,c 4
            true  | 1 2 / 2 3   | 4 1,c     | 1 2 3 4   | 2 3 4 1,c
            """)
    void aCorrectionStopsTheSourceUntilItIsAnswered(
            boolean isRenamed, String all, String corrected, String accepted, String reread) throws IOException {
        hasNewNames = isRenamed;
        runAll(all);
        export(corrected);
        assertThatThrownBy(() -> run(feed)).hasMessageContainingAll("corrects 1 event", "reread", "accept");
        assertThat(review(feed).edits()).singleElement().asString().contains("corrects 1 event");
        Map<String, String> stopped = Map.copyOf(out.offsets);
        List<SourceRecord> records = List.copyOf(out.records);

        accept(feed);
        run(feed);
        assertTopic(accepted);
        if (!isRenamed) {
            runAll(corrected.substring(corrected.indexOf(' ')) + " / " + corrected);
            assertTopic(accepted);
        }

        out.records.retainAll(records);
        out.offsets.clear();
        out.offsets.putAll(stopped);
        reread(feed);
        assertTopic(reread);
        assertNoFindings(feed);
        runAll(corrected + " 9");
        assertTopic(reread + " 9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a100", "a100-fixed", "a0"})
    void theLineThatHasArrivedLastWinsInEachNewReading(String name) throws IOException {
        hasNewNames = true;
        runAll("1 2 / 2 3");
        write(name, "id,n\n1,a\n2,c\n");
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("corrects 1 event");

        for (int i = 0; i < 2; i++) {
            reread(feed);
            assertThat(lines()).containsExactlyInAnyOrder("1", "2,c", "3");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stays", "returns"})
    void anOldFileDoesNotUndoACorrectionWhoseFileIsGone(String oldFile) throws IOException {
        hasNewNames = true;
        runAll("1");
        if (oldFile.equals("returns")) {
            Files.delete(path("a100"));
        }
        answerWithReread("1,c 2");
        Files.delete(path("a101"));
        write("a100", "id,n\n1,a\n");
        run(feed);

        answerWithReread("2,c");
        assertThat(lines()).containsExactlyInAnyOrder("1,c", "2,c");

        answerWithReread("3 1");
        reread(feed);
        assertThat(lines()).containsExactlyInAnyOrder("1", "2,c", "3");
    }

    private void answerWithReread(String words) throws IOException {
        export(words);
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("corrects 1 event");
        reread(feed);
    }

    @Test
    void anIgnoredLineStaysIgnored() throws IOException {
        hasNewNames = true;
        runAll("1 2");
        export("1,stale");
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("corrects 1 event");
        accept(feed);
        run(feed);
        Files.delete(path("a100"));

        answerWithReread("2,c");

        assertTopic("1 2,c");
    }

    @Test
    void newIdsNeedNoComparisonWithTheTopic() throws IOException {
        List<String> ids = IntStream.range(0, 1_000)
                .mapToObj(n -> (n % 2 == 0 ? "" : "o") + n * 7 % 1_000 + ",a")
                .toList();
        hasNewNames = true;
        export(String.join(" ", ids.subList(0, 500)));
        export(String.join(" ", ids.subList(500, 1_000)));
        export("x o y01,a y1,a");
        var readings = new AtomicInteger();

        try (Polled source = TestSource.of(feed)
                .withHistory((fromMs, receiver) -> {
                    readings.incrementAndGet();
                    out.read(fromMs, receiver);
                })
                .once()
                .open(out.offsets)) {
            while (!source.isExhausted()) {
                source.poll(out, 1 << 20);
            }
        }

        assertThat(topic()).hasSize(1_004);
        assertThat(readings).hasValue(0);
    }

    @Test
    void aCorrectionCanBeTakenBack() throws IOException {
        hasNewNames = true;
        for (String words : List.of("1 2", "1 2,c 3", "2 4")) {
            export(words);
        }
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("corrects 1 event");

        reread(feed);

        assertTopic("1 2 3 4");
    }

    @Test
    void aCorrectionMayChangeAllOtherFields() throws IOException {
        header = "ID,shop,count,cents";
        runAll("o1,s1,1,500 o2,s1,2,1000");
        export("o1,s1,1,500 o2,s2,3,1500");

        assertThat(review(feed).edits())
                .singleElement()
                .asString()
                .startsWith(
                        path("a")
                                + " corrects 1 event: line 3 changes shop from s1 to s2; line 3 changes count from 2 to 3; line 3 changes cents from 1000 to 1500");
    }

    @Test
    void aQuestionShowsEachChangedColumn() throws IOException {
        header = "id,start,hours";
        runAll("a,03-12,1 b,03-12,1 c,03-12,1 d,03-12,1");
        export("a,12.03.,1 b,12.03.,1 c,12.03.,1 d,12.03.,4");

        assertThatThrownBy(() -> run(feed))
                .hasMessageContainingAll(
                        "corrects 4 events",
                        "line 2 changes start from 03-12 to 12.03. (4 lines change this column)",
                        "line 5 changes hours from 1 to 4");
    }

    @ParameterizedTest
    @CsvSource({"false, 0001, 1", "true, 0001, 1", "true, 0, 000"})
    void anIdWithOtherLeadingZerosIsACorrection(boolean isRenamed, String id, String saved) throws IOException {
        hasNewNames = isRenamed;
        runAll("x / " + id + ",a");
        export(saved + ",a");
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("changes id from " + id + " to " + saved);

        reread(feed);

        assertTopic("x " + saved);
    }

    @Test
    void aColumnThatDiffersInEachExportCanBeIgnored() throws IOException {
        header = "id,exported_at";
        runAll("1,mon 2,mon");
        export("1,tue 2,tue 3,tue");
        assertThatThrownBy(() -> run(feed)).hasMessageContainingAll("exported_at from mon to tue", "name it in ignore");

        feed = feed.ignoring("exportedAt");

        run(feed);
        assertTopic("1,mon 2,mon 3,tue");
    }

    @Test
    void theOrderOfColumnsTheirSpellingEmptyOnesAndTheNameOfTheFileDoNotCount() throws IOException {
        feed = feed.withFileNameField("file");
        hasNewNames = true;
        header = "id,unit_price";
        runAll("1,5 2,6");
        header = "Unit Price,note,Id";

        runAll("6,,2 7,new,3");

        assertThat(topic()).hasSize(3);
    }

    @Test
    void theFirstNewLineOfAFileIsMarkedAsItsFirstRow() throws IOException {
        runAll("1 2 / 2 3 4");

        assertThat(out.records.stream().map(record -> LineHeader.isFirstRow(LineHeader.find(record.headers()))))
                .containsExactly(true, false, true, false);
    }

    @Test
    void aNewColumnDoesNotDeliverTheOldLinesAgain() throws IOException {
        runAll("1 2 3");
        header = "id,n,more";
        export("2,a,x 3,a,x 4,a,x");
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("more from nothing to x");

        accept(feed);

        runAll("2,a,x 3,a,x 4,a,x / 3,a,x 4,a,x 5,a,x");
        assertTopic("1 2 3 4,a,x 5,a,x");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | item,cents |      | tea,3 cup,9 | jam,4 tea,3 | its lines have no unique ids
            false | item,cents |      | tea,3 cup,9 | jam,4       | its lines have no unique ids
            true  | item,cents |      | tea,3 cup,9 | jam,4 tea,3 | line 3 equals a line of an earlier file
            true  | no,cents   | no   | o1,3 o2,9   | o3,4 o2,8   | line 3 has the key of a line of an earlier file
            true  | id,item    |      | 1,tea 1,cup | 2,tea 1,cup | line 3 equals a line of an earlier file
            true  | id,item    |      | ,pot 1,tea  | 2,cup 1,jam | line 3 has the id of a line of an earlier file
            false | id,item    |      | 1,tea 2,cup | 3,tea 3,cup | line 3 has the id of an earlier line of this file
            true  | id,item    |      | 1,tea 2,cup | ,jam 2,cup  | line 2 has no id, although earlier lines have one
            """)
    void linesWithoutIdsRaiseAQuestion(
            boolean isRenamed, String names, String key, String first, String second, String problem)
            throws IOException {
        hasNewNames = isRenamed;
        header = names;
        feed = feed.as(CsvLines.of(key));
        runAll(first);
        export(second);
        assertQuestion(problem);
        assertQuestion(problem);

        feed = feed.withoutIds();

        run(feed);
        assertThat(topic()).hasSize(2 + second.split(" ").length);
    }

    @Test
    void aKeyThatRepeatsIsNoReasonToAsk() throws IOException {
        hasNewNames = true;
        header = "shop,cents";
        feed = feed.as(CsvLines.of("shop"));

        runAll("s1,1 s2,2 / s1,3 s1,4 / s2,5");

        assertThat(topic()).hasSize(5);
    }

    @Test
    void aFileThatOnlyGrowsMayRepeatAnything() throws IOException {
        runAll("1 2 / 1 2 1 / 1 2 1 1,b");
        reread(feed);

        assertTopic("1 2 1 1,b");
    }

    @Test
    void nothingIsSkippedInAFileWhoseIdsBeginAgain() throws IOException {
        hasNewNames = true;
        runAll("1,tea 2,cup");
        export("1,tea 2,jam");
        assertThatThrownBy(() -> run(feed)).hasMessageContainingAll("corrects 1 event", "id=none");

        run(feed.withoutIds());

        assertTopic("1,tea 2,cup 1,tea 2,jam");
    }

    @Test
    void aDeclaredIdMayHaveSeveralColumnsAndCountsWithinAFile() throws IOException {
        header = "day,till,cents";
        feed = feed.identifiedBy("day", "till");

        runAll("mon,1,5 mon,2,5 mon,1,5 / mon,2,5 tue,1,5 ,1,5");

        assertTopic("mon,1,5 mon,2,5 tue,1,5");
        assertThat(out.rejected).singleElement().asString().contains("line 4: lacks a value of id=day,till");
    }

    @Test
    void theWholeLineCanBeTheId() throws IOException {
        feed = feed("*").identifiedBy("*");
        for (String text : List.of("1\n2\n", "2\n3\n")) {
            writeGzip("a.gz", text);
            run(feed);
        }

        assertTopic("1 2 3");
    }

    @Test
    void readersThatRecognizeRepeatsGetAllNewFiles() throws IOException {
        hasNewNames = true;
        for (String words : List.of("1 2", "2,b 3")) {
            export(words);
            run(TestSource.of(feed).withRepeats(Repeats.ARE_RECOGNIZED));
        }

        assertTopic("1 2 2,b 3");
    }

    @Test
    void aFileWithoutIdsThatIsPutBackNeedsNoAnswer() throws IOException {
        header = "item,cents";
        runAll("tea,3 cup,9 /");
        export("tea,4 cup,9");
        assertQuestion("was overwritten");

        runAll("tea,3 cup,9 tea,3");

        assertTopic("tea,3 cup,9 tea,3");
    }

    @Test
    void aFileWithoutIdsCanBeCorrectedInPlace() throws IOException {
        header = "item,cents";
        runAll("tea,3 cup,9 jam,5");
        export("cup,9 jam,5 tea,4");
        assertThat(review(feed).obstacles()).singleElement().asString().contains("all records that it held");
        export("tea,4 cup,9 jam,5 pot,7");
        assertThat(review(feed).obstacles()).isEmpty();
        assertThat(review(feed).edits()).singleElement().asString().contains("1 line changed or gone; line 2 is");

        accept(feed);
        run(feed);
        assertTopic("tea,3 cup,9 jam,5 pot,7");

        reread(feed);
        assertTopic("tea,4 cup,9 jam,5 pot,7");
    }

    @Test
    void filesAreNotReadAgainWithoutTheIdsThatTheyNeed() throws IOException {
        runAll("1 2 / 2 3");
        export("2 3 4 4,b");

        assertThatThrownBy(() -> reread(feed)).hasMessageContainingAll("two lines with the same id", QUESTION);
    }

    @Test
    void aLineThatIsGoneStaysWhenTheFileIsReadAgain() throws IOException {
        runAll("1 2 3 4 / 2 4");

        reread(feed);

        assertTopic("1 3 2 4");
    }

    @Test
    void anArchivedFileKeepsItsRecordsAndIsRecognizedIfItReturns() throws IOException {
        write("old", "id,n\n0,a\n");
        runAll("1 2");
        Files.delete(path("old"));
        assertNoFindings(feed);

        reread(feed);
        write("returned", "id,n\n0,a\n");
        run(feed);

        assertTopic("0 1 2");
    }

    @Test
    void aBadLineIsReportedOnce() throws IOException {
        runAll("1 bad 2 / bad 2 worse 3 / worse 3 4");

        assertTopic("1 2 3 4");
        assertThat(out.rejected).hasSize(2);
    }

    @Test
    void recordsThatHaveExpiredAreNotDeliveredAgainUnasked() throws IOException {
        runAll("2 1 / 3 2 1");
        out.records.subList(0, 2).clear();
        export("4 3 2 1");
        assertThatThrownBy(() -> run(feed)).hasMessageContaining("the topic no longer has 2 of the records");

        export("4 3");
        accept(feed);

        runAll("4 3 / 5 4 3");
        assertTopic("3 4 5");
    }

    /** Commit 14e5a5244 has listed each record of an overwritten file, and each accepted line by the hash of its bytes. */
    @Test
    void theOffsetsOfAnEarlierReleaseContinue() throws IOException {
        runAll("1 2 / 2 3");
        String accepted = Long.toString(ContentChecksum.hash("{\"id\":\"2\",\"n\":\"c\"}".getBytes(UTF_8)), 36);
        out.offsets.keySet().removeAll(List.of("event-repeats:2", "event-export:", "event-version"));
        out.offsets.put("event-export:13-1f " + path("a"), "read");
        out.offsets.put("event-spans:2:0", "1z141z5+1@0=" + accepted + " 3y283y8+1@0");

        runAll("2,c 3 4");
        reread(feed);

        assertTopic("1 2 3 4");
    }

    @Test
    void aMirrorCanBecomeAFeedButNotTheReverse() throws IOException {
        DataFiles mirror = files("*").as(CsvLines.of(null));
        export("1 2");
        run(mirror);
        runAll("2 3");
        assertTopic("1 2 3");

        assertThat(review(mirror).edits()).singleElement().asString().contains("is now a mirror");
        accept(mirror);
        assertNoFindings(mirror);
    }

    @Test
    void aServiceFollowsAnOverwrittenFileAndPausesAtACorrection() throws IOException {
        export("1 2 3");
        try (Source source = TestSource.of(feed).open(out)) {
            follow(source, 400);
            export("2");
            assertThat(follow(source, 60_000)).isEmpty();
            append("a", "3,a\n4,a\n");
            follow(source, 400);
            append("a", "5,a\n");
            follow(source, 400);
            assertTopic("1 2 3 4 5");
            export("3 4,c 5 6");

            assertThatThrownBy(() -> follow(source, 60_000)).hasMessageContaining("corrects 1 event");
            assertTopic("1 2 3 4 5");
        }
    }
}
