package io.splashdam.pipeline.reread;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ConnectRunner;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.SourceConnector;
import io.splashdam.pipeline.SourceRecord;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.reread.RewriteProgress.Step;
import io.splashdam.pipeline.reset.Cluster;
import io.splashdam.pipeline.task.ConnectorFailures;
import io.splashdam.pipeline.task.ConnectorHold;
import io.splashdam.pipeline.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.time.LoadHeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the records of some sources in a topic that has to keep others. The topic is never deleted, so producers may continue.
 * Each step appends a new version of the history, and only the last one deletes the earlier versions. It can be repeated after a
 * failure, because the progress is committed together with the copies. Used by one thread.
 *
 * <pre>
 *   | old history | kept records, new reading | sorted copy |
 *     deleted       deleted, if it is sorted    only if the order matters
 * </pre>
 *
 * The order matters in two cases. The new rows of a joined table have to precede its later changes. And if a sink must not
 * receive results again, the records that had been processed have to precede all others.
 */
public final class TopicRewrite {

    private static final Logger log = LoggerFactory.getLogger(TopicRewrite.class);

    private static final long MAX_COMMIT_BYTES = 4 << 20;

    private final InputTopic topic;
    private final Cluster cluster;
    private final LogClient logClient;
    private final List<OriginComparison> sources;
    private final Optional<List<Header>> rowMarks;
    private final Pause pause;

    /** Says up to which offsets a topic had been processed, if a sink must not receive the results of these records again. */
    public interface Processed {

        /** Returns an offset for each partition, or none if there is no such sink. */
        List<Long> offsets();

        void moveTo(List<Long> offsets);
    }

    /** Waits for a moment, and throws if the pipeline has been stopped. */
    public interface Pause {
        void pause() throws InterruptedException;
    }

    /** @param rowMarks the headers with which rows precede all events; absent unless events look up the records of the topic */
    public TopicRewrite(
            InputTopic topic, List<OriginComparison> sources, Optional<List<Header>> rowMarks, Pause pause) {
        this.topic = topic;
        this.cluster = topic.cluster();
        this.logClient = cluster.logClient();
        this.sources = sources;
        this.rowMarks = rowMarks;
        this.pause = pause;
    }

    /** Rewrites the topic. Its readers and sources must be stopped. */
    public void run(Processed processed) throws InterruptedException {
        log.info("Topic {} keeps some of its records, while its sources read their input again", topic.name());
        try (OutputTransaction transaction =
                logClient.transaction(topic.pipelineId(), "rewrite", ProcessingGuarantee.EXACTLY_ONCE)) {
            transaction.open();
            Optional<RewriteProgress> stored = topic.progress();
            RewriteProgress progress = stored.isPresent()
                    ? completeCopies(stored.get(), processed, transaction)
                    : new RewriteProgress(Step.DONE, beginning(), List.of(), List.of(), List.of(), List.of());
            if (progress.step() == Step.DONE) {
                progress = progress.withProcessed(progress.start(), processed.offsets());
            }
            progress = keep(store(progress.copying(Step.KEEP, ends())), transaction);
            sources.forEach(each -> SourceOffsets.restart(
                    logClient, topic.pipelineId(), each.source().name(), each.offsets()));
            if (rowMarks.isEmpty() && progress.processed().isEmpty()) {
                // The next run reads the sources.
                delete(store(progress.afterCopy(Step.DELETE)));
                return;
            }
            readSources();
            delete(sort(store(progress.copying(Step.SORT_FIRST, ends())), processed, transaction));
        }
    }

    /** The origins may have changed since an interrupted attempt, so the rewrite begins again when the history is whole. */
    private RewriteProgress completeCopies(
            RewriteProgress progress, Processed processed, OutputTransaction transaction) {
        return switch (progress.step()) {
            case KEEP -> keep(progress, transaction);
            case SORT_FIRST, SORT_REST -> delete(sort(progress, processed, transaction));
            case DELETE -> delete(progress);
            case READ, DONE -> progress;
        };
    }

    private RewriteProgress keep(RewriteProgress progress, OutputTransaction transaction) {
        copy(progress, record -> sources.stream().noneMatch(each -> each.isReplaced(record)), transaction);
        return store(progress.afterCopy(Step.READ));
    }

    private void readSources() throws InterruptedException {
        try (ConnectRunner runner = new ConnectRunner(topic.pipelineId(), logClient)) {
            runner.unwrap(ConnectorFailures.class).leaveToCaller();
            ConnectorHold hold = runner.unwrap(ConnectorHold.class);
            hold.hold();
            for (OriginComparison each : sources) {
                ConnectorDefinition source = each.source();
                SourceConnector once = Objects.requireNonNull(source.source()).once();
                runner.source(source.name(), topic.name(), once, source.settings());
                rowMarks.ifPresent(marks -> hold.markWith(source.name(), () -> marks));
            }
            hold.release();
            while (!runner.isExhausted()) {
                runner.status().forEach(TopicRewrite::throwFailure);
                pause.pause();
            }
        }
    }

    private static void throwFailure(ConnectorStatus source) {
        if (source.state() == ConnectorState.FAILED) {
            throw new PipelineException(PipelineException.Reason.FAILED, source.name() + ": " + source.error());
        }
    }

    private RewriteProgress sort(RewriteProgress begun, Processed processed, OutputTransaction transaction) {
        RewriteProgress progress = begun;
        if (progress.step() == Step.SORT_FIRST) {
            copy(progress, comesFirst(progress), transaction);
            moveBoundary(progress, processed, rowMarks.isEmpty());
            progress = store(progress.copying(Step.SORT_REST, progress.ends()));
        }
        copy(progress, comesFirst(progress).negate(), transaction);
        // Rows apply to all events, also to those that had been processed.
        moveBoundary(progress, processed, rowMarks.isPresent());
        return store(progress.afterCopy(Step.DELETE));
    }

    private void moveBoundary(RewriteProgress progress, Processed processed, boolean isHere) {
        if (isHere && !progress.processed().isEmpty()) {
            processed.moveTo(ends());
        }
    }

    /** Returns a test that has to be called once for each record of the history, in the order of each partition. */
    private Predicate<SourceRecord> comesFirst(RewriteProgress progress) {
        if (rowMarks.isPresent()) {
            return row -> LoadHeader.timeMs(row.headers(), true) == LoadHeader.timeMs(rowMarks.get(), true);
        }
        // Equal records are interchangeable, but each partition has to choose the same ones in each attempt.
        List<RecordBag> byPartition =
                Stream.generate(RecordBag::new).limit(progress.ends().size()).toList();
        topic.read(
                progress.processedStart(),
                progress.processed(),
                (offset, record) ->
                        byPartition.get(record.partition()).add(RecordBag.hash(record.key(), record.value())));
        return record -> byPartition.get(record.partition()).take(RecordBag.hash(record.key(), record.value()));
    }

    /** Appends the selected records of the history, except those that an earlier attempt has appended. */
    private void copy(RewriteProgress progress, Predicate<SourceRecord> isSelected, OutputTransaction transaction) {
        long maxBytes = Math.min(MAX_COMMIT_BYTES, logClient.maxTransactionBytes() / 2);
        List<Long> next = new ArrayList<>(progress.next());
        Row row = Row.reusable();
        topic.read(progress.start(), progress.ends(), (offset, record) -> {
            if (isSelected.test(record) && offset >= next.get(record.partition())) {
                row.key().wrapBytes(record.key());
                row.value().wrapBytes(record.value());
                transaction
                        .topic(topic.name())
                        .append(record.partition(), row.reuse(record.timestampMs(), withoutLoad(record), null));
                next.set(record.partition(), offset + 1);
                if (transaction.bufferedBytes() >= maxBytes) {
                    commit(progress.withNext(next), transaction);
                }
            }
        });
        commit(progress.withNext(next), transaction);
    }

    /** The load that a record names is over, and its source may have forgotten it. */
    private static List<Header> withoutLoad(SourceRecord record) {
        List<Header> headers = record.headers();
        return LoadHeader.load(headers) == null ? headers : headers.subList(1, headers.size());
    }

    private void commit(RewriteProgress progress, OutputTransaction transaction) {
        topic.provenanceLog().put(topic.progressKey(), progress, transaction);
        transaction.commit();
    }

    private RewriteProgress delete(RewriteProgress progress) {
        Map<TopicPartition, Long> start = IntStream.range(0, progress.start().size())
                .boxed()
                .collect(Collectors.toMap(number -> new TopicPartition(topic.name(), number), progress.start()::get));
        cluster.admin().deleteRecords(start);
        return store(progress.afterCopy(Step.DONE));
    }

    private RewriteProgress store(RewriteProgress progress) {
        topic.provenanceLog().put(topic.progressKey(), progress);
        return progress;
    }

    private List<Long> beginning() {
        return Collections.nCopies(logClient.partitionCount(topic.name()), 0L);
    }

    private List<Long> ends() {
        return cluster.ends(topic.name());
    }
}
