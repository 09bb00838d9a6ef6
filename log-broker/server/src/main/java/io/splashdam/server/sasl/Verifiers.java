package io.splashdam.server.sasl;

import io.splashdam.server.sasl.ServerExchange.Step;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Queues the verifications of passwords and tokens, so that wrong ones cannot keep other clients from logging in. The
 * addresses take turns, and so do the user names of one address. If the queue is full, the address with the most loses its
 * last one. Synchronized, because all event loops and verifying threads share it.
 */
public final class Verifiers {
    static final int MAX_WAITING = 256;

    private final Executor threads;

    /** The addresses and their verifications, both in the order of their turns. */
    private final Map<InetAddress, List<Verification>> waiting = new LinkedHashMap<>();

    private record Verification(String user, Supplier<Step> work, CompletableFuture<Step> result) {}

    /** Creates an empty queue. It passes one task to {@code threads} for each waiting verification. */
    public Verifiers(Executor threads) {
        this.threads = threads;
    }

    /** Returns the result of {@code work}. It fails with a {@link RejectedExecutionException} if the queue is full. */
    synchronized CompletableFuture<Step> submit(InetAddress from, String user, Supplier<Step> work) {
        var added = new Verification(user, work, new CompletableFuture<>());
        List<Verification> own = waiting.computeIfAbsent(from, absent -> new ArrayList<>());
        own.add(positionOf(user, own), added);
        try {
            if (waiting.values().stream().mapToInt(List::size).sum() > MAX_WAITING) {
                rejectOne();
            } else {
                threads.execute(this::runNext);
            }
        } catch (RejectedExecutionException stopped) {
            added.result().completeExceptionally(stopped);
        }
        return added.result();
    }

    /** Puts the first verification of a user before the second of any other, and so on. */
    private static int positionOf(String user, List<Verification> queue) {
        long round = queue.stream().filter(each -> each.user().equals(user)).count() + 1;
        Map<String, Integer> counts = new HashMap<>();
        int position = 0;
        for (int i = 0; i < queue.size(); i++) {
            if (counts.merge(queue.get(i).user(), 1, Integer::sum) <= round) {
                position = i + 1;
            }
        }
        return position;
    }

    private void rejectOne() {
        List<Verification> longest = Collections.max(waiting.values(), Comparator.comparingInt(List::size));
        Verification last = longest.removeLast();
        waiting.values().removeIf(List::isEmpty);
        last.result().completeExceptionally(new RejectedExecutionException("too many logins are waiting"));
    }

    private void runNext() {
        Verification next = takeNext();
        var _ = next.result().completeAsync(next.work(), Runnable::run);
    }

    private synchronized Verification takeNext() {
        var first = waiting.entrySet().iterator().next();
        InetAddress address = first.getKey();
        List<Verification> own = first.getValue();
        waiting.remove(address);
        if (own.size() > 1) {
            waiting.put(address, own);
        }
        return own.remove(0);
    }
}
