package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.TransactionConfig;
import io.splashdam.broker.coordinator.Coordinator;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.CoordinatorRuntime;
import io.splashdam.broker.coordinator.CoordinatorRuntimeConfig;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.Effect;
import io.splashdam.broker.coordinator.RecordString;
import io.splashdam.broker.coordinator.ShardPartitioner;
import io.splashdam.broker.coordinator.ShardTerm;
import io.splashdam.broker.limit.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Implements the transaction coordinator, for the partitions of {@code __transaction_state} that this broker leads.
 * Requests for other transactional ids fail with NOT_COORDINATOR.
 *
 * <p>All methods can be called by any thread and never block. The returned stages complete on the coordinator's thread,
 * after everything that the response depends on is committed. A rejected request may complete immediately. Errors are
 * part of the response; the stages do not complete exceptionally.
 *
 * <p>To write within a transaction, call {@link #add} or {@link #verify} and publish the records in the callback. It
 * runs before any marker of the transaction is written, so these records precede the marker.
 */
public final class TransactionCoordinator extends Coordinator {
    private static final int REQUEST_BYTES = 256;

    private final TransactionConfig config;
    private final CoordinatorRuntime<TransactionShard> runtime;
    private final ShardPartitioner partitioner;
    private final MarkerSender markers;
    private final Supplier<? extends CompletionStage<Long>> producerIds;

    /** The markers that are being written, by transactional id. Later markers of the same id wait for them. */
    private final Map<String, CompletionStage<?>> markersInProgress = new ConcurrentHashMap<>();

    /** The embedded producers by transactional id. */
    private final Map<String, EmbeddedProducer> embedded = new ConcurrentHashMap<>();

    /**
     * Creates a coordinator. It does nothing until {@link #start} or {@link #doWork} is called.
     *
     * @param maxBatchBytes {@code max.message.bytes} of {@code __transaction_state}
     * @param producerIds returns a new producer id with each call
     * @param isVersion2 returns whether {@code transaction.version} is 2; called by the coordinator's thread
     */
    public TransactionCoordinator(
            TransactionConfig config,
            ShardPartitioner partitioner,
            int maxBatchBytes,
            MarkerSender markers,
            Supplier<? extends CompletionStage<Long>> producerIds,
            BooleanSupplier isVersion2,
            TransactionListener listener,
            Budget budget) {
        super("splashdam-transactions");
        this.config = config;
        this.partitioner = partitioner;
        this.markers = markers;
        this.producerIds = producerIds;
        CoordinatorRuntimeConfig limits = new CoordinatorRuntimeConfig(
                config.pendingMaxBytes(), maxBatchBytes, CoordinatorRuntimeConfig.RELOAD_BACKOFF_MS);
        this.runtime = new CoordinatorRuntime<>(
                limits,
                () -> new TransactionShard(config, limits.maxDecisionBytes(), isVersion2, listener, embedded, budget),
                this::onEffect);
    }

    // ---- lifecycle

    @Override
    protected CoordinatorRuntime<?> runtime() {
        return runtime;
    }

    /**
     * Returns the partition of {@code __transaction_state} that stores a transactional id. See {@link
     * ShardPartitioner}.
     */
    public int partitionFor(String transactionalId) {
        return partitioner.partitionFor(transactionalId);
    }

    /** Executes an effect. Called by the coordinator's thread. */
    private void onEffect(Effect effect, ShardTerm term) {
        if (effect instanceof WriteMarkers toWrite) {
            String id = toWrite.transactionalId();
            CompletionStage<?> before = markersInProgress.get(id);
            CompletionStage<Set<TopicPartition>> current = before == null
                    ? markers.send(toWrite, term)
                    : before.handle((done, failure) -> done).thenCompose(done -> markers.send(toWrite, term));
            markersInProgress.put(id, current);
            current.whenComplete((unmarked, failure) -> {
                markersInProgress.remove(id, current);
                onMarkersWritten(toWrite, failure == null ? unmarked : toWrite.partitions(), term);
            });
        }
    }

    /**
     * Reports to the shard that has sent the markers. A later instance waits for its own markers, which could otherwise
     * end the producer's next transaction.
     */
    private void onMarkersWritten(WriteMarkers written, Set<TopicPartition> unmarked, ShardTerm term) {
        runtime.<ErrorCode>submit(
                partitionFor(written.transactionalId()),
                0,
                (shard, pendingRequest, now) -> term.isActive()
                        ? shard.onMarkersWritten(written, unmarked, pendingRequest, now)
                        : Decision.respond(pendingRequest, ErrorCode.NOT_COORDINATOR),
                // This fails only if the shard was unloaded. The next instance writes the markers again.
                error -> error);
    }

    // ---- producers

    /** Handles an InitProducerId request: returns the producer id and epoch for a transactional id. */
    public CompletionStage<ProducerIdResponse> initProducer(InitProducerRequest request) {
        if (request.transactionalId().isEmpty() || !RecordString.fits(request.transactionalId())) {
            return CompletableFuture.completedFuture(ProducerIdResponse.failed(ErrorCode.INVALID_REQUEST));
        }
        if (request.timeoutMs() <= 0 || request.timeoutMs() > config.maxTimeoutMs()) {
            return CompletableFuture.completedFuture(ProducerIdResponse.failed(ErrorCode.INVALID_TRANSACTION_TIMEOUT));
        }
        return withProducerId(newId -> runtime.submit(
                partitionFor(request.transactionalId()),
                REQUEST_BYTES,
                (shard, pendingRequest, now) -> shard.init(request, newId, pendingRequest, now),
                ProducerIdResponse::failed));
    }

    /**
     * Initializes an embedded producer, which writes each transaction in one atomic step. Completes with
     * CONCURRENT_TRANSACTIONS while the transaction of the id's previous producer is being aborted; the caller must
     * then retry.
     */
    public CompletionStage<EmbeddedProducerResponse> initEmbedded(String transactionalId, int timeoutMs) {
        return initProducer(new InitProducerRequest(
                        transactionalId, timeoutMs, Transaction.NO_PRODUCER_ID, Transaction.NO_EPOCH))
                .thenCompose(response -> response.error().isNone()
                        ? registerEmbedded(new EmbeddedProducer(
                                transactionalId, response.producerId(), response.epoch(), timeoutMs))
                        : CompletableFuture.completedFuture(EmbeddedProducerResponse.failed(response.error())));
    }

    private CompletionStage<EmbeddedProducerResponse> registerEmbedded(EmbeddedProducer producer) {
        return runtime.<ErrorCode>submit(
                        partitionFor(producer.transactionalId()),
                        REQUEST_BYTES,
                        (shard, pendingRequest, now) -> shard.registerEmbedded(producer, pendingRequest),
                        error -> error)
                .thenApply(error -> error.isNone()
                        ? new EmbeddedProducerResponse(ErrorCode.NONE, producer)
                        : EmbeddedProducerResponse.failed(error));
    }

    /**
     * Updates the coordinator's state after an embedded producer has written a transaction.
     *
     * @param record the record in the log, which {@link EmbeddedProducer#committedRecord} created
     */
    public CompletionStage<ErrorCode> onCommittedAtomically(EmbeddedProducer producer, CoordinatorRecord record) {
        return runtime.submit(
                partitionFor(producer.transactionalId()),
                REQUEST_BYTES,
                (shard, pendingRequest, now) -> shard.onCommittedAtomically(producer, record, pendingRequest, now),
                // This fails only while the shard is being loaded, and then the shard reads the record from the log.
                error -> error);
    }

    /** Removes an embedded producer that was closed. Its transactional id expires like any other. */
    public void removeEmbedded(EmbeddedProducer producer) {
        embedded.remove(producer.transactionalId(), producer);
    }

    /**
     * Handles an EndTxn request: commits or aborts a transaction. Completes when the outcome is decided, before the
     * markers are written.
     */
    public CompletionStage<ProducerIdResponse> endTransaction(EndTransactionRequest request) {
        if (request.transactionalId().isEmpty()) {
            return CompletableFuture.completedFuture(ProducerIdResponse.failed(ErrorCode.INVALID_REQUEST));
        }
        return withProducerId(newId -> runtime.submit(
                partitionFor(request.transactionalId()),
                REQUEST_BYTES,
                (shard, pendingRequest, now) -> shard.end(request, newId, pendingRequest, now),
                ProducerIdResponse::failed));
    }

    /**
     * Sends a request to the shard, and sends it again with a new producer id if the shard needs one. Most requests
     * need none.
     */
    private CompletionStage<ProducerIdResponse> withProducerId(
            LongFunction<CompletionStage<ProducerIdResponse>> attempt) {
        return attempt.apply(Transaction.NO_PRODUCER_ID).thenCompose(response -> {
            if (!response.needsProducerId()) {
                return CompletableFuture.completedFuture(response);
            }
            return producerIds
                    .get()
                    .thenCompose(attempt::apply)
                    .exceptionally(failure -> ProducerIdResponse.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
        });
    }

    // ---- partitions

    /** Adds partitions to the producer's transaction. Starts the transaction if none is open. */
    public CompletionStage<AddPartitionsResponse> add(AddPartitionsRequest request) {
        return add(request, response -> {});
    }

    /**
     * Adds partitions to the producer's transaction. Starts the transaction if none is open.
     *
     * @param first receives the response on the coordinator's thread; records that it publishes precede the
     *     transaction's markers
     */
    public CompletionStage<AddPartitionsResponse> add(
            AddPartitionsRequest request, Consumer<AddPartitionsResponse> first) {
        if (request.transactionalId().isEmpty()) {
            return refuse(AddPartitionsResponse.failed(ErrorCode.INVALID_REQUEST), first);
        }
        return runtime.submit(
                partitionFor(request.transactionalId()),
                request.sizeBytes(),
                (shard, pendingRequest, now) -> shard.add(request, pendingRequest, now),
                AddPartitionsResponse::failed,
                first);
    }

    /**
     * Checks whether partitions belong to the producer's open transaction.
     *
     * @param first receives the response on the coordinator's thread; see {@link #add}
     */
    public CompletionStage<AddPartitionsResponse> verify(
            AddPartitionsRequest request, Consumer<AddPartitionsResponse> first) {
        if (request.transactionalId().isEmpty()) {
            return refuse(AddPartitionsResponse.failed(ErrorCode.INVALID_REQUEST), first);
        }
        return runtime.submit(
                partitionFor(request.transactionalId()),
                request.sizeBytes(),
                (shard, pendingRequest, now) -> shard.verify(request, pendingRequest),
                AddPartitionsResponse::failed,
                first);
    }

    private static CompletionStage<AddPartitionsResponse> refuse(
            AddPartitionsResponse response, Consumer<AddPartitionsResponse> first) {
        first.accept(response);
        return CompletableFuture.completedFuture(response);
    }

    // ---- administration

    /**
     * Aborts a transaction as if it had timed out, so that its producer cannot commit it. Completes with INVALID_TXN_STATE
     * if it is no longer open.
     */
    public CompletionStage<ErrorCode> abort(AbortRequest request) {
        return runtime.submit(
                partitionFor(request.transactionalId()),
                REQUEST_BYTES,
                (shard, pendingRequest, now) -> shard.abort(request, pendingRequest, now),
                error -> error);
    }

    /** Describes one transactional id. */
    public CompletionStage<DescribedTransaction> describe(String transactionalId) {
        if (transactionalId.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new DescribedTransaction(ErrorCode.INVALID_REQUEST, transactionalId, null));
        }
        return runtime.submit(
                partitionFor(transactionalId),
                REQUEST_BYTES,
                (shard, pendingRequest, now) -> shard.describe(transactionalId, pendingRequest),
                error -> new DescribedTransaction(error, transactionalId, null));
    }

    /** Returns the transactional ids that this broker coordinates, sorted. */
    public CompletionStage<ListedTransactions> list() {
        CompletionStage<ListedTransactions> gathered =
                CompletableFuture.completedFuture(new ListedTransactions(ErrorCode.NONE, List.of()));
        List<CompletionStage<ListedTransactions>> parts = runtime.submitToAll(
                REQUEST_BYTES,
                (shard, pendingRequest, now) -> shard.list(pendingRequest),
                error -> new ListedTransactions(error, List.of()));
        for (CompletionStage<ListedTransactions> part : parts) {
            gathered = gathered.thenCombine(part, TransactionCoordinator::merged);
        }
        return gathered;
    }

    private static ListedTransactions merged(ListedTransactions some, ListedTransactions more) {
        List<DescribedTransaction> all = new ArrayList<>(some.transactions());
        all.addAll(more.transactions());
        all.sort((a, b) -> a.transactionalId().compareTo(b.transactionalId()));
        return new ListedTransactions(some.error().isNone() ? more.error() : some.error(), all);
    }
}
