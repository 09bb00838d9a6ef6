package io.splashdam.streams.engine.input;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.TopicStamps;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Says which rows of a partition a commit of a {@link RecordQueue} has processed. Immutable. */
public final class InputRows {
    private final CommitMetadata metadata;
    private final MergeState state;
    private final long firstRow;

    public InputRows(Commit commit) {
        this.metadata = CommitMetadata.decode(commit.metadata());
        long ofOffset = Origin.offsetOfRow(commit.offset(), 0);
        long row = metadata.emittedMs().getOrDefault(QueueMetadata.NEXT_ROW, ofOffset);
        boolean isValid = Origin.blockOfRow(row) == commit.offset();
        this.firstRow = isValid ? row : ofOffset;
        this.state = isValid ? MergeState.decode(metadata.order()) : MergeState.decodeOfTask(metadata.order());
    }

    /** Returns the first row of a writer that has not been processed; see {@link Origin#offsetOfRow}. */
    public long nextRow(long writer) {
        MergeState.Progress own = state.writers().get(writer);
        return own == null ? firstRow : own.nextRow();
    }

    /** Returns the offsets to which the commit refers. */
    public Stream<Long> offsets() {
        return Stream.concat(
                        Stream.of(firstRow), state.writers().values().stream().map(MergeState.Progress::nextRow))
                .map(Origin::blockOfRow);
    }

    /** Returns the same progress in a copy of the records, in which each of the {@link #offsets} has another value. */
    public Commit inCopy(LongUnaryOperator offsetInCopy) {
        LongUnaryOperator rowInCopy = row ->
                Origin.offsetOfRow(offsetInCopy.applyAsLong(Origin.blockOfRow(row)), (int) (row % RowBlock.MAX_ROWS));
        SortedMap<Long, MergeState.Progress> writers = new TreeMap<>(state.writers());
        writers.replaceAll(
                (writer, old) -> new MergeState.Progress(rowInCopy.applyAsLong(old.nextRow()), old.logicalTimeMs()));
        Map<String, Long> entries = new TreeMap<>(metadata.emittedMs());
        entries.keySet().removeIf(TopicStamps::isStamp);
        entries.computeIfPresent(QueueMetadata.NEXT_ROW, (name, row) -> rowInCopy.applyAsLong(firstRow));
        CommitMetadata moved = metadata.withEntries(entries)
                .withOrder(new MergeState(state.lowerBound(), state.times(), writers).encode());
        return new Commit(offsetInCopy.applyAsLong(Origin.blockOfRow(firstRow)), moved.encode());
    }
}
