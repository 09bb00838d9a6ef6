package io.splashdam.streams.engine.restore;

import io.splashdam.state.changelog.ChangelogReader;
import java.util.function.LongSupplier;

/**
 * Reads an input topic as the changelog of its table ({@code reuse.ktable.source.topics}). That changelog ends at the
 * committed offset, because the task has yet to process the later records.
 *
 * <p>Owned by the thread that restores the store.
 */
final class SourceTopicReader implements ChangelogReader {
    private final ChangelogReader topic;
    private final LongSupplier committed;
    private long committedOffset;

    /**
     * Creates a reader that ends at {@code committedOffset}, which is 0 if the group has none.
     *
     * @param committed returns the current committed offset for {@link #refresh}
     */
    SourceTopicReader(ChangelogReader topic, long committedOffset, LongSupplier committed) {
        this.topic = topic;
        this.committedOffset = committedOffset;
        this.committed = committed;
    }

    @Override
    public boolean refresh() {
        committedOffset = committed.getAsLong();
        return topic.refresh();
    }

    @Override
    public long beginningOffset() {
        return topic.beginningOffset();
    }

    @Override
    public long endOffset() {
        return Math.max(topic.beginningOffset(), Math.min(committedOffset, topic.endOffset()));
    }

    /** A rebuild from a topic that deletes old records would lose more rows than a missed deletion leaves behind. */
    @Override
    public long deleteRetentionMs() {
        return topic.deletesOldRecords() ? Long.MAX_VALUE : topic.deleteRetentionMs();
    }

    @Override
    public long read(long fromOffset, RecordReceiver sink) {
        return topic.read(fromOffset, endOffset(), sink);
    }

    @Override
    public void close() {
        topic.close();
    }
}
