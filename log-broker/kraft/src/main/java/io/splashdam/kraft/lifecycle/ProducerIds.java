package io.splashdam.kraft.lifecycle;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Hands out producer ids from blocks that the controller allocates (KIP-730). Thread-safe. */
public final class ProducerIds {
    private final Supplier<CompletableFuture<ApiMessage>> allocate;

    /** Guarded by this object, because network threads and the transaction coordinator request ids. */
    private CompletableFuture<Block> block = CompletableFuture.completedFuture(new Block(new AtomicLong(), 0));

    private record Block(AtomicLong next, long end) {}

    /**
     * Creates the object without a block.
     *
     * @param allocate sends AllocateProducerIds
     */
    public ProducerIds(Supplier<CompletableFuture<ApiMessage>> allocate) {
        this.allocate = allocate;
    }

    /** Returns an id that no other producer of the cluster has. Fails if a new block is needed and cannot be allocated. */
    public CompletableFuture<Long> next() {
        return currentBlock().thenCompose(current -> {
            long id = current.next().getAndIncrement();
            return id < current.end() ? CompletableFuture.completedFuture(id) : next();
        });
    }

    private synchronized CompletableFuture<Block> currentBlock() {
        if (block.isDone()
                && (block.isCompletedExceptionally()
                        || block.join().next().get() >= block.join().end())) {
            block = allocate.get().thenApply(response -> toBlock((AllocateProducerIdsResponseData) response));
        }
        return block;
    }

    private static Block toBlock(AllocateProducerIdsResponseData response) {
        Errors.forCode(response.errorCode()).maybeThrow();
        return new Block(
                new AtomicLong(response.producerIdStart()), response.producerIdStart() + response.producerIdLen());
    }
}
