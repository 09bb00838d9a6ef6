package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.GroupOffsets;
import io.splashdam.connect.FolderContent;
import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.PendingReplacement;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Checks what sinks that append do after a rollback, after a restore, and in a replacement. */
class CorrectedFilesIT extends SavedStateFixture {
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.splashdam");
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();
    private int count;

    @BeforeEach
    void listen() {
        events.start();
        logger.addAppender(events);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(events);
    }

    private List<String> warnings() {
        return events.list.stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    private PipelineBuilder withoutSink(String prefix) {
        return pipeline(
                builder -> in(builder).mapValues(value -> prefix + value).to("out"));
    }

    private PipelineBuilder version(String prefix) {
        return withoutSink(prefix).sink("files", "out", FileSink.into(files()));
    }

    private Path files() {
        return temp.resolve("files");
    }

    private LogClient log() {
        return Embedded.on(broker).unwrap(LogClient.class);
    }

    private void append(int records) {
        try (var writer = TopicWriter.of(broker, "in", TEXT, TEXT)) {
            IntStream.range(0, records).forEach(any -> writer.write("k" + count % KEYS, String.valueOf(count++), 1));
        }
    }

    private void run(PipelineBuilder definition, int newRecords) throws InterruptedException {
        append(newRecords);
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run(new RunOptions().closeWindows());
        }
    }

    private void save(String name) {
        call(version(""), pipeline -> pipeline.savepoint(temp.resolve(name)));
    }

    private String returnTo(String name) {
        String report = call(version(""), pipeline -> pipeline.rollback(temp.resolve(name)));
        // The notes of the report are logged as warnings.
        events.list.clear();
        return report;
    }

    private static List<String> numbers(int from, int end) {
        return IntStream.range(from, end).mapToObj(String::valueOf).sorted().toList();
    }

    private List<String> lines() throws IOException {
        return FolderContent.lines(files(), "txt");
    }

    /** The sink is behind at the savepoint, so the wrong version writes right and wrong records to one file. */
    private void saveInABacklogAndGoWrong(int records) throws InterruptedException {
        run(version(""), records);
        run(withoutSink(""), records);
        append(records);
        save("saved");
        run(version("wrong "), records);
    }

    @Test
    void aReturnInABacklogNeedsNoManualStep() throws Exception {
        saveInABacklogAndGoWrong(50_000);

        assertThat(returnTo("saved")).contains("correct files sink files").doesNotContain("keeps");
        run(version(""), 0);

        assertThat(lines()).isEqualTo(numbers(0, 200_000));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void filesBeforeTheSavepointNeedNoRecords() throws Exception {
        run(version(""), 5);
        save("saved");
        run(version("wrong "), 5);
        returnTo("saved");
        log().deleteBefore(Map.of(OUT, log().endOffset(OUT)));

        run(version(""), 5);

        assertThat(lines()).isEqualTo(numbers(0, 15));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void expiredRecordsOfAFileWithWrongOnesAreKeptAndReported() throws Exception {
        saveInABacklogAndGoWrong(5);
        returnTo("saved");
        log().deleteBefore(Map.of(OUT, log().endOffset(OUT)));

        try (Pipeline pipeline = version("").build(Embedded.on(broker))) {
            pipeline.serve();
            await().atMost(TIMEOUT).until(() -> isWritten("p-a", "in") && isWritten("p-files", "out"));
        }

        List<String> expected = new ArrayList<>(numbers(0, 20));
        expected.removeAll(numbers(5, 10));
        assertThat(lines()).isEqualTo(expected);
        assertThat(FolderContent.lines(files(), "old")).containsAll(numbers(5, 10));
        assertThat(warnings()).anyMatch(text -> text.matches(".*have expired.*/.corrected-p-files/1"));
    }

    @Test
    void aRollbackCanBeUndoneWithALaterSavepoint() throws Exception {
        run(version(""), 5);
        save("first");
        run(version(""), 5);
        save("second");
        returnTo("first");
        returnTo("second");
        run(version(""), 0);
        assertThat(lines()).isEqualTo(numbers(0, 10));

        returnTo("first");
        run(version("wrong "), 5);
        returnTo("second");
        run(version(""), 0);

        assertThat(lines()).isEqualTo(numbers(0, 15));
    }

    @Test
    void aSinkThatAppendsGetsNeitherWrongRecordsNorCorrectionsNorCopies() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        PipelineBuilder right = withoutSink("")
                .application("b", builder -> builder.stream("out").to("further"))
                .topic("out", 1, Map.of("cleanup.policy", "compact"))
                .sink("list", "out", context -> new Collecting(received));
        run(right, KEYS);
        run(withoutSink(""), 5);
        call(right, pipeline -> pipeline.savepoint(temp.resolve("saved")));
        run(withoutSink("wrong "), 5);

        assertThat(call(right, pipeline -> pipeline.rollback(temp.resolve("saved"))))
                .contains("correct output out", "5 unread ones", "it skips those that it has not written yet");
        run(right, 0);

        assertThat(received).containsExactlyInAnyOrderElementsOf(numbers(0, KEYS + 10));
    }

    private record Collecting(List<String> values) implements Sink {
        @Override
        public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) {
            records.forEach(record -> values.add(new String(record.value(), UTF_8)));
        }

        @Override
        public void close() {}
    }

    /** A backup has older offsets of the group. */
    @Test
    void aFileThatWasOpenDuringABackupIsWrittenAgain() throws Exception {
        GroupOffsets offsets = Broker.of(broker).client().groupOffsets();
        append(5);
        Runnable restore;
        try (Pipeline pipeline = version("").build(Embedded.on(broker))) {
            pipeline.serve();
            await().atMost(TIMEOUT).until(() -> isWritten("p-a", "in") && isWritten("p-files", "out"));
            var backup = offsets.committedWithMetadata("p-files").join();
            restore = () -> offsets.commitWithMetadata("p-files", backup).join();
            append(5);
            await().atMost(TIMEOUT).until(() -> isWritten("p-a", "in") && isWritten("p-files", "out"));
        }
        restore.run();

        run(version(""), 5);

        assertThat(lines()).isEqualTo(numbers(0, 15));
        assertThat(FolderContent.lines(files(), "old")).isEqualTo(numbers(0, 10));
        assertThat(warnings()).singleElement().asString().contains("as after a restore", ".corrected-p-files");
    }

    @Test
    void aReplacementSkipsWithdrawnRecordsAndTheSinkContinues() throws Exception {
        saveInABacklogAndGoWrong(5);
        returnTo("saved");
        run(withoutSink(""), 0);
        Pending pending = new Pending();

        try (ConnectRunner runner = new ConnectRunner("p", log())) {
            runner.hold().replace("files", pending);
            runner.sink("files", List.of("out"), FileSink.into(files()), ConnectSettings.defaults());
            await().atMost(TIMEOUT).until(runner.hold()::isOpen);
            assertThat(lines()).contains("wrong 19");
            pending.isReleased = true;
            await().atMost(TIMEOUT).until(pending::isDone);
        }
        assertThat(lines()).isEqualTo(numbers(0, 20));
        run(version(""), 5);

        assertThat(lines()).isEqualTo(numbers(0, 25));
        assertThat(files().resolve(".corrected-p-files")).doesNotExist();
        assertThat(warnings()).isEmpty();
    }

    private boolean isWritten(String group, String topic) {
        return new EndOffsetCheck(group, List.of(topic), log()).isCommitted();
    }

    private static final class Pending implements PendingReplacement {
        private volatile boolean isReleased;
        private volatile boolean isDone;

        @Override
        public Replacement.Request request() {
            return new Replacement.Request("p-files", List.of(), List.of("out"), Map.of());
        }

        @Override
        public Map<TopicPartition, Long> firstOffsets(List<TopicPartition> partitions, Map<String, String> topicIds) {
            return Map.of();
        }

        @Override
        public boolean isReleased() {
            return isReleased;
        }

        @Override
        public boolean isDone() {
            return isDone;
        }

        @Override
        public void finish() {
            isDone = true;
        }
    }
}
