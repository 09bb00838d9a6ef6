package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.Outputs;
import org.jspecify.annotations.Nullable;

/** Appends records to a topic without transactions, so that their offsets have no gaps. Used by one thread. */
final class Appender implements RowReceiver, AutoCloseable {
    private static final long MAX_BUFFERED_BYTES = 4 << 20;
    private static final int MAX_REQUEST_BYTES = 32 << 20;

    private final OutputTransaction writer;
    private final Outputs.TopicOutput output;
    private OutputTransaction.@Nullable PendingCommit pending;

    Appender(Cluster cluster, String topic) {
        // The limit of the topic still applies.
        cluster.logClient().allowRecordsOf(MAX_REQUEST_BYTES);
        this.writer = OutputTransaction.atLeastOnce(cluster.logClient(), topic, "reset");
        this.output = writer.topic(topic);
    }

    @Override
    public void accept(int partition, long offset, Row row) {
        output.append(partition, row);
        if (writer.bufferedBytes() > MAX_BUFFERED_BYTES) {
            beginCommit();
        }
    }

    private OutputTransaction.PendingCommit beginCommit() {
        if (pending != null) {
            pending.await();
        }
        pending = writer.beginCommit(() -> {});
        return pending;
    }

    /** Waits until all records are durable. Called once. */
    void finish() {
        beginCommit().await();
    }

    @Override
    public void close() {
        writer.close();
    }
}
