package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.processor.TaskId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Returns the records of a source up to an {@link InputLimit}, and the others when it is lifted. Used like that source. */
class BoundedSource implements RecordSource {
    private final RecordSource source;
    private final InputLimit limit;

    /** The partitions that have reached the limit, with the offsets at which they continue. */
    private final Map<TopicPartition, Long> stopped = new HashMap<>();

    private Set<TopicPartition> paused = Set.of();

    BoundedSource(RecordSource source, InputLimit limit) {
        this.source = source;
        this.limit = limit;
    }

    @Override
    public void setOutOfRangePolicy(OutOfRangePolicy policy) {
        source.setOutOfRangePolicy(policy);
    }

    @Override
    public void decodeAhead(Function<TopicPartition, @Nullable Codec<?>> valueCodecs) {
        source.decodeAhead(valueCodecs);
    }

    @Override
    public void assign(TopicPartition partition, long offset) {
        source.assign(partition, offset);
        onPosition(partition, offset);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        source.seek(partition, offset);
        onPosition(partition, offset);
    }

    private void onPosition(TopicPartition partition, long offset) {
        if (offset >= limit.end(partition)) {
            stop(partition, offset);
        } else if (stopped.remove(partition) != null) {
            applyPauses();
        }
    }

    private void stop(TopicPartition partition, long offset) {
        stopped.put(partition, offset);
        applyPauses();
    }

    @Override
    public @Nullable SourceBatch poll(long timeoutMs) {
        if (!stopped.isEmpty() && !limit.isSet()) {
            stopped.forEach(source::seek);
            stopped.clear();
            applyPauses();
        }
        SourceBatch batch = source.poll(timeoutMs);
        // A paused partition can still return what has been fetched.
        while (batch != null && stopped.containsKey(batch.partition())) {
            batch = source.poll(0);
        }
        if (batch == null) {
            return null;
        }
        long end = limit.end(batch.partition());
        if (batch.nextOffset() < end) {
            return batch;
        }
        SourceBatch visible = before(end, batch);
        stop(batch.partition(), end);
        return visible;
    }

    private static SourceBatch before(long end, SourceBatch batch) {
        SourceBatch visible = SourceBatch.from(batch.partition(), Math.min(end, batch.baseOffset()), batch.round());
        for (int row = 0; row < batch.records().count() && batch.offset(row) < end; row++) {
            visible.add(batch, row);
        }
        visible.end(end, batch.bytes());
        return visible;
    }

    @Override
    public boolean hasFetched() {
        return source.hasFetched();
    }

    @Override
    public boolean hasUndecoded() {
        return source.hasUndecoded();
    }

    @Override
    public boolean isReadToEnd(TopicPartition partition) {
        return stopped.containsKey(partition) ? limit.isSet() : source.isReadToEnd(partition);
    }

    @Override
    public boolean knowsCurrentEnds() {
        return source.knowsCurrentEnds();
    }

    @Override
    public boolean isAtEnd(TopicPartition partition) {
        return stopped.containsKey(partition) ? limit.isSet() : source.isAtEnd(partition);
    }

    @Override
    public boolean hasBacklog() {
        return source.hasBacklog();
    }

    @Override
    public boolean hasInputLimit() {
        return limit.isSet();
    }

    @Override
    public long limitHeldMs(String topic) {
        return limit.heldMs(topic);
    }

    @Override
    public void pause(Set<TopicPartition> partitions) {
        paused = partitions;
        applyPauses();
    }

    private void applyPauses() {
        if (stopped.isEmpty()) {
            source.pause(paused);
        } else {
            Set<TopicPartition> all = new HashSet<>(paused);
            all.addAll(stopped.keySet());
            source.pause(all);
        }
    }

    @Override
    public void wakeup() {
        source.wakeup();
    }

    @Override
    public void close() {
        source.close();
    }

    /** Does the same for a member of a group, which ignores the seeks and pauses of partitions that it has lost. */
    static final class Member extends BoundedSource implements GroupMember {
        private final GroupMember member;

        Member(GroupMember member, InputLimit limit) {
            super(member, limit);
            this.member = member;
        }

        @Override
        public void join(Collection<String> topics, Listener listener) {
            member.join(topics, listener);
        }

        @Override
        public void suspend(Set<TaskId> tasks) {
            member.suspend(tasks);
        }

        @Override
        public OutputTransaction transaction() {
            return member.transaction();
        }

        @Override
        public boolean canCommit() {
            return member.canCommit();
        }

        @Override
        public void leave() {
            member.leave();
        }

        @Override
        public void remain() {
            member.remain();
        }

        @Override
        public void requestShutdown() {
            member.requestShutdown();
        }
    }
}
