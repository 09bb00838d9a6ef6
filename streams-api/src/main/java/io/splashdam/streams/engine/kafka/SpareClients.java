package io.splashdam.streams.engine.kafka;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the consumers or producers of short reads and writes for the next one. A new client opens connections, logs in, and logs
 * more than a hundred lines. Thread-safe; no client is opened or closed with the lock.
 */
final class SpareClients<C> {
    /** The limit for the spare clients with the same settings. More of them are closed when they are given back. */
    private static final int MAX_SPARE = 4;

    private final Set<String> names;
    private final Function<Map<String, Object>, C> open;
    private final Consumer<C> close;
    private final Map<Map<String, Object>, Deque<C>> spare = new HashMap<>();

    /** Changes whenever the clients are discarded, so that those in use at that time are not kept either. */
    private long generation;

    private boolean isKeeping;

    /** Holds a client that one thread uses, until it calls one of the two methods. */
    record Loan<C>(C client, Runnable giveBack, Runnable close) {
        /** Returns the loan of a client that is never reused. */
        static <C> Loan<C> ofOwn(C client, Consumer<C> close) {
            return new Loan<>(client, () -> close.accept(client), () -> close.accept(client));
        }
    }

    /** @param names the settings that this kind of client defines */
    SpareClients(Set<String> names, Function<Map<String, Object>, C> open, Consumer<C> close) {
        this.names = names;
        this.open = open;
        this.close = close;
    }

    /** Returns those of a client's settings that decide whether it can replace another. The rest belongs to its application. */
    static Map<String, Object> identity(Map<String, Object> config, Set<String> names) {
        Map<String, Object> identity = new HashMap<>(config);
        identity.keySet().removeIf(key -> !names.contains(key) && !key.matches("(ssl|sasl)\\..*"));
        return identity;
    }

    /** Returns a spare client with these settings, or else a new one. */
    Loan<C> borrow(Map<String, Object> config) {
        Map<String, Object> identity = identity(config, names);
        long ofLoan = generation();
        C kept = poll(identity);
        C client = kept != null ? kept : open.apply(config);
        Runnable giveBack = () -> {
            if (!keep(identity, client, ofLoan)) {
                close.accept(client);
            }
        };
        return new Loan<>(client, giveBack, () -> close.accept(client));
    }

    private synchronized long generation() {
        return generation;
    }

    private synchronized @Nullable C poll(Map<String, Object> identity) {
        Deque<C> clients = spare.get(identity);
        return clients == null ? null : clients.poll();
    }

    private synchronized boolean keep(Map<String, Object> identity, C client, long ofLoan) {
        Deque<C> clients = spare.computeIfAbsent(identity, _ -> new ArrayDeque<>());
        return isKeeping && ofLoan == generation && clients.size() < MAX_SPARE && clients.offerFirst(client);
    }

    /** Specifies whether clients that are given back stay open. They must not if nobody would {@link #discard} them. */
    synchronized void setKeeping(boolean keeps) {
        isKeeping = keeps;
    }

    /** Closes the spare clients. */
    void discard() {
        List<C> all;
        synchronized (this) {
            generation++;
            all = spare.values().stream().flatMap(Deque::stream).toList();
            spare.clear();
        }
        all.forEach(close);
    }
}
