package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.AppendTask;
import io.splashdam.broker.ring.Ring;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Checks the producer state of a partition of {@code __consumer_offsets} before the group coordinator writes for a
 * transaction. The coordinator applies a batch before it is appended, so each batch that the log rejects costs a reload
 * of the shard. Former transaction coordinators can cause such batches, which a single node does not have.
 */
final class ProducerCheck implements AppendTask {
    private final Partition partition;
    private final Supplier<ErrorCode> check;
    private final CompletableFuture<ErrorCode> result = new CompletableFuture<>();

    private ProducerCheck(Partition partition, Supplier<ErrorCode> check) {
        this.partition = partition;
        this.check = check;
    }

    /** Runs a check on the append thread, which owns the producer state. */
    static CompletionStage<ErrorCode> inCluster(Ring ring, Partition partition, Supplier<ErrorCode> check) {
        if (!partition.isReplicated()) {
            return CompletableFuture.completedFuture(ErrorCode.NONE);
        }
        ProducerCheck task = new ProducerCheck(partition, check);
        ring.run(task);
        return task.result;
    }

    @Override
    public void run(long nowMs) {
        result.complete(partition.isClosed() ? ErrorCode.NOT_COORDINATOR : check.get());
    }

    @Override
    public void onFlushed() {
        // A closed ring does not run its tasks.
        result.complete(ErrorCode.NOT_COORDINATOR);
    }
}
