package io.splashdam.pipeline.internal.reread;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.reread.RewriteProgress.Before;
import io.splashdam.pipeline.internal.reread.RewriteProgress.Step;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.ConnectorHold;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the records of some sources in a topic whose history has to stay. The topic is never deleted, so producers may continue.
 * Each step appends to it, and a version of the history is deleted only when a later one is complete. It can be repeated after a failure,
 * because the progress is committed together with the copies. Used by one thread.
 *
 * <pre>
 *   | old history | marked copy | new reading | new history |
 *   └────────────── deleted at the end ───────┘
 * </pre>
 *
 * An event that the origin still has keeps its place and its timestamp, so that a replay joins it with the same rows, and does not
 * send its results again. So does a {@linkplain SameEvents corrected} event. New events follow all others. The present rows of a joined table precede all other rows.
 */
public final class TopicRewrite {

    private static final Logger log = LoggerFactory.getLogger(TopicRewrite.class);

    private static final long MAX_COMMIT_BYTES = 4 << 20;

    private final InputTopic topic;
    private final LogClient logClient;
    private final List<OriginComparison> sources;
    private final List<Header> rowMarks;
    private final Bookmarks bookmarks;

    /** Decides about a record of the history. It is called once for each, in the order of each partition. */
    private interface Selection {

        /** Returns the copy of a record, or null to leave it out. */
        @Nullable
        SourceRecord copyOf(long offset, SourceRecord record);
    }

    /** @param rowMarks the headers with which rows precede all events; empty unless events look up the records of the topic */
    public TopicRewrite(InputTopic topic, List<OriginComparison> sources, List<Header> rowMarks, Bookmarks bookmarks) {
        this.topic = topic;
        this.logClient = topic.cluster().logClient();
        this.sources = sources;
        this.rowMarks = rowMarks;
        this.bookmarks = bookmarks;
    }

    /**
     * Rewrites the topic. Its readers and sources must be stopped.
     *
     * @param instance has not started. Its skips apply to the new reading, and a request to stop it ends the rewrite
     */
    public void run(PipelineInstance instance) throws InterruptedException {
        log.info("Topic {} keeps its history, while its sources read their input again", topic.name());
        try (OutputTransaction transaction = logClient.transaction(topic.pipelineId(), "rewrite")) {
            transaction.open();
            RewriteProgress progress = topic.progress()
                    .map(stored -> completeCopies(stored, transaction))
                    .orElseGet(() -> beginning(List.of()));
            SameRecords same = sources.size() == 1 ? sources.get(0).columns() : SameRecords.EQUAL;
            progress = mark(store(progress.comparing(same).copying(Step.MARK, ends())), transaction);
            readSources(instance);
            // Our brokers then begin a new segment for the new history, so that the last step can free all others.
            deleteBefore(progress.start());
            switchOver(merge(store(progress.copying(Step.COPY_FIRST, ends())), transaction));
        }
    }

    /** Partitions may have been added since the history got its start. */
    private RewriteProgress beginning(List<Long> known) {
        List<Long> start = new ArrayList<>(known);
        start.addAll(Collections.nCopies(ends().size() - known.size(), 0L));
        return RewriteProgress.beginning(start, new Before(ends(), bookmarks.read()));
    }

    /** The origins may have changed since an interrupted attempt, so the rewrite begins again when the history is whole. */
    private RewriteProgress completeCopies(RewriteProgress progress, OutputTransaction transaction) {
        return switch (progress.step()) {
            case MARK -> mark(progress, transaction);
            case READ -> progress;
            case COPY_FIRST, COPY_REST ->
                beginning(switchOver(merge(progress, transaction)).start());
            case SWITCH -> beginning(switchOver(progress).start());
            case DONE -> beginning(progress.start());
        };
    }

    /** Records which records are replaced. The sources can no longer say that when they have begun their new reading. */
    private RewriteProgress mark(RewriteProgress progress, OutputTransaction transaction) {
        copy(progress, transaction, (offset, record) -> {
            boolean isReplaced = sources.stream().anyMatch(each -> each.isReplaced(record));
            CopyHeader header = offset < progress.before().ends().get(record.partition())
                    ? new CopyHeader(offset, isReplaced)
                    : CopyHeader.of(record.headers());
            if (header == null) {
                // The record is from a producer, or from the reading of an interrupted attempt.
                return isReplaced ? null : unchanged(record);
            }
            return marked(record, header.formerOffset(), header.isReplaced() || isReplaced);
        });
        return store(progress.afterCopy(Step.READ));
    }

    private void readSources(PipelineInstance instance) throws InterruptedException {
        try (ConnectRunner runner = new ConnectRunner(topic.pipelineId(), logClient)) {
            runner.failures().leaveToCaller();
            ConnectorHold hold = runner.hold();
            hold.hold();
            for (OriginComparison each : sources) {
                ConnectorDefinition source = each.source().once();
                instance.paused().add(source, runner);
                SourceOffsets.restart(topic.records(), source.name(), each.offsets(), false);
                runner.source(
                        source.name(),
                        topic.name(),
                        Objects.requireNonNull(source.source()),
                        source.settings(),
                        each.use());
                if (!rowMarks.isEmpty()) {
                    hold.markWith(source.name(), () -> rowMarks);
                }
            }
            hold.release();
            instance.await(() -> {
                PipelineException failure = runner.failure();
                if (failure != null) {
                    throw failure;
                }
                return runner.isExhausted();
            });
        }
    }

    /** Appends the new history in two parts. */
    private RewriteProgress merge(RewriteProgress begun, OutputTransaction transaction) {
        if (!rowMarks.isEmpty()) {
            return merge(
                    begun,
                    first -> copy(first, transaction, (offset, row) -> isFirstRow(row) ? asFirstRow(row) : null),
                    rest -> copy(
                            rest,
                            transaction,
                            (offset, row) -> isReplaced(row) || isFirstRow(row) ? null : unchanged(row)));
        }
        try (SameEvents events = sources.size() == 1 ? sources.get(0).newEvents() : new SameEvents(any -> null, 1)) {
            topic.read(begun.start(), begun.ends(), (offset, record) -> {
                if (isReplaced(record)) {
                    events.addStored(record);
                } else if (!isCopy(record) && isOfSource(record)) {
                    events.addPresent(record);
                }
            });
            ToLongFunction<SourceRecord> hash = record -> isCopy(record) || isOfSource(record)
                    ? events.hash(record, begun.same())
                    : begun.same().hash(record);
            return merge(
                    begun,
                    first -> copyOldEvents(first, hash, transaction),
                    rest -> copyNewEvents(rest, hash, transaction));
        }
    }

    private RewriteProgress merge(
            RewriteProgress begun, Consumer<RewriteProgress> first, Consumer<RewriteProgress> rest) {
        RewriteProgress progress = begun;
        if (progress.step() == Step.COPY_FIRST) {
            first.accept(progress);
            progress = store(progress.copying(Step.COPY_REST, progress.ends()));
        }
        rest.accept(progress);
        return store(progress.afterCopy(Step.SWITCH));
    }

    /** Returns false for a record that a producer has written during the rewrite. */
    private boolean isOfSource(SourceRecord record) {
        return LineHeader.markOf(record.headers()) != null
                || sources.stream().anyMatch(each -> each.isReplaced(record));
    }

    private boolean isFirstRow(SourceRecord row) {
        return !isReplaced(row) && SnapshotHeader.timeMs(row.headers(), true) == SnapshotHeader.timeMs(rowMarks, true);
    }

    /** Such a row precedes all bookmarks. */
    private static SourceRecord asFirstRow(SourceRecord row) {
        return marked(row, -1, false);
    }

    /** A replaced event gets the value of its new reading, and the headers by which its source knows it from now on. */
    private void copyOldEvents(
            RewriteProgress progress, ToLongFunction<SourceRecord> hash, OutputTransaction transaction) {
        try (RecordBag read = new RecordBag();
                DigestTable positions = new DigestTable(1);
                RecordFile file = new RecordFile()) {
            topic.read(progress.start(), progress.ends(), (offset, record) -> {
                if (!isCopy(record)) {
                    long event = hash.applyAsLong(record);
                    positions.set(positions.add(Digest.of(event, read.add(event))), 0, file.write(record));
                }
            });
            copy(progress, transaction, (offset, record) -> {
                CopyHeader header = CopyHeader.of(record.headers());
                if (header == null || !header.isReplaced()) {
                    return header == null ? null : record;
                }
                long event = hash.applyAsLong(record);
                long occurrence = read.take(event);
                if (occurrence < 0) {
                    return null;
                }
                long position = positions.get(positions.find(Digest.of(event, occurrence)), 0);
                return marked(file.read(position, record), header.formerOffset(), false);
            });
        } catch (IOException e) {
            throw new UncheckedIOException("a temporary file cannot be used: " + e.getMessage(), e);
        }
    }

    private void copyNewEvents(
            RewriteProgress progress, ToLongFunction<SourceRecord> hash, OutputTransaction transaction) {
        try (RecordBag replaced = new RecordBag()) {
            topic.read(progress.start(), progress.ends(), (offset, record) -> {
                if (isReplaced(record)) {
                    replaced.add(hash.applyAsLong(record));
                }
            });
            copy(
                    progress,
                    transaction,
                    (offset, record) ->
                            isCopy(record) || replaced.take(hash.applyAsLong(record)) >= 0 ? null : unchanged(record));
        }
    }

    private static boolean isCopy(SourceRecord record) {
        return CopyHeader.of(record.headers()) != null;
    }

    private static boolean isReplaced(SourceRecord record) {
        CopyHeader header = CopyHeader.of(record.headers());
        return header != null && header.isReplaced();
    }

    private static SourceRecord unchanged(SourceRecord record) {
        return isCopy(record) ? record : withHeaders(record, CopyHeader.remove(record.headers()));
    }

    private static SourceRecord marked(SourceRecord record, long formerOffset, boolean isReplaced) {
        return withHeaders(record, new CopyHeader(formerOffset, isReplaced).addTo(record.headers()));
    }

    private static SourceRecord withHeaders(SourceRecord record, List<Header> headers) {
        return new SourceRecord(record.partition(), record.timestampMs(), record.key(), record.value(), headers);
    }

    /** Appends the selected records of the history, except those that an earlier attempt has appended. */
    private void copy(RewriteProgress progress, OutputTransaction transaction, Selection selection) {
        long maxBytes = Math.min(MAX_COMMIT_BYTES, logClient.maxTransactionBytes() / 2);
        List<Long> next = new ArrayList<>(progress.next());
        Metadata stored = topic.records().read();
        Row row = Row.reusable();
        topic.read(progress.start(), progress.ends(), (offset, record) -> {
            SourceRecord copy = selection.copyOf(offset, record);
            if (copy != null && offset >= next.get(record.partition())) {
                row.wrap(copy.key(), copy.value(), record.timestampMs(), copy.headers());
                transaction.topic(topic.name()).append(record.partition(), row);
                next.set(record.partition(), offset + 1);
                if (transaction.bufferedBytes() >= maxBytes) {
                    commit(progress.withNext(next), stored, transaction);
                }
            }
        });
        commit(progress.withNext(next), stored, transaction);
    }

    private void commit(RewriteProgress progress, Metadata stored, OutputTransaction transaction) {
        stored.put(RewriteProgress.TYPE, topic.progressName(), progress).write(transaction);
        transaction.commit();
    }

    private RewriteProgress switchOver(RewriteProgress progress) {
        bookmarks.write(new MovedBookmarks(progress.before().bookmarks(), progress.start()).in(topic));
        deleteBefore(progress.start());
        return store(RewriteProgress.done(progress.start()));
    }

    private void deleteBefore(List<Long> offsets) {
        Map<TopicPartition, Long> start = IntStream.range(0, offsets.size())
                .boxed()
                .collect(Collectors.toMap(number -> new TopicPartition(topic.name(), number), offsets::get));
        topic.cluster().admin().deleteRecords(start);
    }

    private RewriteProgress store(RewriteProgress progress) {
        topic.records().put(RewriteProgress.TYPE, topic.progressName(), progress);
        return progress;
    }

    private List<Long> ends() {
        return topic.cluster().ends(topic.name());
    }
}
