package io.splashdam.kraft.simulation;

import io.splashdam.broker.simulation.cluster.SimulatedProcess;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.raft.RaftMessage;
import org.apache.kafka.raft.RaftMessageQueue;

/** Polls a Raft client at the times at which its thread would wake up. */
final class RaftPolling implements RaftMessageQueue {
    private static final long MAX_WAIT_MS = 60_000;

    private final SimulatedProcess process;
    private final Runnable poll;
    private final Queue<QueueEntry> messages = new ArrayDeque<>();
    private long nextPollMs = Long.MAX_VALUE;

    private record Received(RaftMessage message, CompletableFuture<RaftMessage> future) implements QueueEntry {}

    RaftPolling(SimulatedProcess process, Runnable poll) {
        this.process = process;
        this.poll = poll;
        wakeup();
    }

    @Override
    public Optional<QueueEntry> poll(long timeoutMs) {
        pollWithin(messages.isEmpty() ? Math.max(1, Math.min(timeoutMs, MAX_WAIT_MS)) : 0);
        return Optional.ofNullable(messages.poll());
    }

    @Override
    public CompletionStage<RaftMessage> add(RaftMessage message) {
        Received received = new Received(message, new CompletableFuture<>());
        messages.add(received);
        wakeup();
        return received.future();
    }

    @Override
    public boolean isEmpty() {
        return messages.isEmpty();
    }

    @Override
    public void wakeup() {
        pollWithin(0);
    }

    private void pollWithin(long delayMs) {
        if (process.nowMs() + delayMs < nextPollMs) {
            nextPollMs = process.nowMs() + delayMs;
            process.after(delayMs, this::pollIfDue);
        }
    }

    private void pollIfDue() {
        if (nextPollMs <= process.nowMs()) {
            nextPollMs = Long.MAX_VALUE;
            poll.run();
        }
    }
}
