package io.splashdam.kraft.lifecycle;

import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.replication.IsrChannel;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.kraft.concurrent.TaskThread;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AlterPartitionRequest;

/**
 * Sends changes of the in-sync replicas. One request is in flight, and the changes that arrive meanwhile form the next. Each
 * leader epoch of a partition has at most one change waiting. Thread-safe; a thread of its own owns the state.
 */
public final class IsrBatcher implements IsrChannel, Supervised, AutoCloseable {
    /** Stays well below the 10,000 records that the controller writes for one operation. */
    private static final int MAX_CHANGES_PER_REQUEST = 2_000;

    private final TaskThread thread = new TaskThread("splashdam-isr");
    private final Queue<Proposal> waiting = new ArrayDeque<>();
    private final int brokerId;
    private final long brokerEpoch;
    private final Function<AlterPartitionRequest.Builder, CompletableFuture<ApiMessage>> controller;
    private boolean isInFlight;

    private record Proposal(IsrChange change, Consumer<IsrChange.Result> callback) {}

    /**
     * Creates the channel of a registered broker.
     *
     * @param controller sends a request at most once
     */
    public IsrBatcher(
            int brokerId,
            long brokerEpoch,
            Function<AlterPartitionRequest.Builder, CompletableFuture<ApiMessage>> controller) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
    }

    @Override
    public void alterPartition(IsrChange change, Consumer<IsrChange.Result> callback) {
        thread.execute(() -> {
            waiting.add(new Proposal(change, callback));
            send();
        });
    }

    private void send() {
        if (isInFlight || waiting.isEmpty()) {
            return;
        }
        isInFlight = true;
        List<Proposal> batch = takeBatch();
        var request = IsrMessages.request(
                brokerId, brokerEpoch, batch.stream().map(Proposal::change).toList());
        thread.whenComplete(controller.apply(new AlterPartitionRequest.Builder(request)), (response, failure) -> {
            var results = IsrMessages.results(
                    failure == null ? (AlterPartitionResponseData) response : new AlterPartitionResponseData());
            // Each callback is a task of its own, so that an exception does not affect the others.
            batch.forEach(
                    proposal -> thread.execute(() -> proposal.callback().accept(results.apply(proposal.change()))));
            isInFlight = false;
            send();
        });
    }

    /** A batch ends before the second change of a partition, because the response could not tell them apart. */
    private List<Proposal> takeBatch() {
        List<Proposal> batch = new ArrayList<>();
        Set<IsrMessages.Key> partitions = new HashSet<>();
        while (!waiting.isEmpty()
                && batch.size() < MAX_CHANGES_PER_REQUEST
                && partitions.add(IsrMessages.Key.of(waiting.element().change()))) {
            batch.add(waiting.remove());
        }
        return batch;
    }

    @Override
    public List<Progress> threads() {
        return thread.threads();
    }

    @Override
    public void close() {
        thread.close();
    }
}
