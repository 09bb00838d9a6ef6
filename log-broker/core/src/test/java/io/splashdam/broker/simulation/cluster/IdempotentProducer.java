package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.record.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** Writes to one partition with {@code acks=all} and several batches in flight, and retries until they are acknowledged. */
final class IdempotentProducer implements Client {
    private static final int MAX_IN_FLIGHT = 5;

    private final Cluster cluster;
    private final TopicPartition partition;
    private final Deque<Pending> window = new ArrayDeque<>();
    private long producerId;
    private int nextSequence;
    private boolean isStopped;

    /** A leader accepts any sequence from an unknown producer, so the first batch is sent alone. */
    private boolean isKnown;

    private static final class Pending {
        final ServedProduce.Request request;
        boolean isSent;
        boolean isAcknowledged;

        Pending(ServedProduce.Request request) {
            this.request = request;
        }
    }

    IdempotentProducer(Cluster cluster, TopicPartition partition) {
        this.cluster = cluster;
        this.partition = partition;
        producerId = cluster.nextId();
        cluster.clients.every(cluster.time.between(80, 400), this::produce);
    }

    private void produce() {
        if (!isStopped && window.size() < (isKnown ? MAX_IN_FLIGHT : 1)) {
            ByteBuffer batch =
                    Batches.random(cluster, new BatchBuilder().producer(producerId, (short) 0, nextSequence));
            nextSequence += Batches.header(batch).count();
            window.add(new Pending(new ServedProduce.Request(partition, batch, AppendRule.ACKS_ALL, null)));
        }
        int leader = cluster.findLeader(partition);
        window.stream().filter(each -> !each.isSent).forEach(each -> send(each, leader));
    }

    private void send(Pending pending, int leader) {
        boolean isOldest = pending == window.peek();
        pending.isSent = true;
        cluster.call(
                cluster.clients,
                leader,
                broker -> ServedProduce.serve(broker, cluster.history, pending.request),
                error -> onResponse(pending, error, isOldest),
                () -> pending.isSent = false);
    }

    private void onResponse(Pending pending, ErrorCode error, boolean wasOldest) {
        cluster.time.trace(
                () -> "response for " + partition + " to " + Batches.header(pending.request.batch()) + ": " + error);
        pending.isSent = error.isNone();
        pending.isAcknowledged = error.isNone();
        while (!window.isEmpty() && window.element().isAcknowledged) {
            window.remove();
            isKnown = true;
            cluster.time.count("batch acknowledged", partition);
        }
        if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER && wasOldest) {
            // The leader no longer has the producer's earlier batches.
            window.clear();
            producerId = cluster.nextId();
            nextSequence = 0;
            isKnown = false;
        }
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    @Override
    public boolean isDone() {
        return window.isEmpty();
    }
}
