package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.IndexDirectory;
import io.splashdam.pipeline.internal.index.IndexedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mirror of events asks before it counts an event that two of its files have. */
class OverlappingMirrorTest extends DataFilesFixture {
    private static final String FIRST = "id,n\n1,a\n2,a\n";
    private static final String OVERLAPPING = "id,n\n3,a\n2,a\n4,a\n";

    private DataFiles mirror;

    @BeforeEach
    void writeFirstFile() throws IOException {
        mirror = files("*").as(CsvLines.of(null));
        write("a", FIRST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyOfAFileStopsTheSourceUntilItIsRemoved(boolean hasRunBefore) throws IOException {
        if (hasRunBefore) {
            run(mirror);
        }
        write("b", FIRST);

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> run(mirror))
                    .hasMessageContainingAll("b line 2 has the id of a line of " + path("a"), "feed", "id=none");
        }
        Files.delete(path("b"));

        assertNoFindings(mirror);
        run(mirror);
        assertThat(topic()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"feed, 4", "none, 5"})
    void eachDeclarationAnswersTheQuestion(String answer, int events) throws IOException {
        run(mirror);
        write("b", OVERLAPPING);
        assertThatThrownBy(() -> run(mirror)).hasMessageContaining("b line 3 has the id");

        run(answer.equals("feed") ? feed("*").as(CsvLines.of(null)) : mirror.withoutIds());

        assertThat(topic()).hasSize(events);
    }

    @Test
    void aDeclaredIdIsCompared() throws IOException {
        write("b", "id,n\n1,b\n2,a\n");

        assertThatThrownBy(() -> run(mirror.identifiedBy("id", "n"))).hasMessageContaining("b line 3 has the id");
    }

    @Test
    void aServiceStopsAtAnAppendedLineOfAnotherFile() throws IOException {
        write("b", "id,n\n3,a\n");
        try (Source source = TestSource.of(mirror).open(out)) {
            follow(source, 400);
            append("a", "3,a\n");

            assertThatThrownBy(() -> follow(source, 60_000)).hasMessageContaining("has the id of a line of");
        }
        assertThat(topic()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,n\n1,a\n1,b\n", "id,n\n,a\n1,b\n", "item,n\ntea,1\ncup,2\n"})
    void linesWithoutUniqueIdsCountAsInAQuery(String lines) throws IOException {
        for (String name : new String[] {"a", "b", "c"}) {
            write(name, lines);
            run(mirror);
        }

        assertThat(topic()).hasSize(6);
    }

    @Test
    void readersThatRecognizeRepeatsGetAllLines() throws IOException {
        write("b", OVERLAPPING);

        run(TestSource.of(mirror).withRepeats(Repeats.ARE_RECOGNIZED));

        assertThat(topic()).hasSize(5);
    }

    @Test
    void anEventMayMoveToAnotherFile() throws IOException {
        write("b", "id,n\n3,a\n");
        run(mirror);
        write("a", "id,n\n1,a\n");
        write("b", OVERLAPPING);

        reread(mirror);

        assertThat(topic()).hasSize(4);
    }

    @Test
    void aLaterFeedKnowsTheEventsOfAFileWhoseEditWasAccepted() throws IOException {
        runWithIndex(mirror);
        write("a", "id,n\n1,b\n2,a\n");
        accept(mirror);
        for (String id : new String[] {"5", "6"}) {
            write("b" + id, "id,n\n" + id + ",a\n");
            runWithIndex(mirror);
        }
        write("c", OVERLAPPING);

        runWithIndex(feed("*").as(CsvLines.of(null)));

        assertThat(topic()).hasSize(6).doesNotHaveDuplicates();
    }

    private void runWithIndex(DataFiles files) throws IOException {
        try (Polled source =
                TestSource.of(files).withHistory(new IndexedTopic()).once().open(out.offsets)) {
            while (!source.isExhausted()) {
                source.poll(out, 1 << 20);
            }
        }
    }

    private final class IndexedTopic implements IndexedHistory {
        @Override
        public void read(long fromMs, Predicate<SourceRecord> receiver) {
            out.read(fromMs, receiver);
        }

        @Override
        public IndexDirectory directory() {
            return new IndexDirectory(path(".state/index"));
        }

        @Override
        public String beginning() {
            return "";
        }
    }
}
