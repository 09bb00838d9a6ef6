package io.splashdam.broker.ring;

import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Accepts appends and puts them in order. All methods may be called from any thread.
 *
 * <p>The ring is full when all its slots are in use, or when the unacknowledged appends have reached the byte limit. A
 * caller that must not lose its request passes it to {@link #submit}, which offers it again until there is space:
 *
 * <pre>{@code
 * ring.submit(() -> ring.tryAppend(partition, batches, rule, reply));
 * }</pre>
 */
public interface Ring extends Supervised, AutoCloseable {
    /**
     * Offers validated batches for one partition. If they are accepted, {@code reply} receives the result. Results of
     * one partition come in the order of its appends.
     *
     * @return false if the ring is full. The batches were not accepted then; use {@link #submit} to wait for space
     */
    boolean tryAppend(Partition partition, ByteBuffer batches, AppendRule rule, AppendCallback reply);

    /**
     * Offers validated batches of a client.
     *
     * @param acksAll whether the producer requires all in-sync replicas to have the batches ({@code acks=all})
     */
    default boolean tryAppend(Partition partition, ByteBuffer batches, boolean acksAll, AppendCallback reply) {
        return tryAppend(partition, batches, AppendRule.ofAcks(acksAll), reply);
    }

    /**
     * Offers batches for several partitions that are appended atomically.
     *
     * <p>For topics with {@code durability=fsync} this includes a crash of the machine: all batches are in one journal
     * entry. For topics with {@code durability=os} it covers only a crash of the process, unless the group is a
     * transaction.
     *
     * @return false if the ring is full
     */
    boolean tryAppendGroup(AtomicGroup group, AtomicGroupCallback reply);

    /** Offers a task that runs in order with the appends. Returns false if the ring is full. */
    boolean tryRun(AppendTask task);

    /**
     * Runs a task in order with the appends. Returns immediately. If the ring is full, the task waits like a request
     * that is passed to {@link #submit}.
     */
    default void run(AppendTask task) {
        submit(() -> tryRun(task));
    }

    /**
     * Runs {@code task} on the append thread, and returns when all batches that came before it have been flushed. Must not be
     * called on a thread of the ring.
     *
     * @param task receives the time in ms
     */
    default void runAndWait(LongConsumer task) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        run(new AppendTask() {
            @Override
            public void run(long nowMs) {
                task.accept(nowMs);
            }

            @Override
            public void onFlushed() {
                done.complete(null);
            }
        });
        Progress.idle();
        done.join();
        Progress.advance();
    }

    /**
     * Offers a request now, on the caller's thread, unless others are waiting already.
     *
     * @param request as in {@link #submit}
     * @return false if the request was not accepted. The ring does not offer it again
     */
    boolean trySubmit(BooleanSupplier request);

    /**
     * Offers a request until the ring accepts it. Returns immediately. Requests that have to wait are accepted in the
     * order of the calls, before all requests that are submitted later.
     *
     * @param request calls one of the methods above and returns its result, which is false while the ring is full. Runs
     *     on the caller's thread or on the append thread, must not block, and is not called again after it has returned
     *     true
     */
    void submit(BooleanSupplier request);

    /**
     * Offers a request like {@link #submit}, and blocks until the ring has accepted it. Must not be called on a thread
     * of the ring.
     */
    default void submitAndWait(BooleanSupplier request) {
        if (trySubmit(request)) {
            return;
        }
        CompletableFuture<Boolean> accepted = new CompletableFuture<>();
        submit(() -> {
            try {
                return request.getAsBoolean() && accepted.complete(true);
            } catch (RuntimeException | Error e) {
                return accepted.completeExceptionally(e);
            }
        });
        Progress.idle();
        try {
            accepted.join();
        } finally {
            Progress.advance();
        }
    }

    /** Returns how much of the ring's limits is in use. */
    RingUsage usage();

    @Override
    default List<Progress> threads() {
        return List.of();
    }

    /** Rejects new appends and returns when all accepted ones have been completed. */
    @Override
    void close();
}
