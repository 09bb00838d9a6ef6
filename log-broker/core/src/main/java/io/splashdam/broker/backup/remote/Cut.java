package io.splashdam.broker.backup.remote;

import io.splashdam.broker.backup.remote.BackupRequest.Step;
import io.splashdam.broker.backup.remote.Brokers.RetriableException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** The command's side of one cut (docs/internals/design/backups.md), with a session on each broker. */
final class Cut implements AutoCloseable {
    private static final long RENEW_NS = TimeUnit.SECONDS.toNanos(10);

    private final Brokers brokers;
    private final long session = new SecureRandom().nextLong();
    private final Set<Integer> open = new TreeSet<>();
    private final Deque<Integer> paused = new ArrayDeque<>();
    private long renewedNs = System.nanoTime();
    private long pausedMs;

    Cut(Brokers brokers) {
        this.brokers = brokers;
    }

    /** Fixes the ends of all logs. Returns the brokers, the one with the newest metadata first. */
    List<Integer> take() throws RetriableException {
        for (int broker : brokers.online()) {
            call(broker, Step.OPEN);
            open.add(broker);
        }
        long startNs = System.nanoTime();
        Map<Integer, ClusterView> views = new TreeMap<>();
        for (int broker : open) {
            paused.add(broker);
            views.put(broker, ClusterView.decode(call(broker, Step.PAUSE)));
        }
        while (!paused.isEmpty()) {
            call(paused.remove(), Step.RESUME);
        }
        pausedMs = (System.nanoTime() - startNs) / 1_000_000;
        if (views.values().stream().map(ClusterView::leaders).distinct().count() != 1
                || !views.values().stream().allMatch(view -> view.brokers().equals(open))) {
            throw new RetriableException("the brokers, topics or leaders are changing");
        }
        return views.entrySet().stream()
                .sorted(Comparator.comparingLong(each -> -each.getValue().version()))
                .map(Map.Entry::getKey)
                .toList();
    }

    long pausedMs() {
        return pausedMs;
    }

    byte[] call(int broker, Step step) throws RetriableException {
        return call(broker, step, "", 0);
    }

    byte[] call(int broker, Step step, String path, long position) throws RetriableException {
        return brokers.call(broker, new BackupRequest(step, session, position, path).encode());
    }

    /** Keeps the sessions of the brokers whose files have not been copied yet. */
    void renew() throws RetriableException {
        if (System.nanoTime() - renewedNs > RENEW_NS) {
            renewedNs = System.nanoTime();
            for (int broker : open) {
                call(broker, Step.RENEW);
            }
        }
    }

    void release(int broker) {
        open.remove(broker);
        tryCall(broker, Step.CLOSE);
    }

    private void tryCall(int broker, Step step) {
        try {
            call(broker, step);
        } catch (RetriableException e) {
            // The pause and the session end by themselves.
        }
    }

    @Override
    public void close() {
        paused.forEach(broker -> tryCall(broker, Step.RESUME));
        List.copyOf(open).forEach(this::release);
    }
}
