package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * A run fails if records were deleted before they were read, also if their reader has no offset that shows it
 * (docs/internals/design/retention.md).
 */
class DeletedRecordsIT extends SavedStateFixture {
    private static final String LOSS = "records were deleted before they were read";
    private static final AtomicBoolean FAILS = new AtomicBoolean();

    @Test
    void aSinkThatReplacesItsTargetNoticesDeletedResults() throws Exception {
        write("1", 1);
        runBounded(withSink());
        recalculate(withSink());
        FAILS.set(true);
        write("fails", 2);
        assertThatThrownBy(() -> runBounded(withSink())).hasMessageContaining("on purpose");
        FAILS.set(false);
        // This stands for a result that the interrupted run has committed.
        try (var writer = TopicWriter.of(broker, "out", TEXT, TEXT)) {
            writer.write("k", "0", 1);
        }
        deleteAll("out");

        expectLoss(withSink());

        recalculate(withSink());
        runBounded(withSink());
    }

    @Test
    void anApplicationNoticesRecordsThatWereDeletedBeforeItsFirstCommit() throws Exception {
        FAILS.set(true);
        write("fails", 1);
        assertThatThrownBy(() -> runBounded(copying())).hasMessageContaining("on purpose");
        FAILS.set(false);
        deleteAll("in");

        expectLoss(copying());

        try (Pipeline pipeline = copying().build(Embedded.on(broker))) {
            pipeline.accept();
            pipeline.run();
        }
    }

    @Test
    void aFirstRunNoticesThatAllItsEventsWereDeletedWhileItReadRows() {
        SourceConnector rows = context -> (output, maxBytes) -> {
            write("1", 1);
            deleteAll("in");
            return false;
        };
        PipelineBuilder joining = pipeline(builder -> in(builder)
                        .leftJoin(builder.<String, String>table("rows"), (event, row) -> event)
                        .to("out"))
                .source("rows", rows);

        Throwable failure = catchThrowable(() -> runBounded(joining));

        // The application may have fetched the events before their deletion.
        if (values("out").size() < KEYS) {
            assertThat(failure).hasMessageContaining("deleted before they were read");
        }
    }

    @Test
    void recordsThatWereDeletedBeforeTheFirstStartAreNoLoss() throws Exception {
        write("1", 1);
        deleteAll("in");
        write("2", 2);

        runBounded(withSink());
        deleteAll("in");
        runBounded(withSink());

        assertThat(values("out")).hasSize(KEYS);
    }

    @Test
    void theLossOfASinkIsRecordedBeforeItsServiceEnds() throws Exception {
        runBounded(withSink());
        write("1", 1);
        runBounded(copying());
        deleteAll("out");

        try (Pipeline service = withSink().build(Embedded.on(broker))) {
            service.serve();
            await().until(() -> service.status("out-sink").missed() > 0);

            // A kill would leave only what the log has now.
            assertThat(values("p-splashdam-records")).anyMatch(record -> record != null && record.contains(LOSS));
        }
    }

    private PipelineBuilder copying() {
        return pipeline(
                builder -> in(builder).mapValues(DeletedRecordsIT::check).to("out"));
    }

    private static String check(String value) {
        if (FAILS.get() && value.equals("fails")) {
            throw new IllegalStateException("on purpose");
        }
        return value;
    }

    private PipelineBuilder withSink() {
        return copying().sink("out", FileSink.into(temp.resolve("files")));
    }

    private void deleteAll(String topic) {
        LogClient log = Embedded.on(broker).unwrap(LogClient.class);
        var partition = new TopicPartition(topic, 0);
        log.admin().deleteRecords(Map.of(partition, log.endOffset(partition)));
    }

    /** The next run fails too. */
    private void expectLoss(PipelineBuilder definition) {
        for (int run = 0; run < 2; run++) {
            assertThatThrownBy(() -> runBounded(definition))
                    .isInstanceOf(PipelineException.class)
                    .hasMessageContaining(LOSS);
        }
    }

    private void runBounded(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run();
        }
    }
}
