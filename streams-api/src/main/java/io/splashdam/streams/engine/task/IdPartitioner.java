package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.window.IdHeader;
import org.jspecify.annotations.Nullable;

/** Sends a record to the task that owns the digest in its {@link IdHeader}. A record without an id goes to the task of its key. */
public final class IdPartitioner implements RowPartitioner {
    @Override
    public int @Nullable [] partitions(String topic, Row row, int partitions) {
        byte[] digest = IdHeader.digestOf(row);
        return digest == null ? null : new int[] {PartitionHash.partition(digest, 0, digest.length, partitions)};
    }

    @Override
    public boolean getsValues() {
        return false;
    }
}
