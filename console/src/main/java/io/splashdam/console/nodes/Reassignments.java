package io.splashdam.console.nodes;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.replicas.Layout;
import io.splashdam.console.replicas.Move;
import io.splashdam.console.replicas.Mover;
import io.splashdam.console.replicas.PlanException;
import io.splashdam.console.replicas.Throttle;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Plans, starts and cancels reassignments. It follows the one that it has started on a thread of its own, and then removes its
 * throttle and elects the preferred leaders. Thread-safe: the lock keeps the steps of two changes apart.
 */
final class Reassignments implements AutoCloseable {
    private static final RepeatLog log = RepeatLog.of(Reassignments.class);
    private static final long CHECK_INTERVAL_MS = 1_000;

    private final LocalClient client;
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Run current;

    private record Run(
            NodeAdmin cluster, List<Move> moves, @Nullable Throttle throttle) {}

    Reassignments(LocalClient client) {
        this.client = client;
    }

    Plan plan(@Nullable Integer drain) {
        return withLayout(layout -> Plan.of(layout, drain));
    }

    /** Starts the moves. {@code onAccepted} runs after the checks, before anything changes. */
    synchronized void start(List<Move> planned, @Nullable Long bytesPerSecond, Runnable onAccepted) {
        List<Move> moves = withLayout(layout -> Plan.requireCurrent(planned, layout));
        if (current != null && !tryFinish(current)) {
            throw Refusal.unavailable("The previous reassignment has not been completed; try again.");
        }
        onAccepted.run();
        var cluster = new NodeAdmin(client);
        var throttle = new Throttle(cluster);
        // It is followed first, so that its throttle is also removed if a request below fails.
        follow(new Run(cluster, moves, bytesPerSecond == null ? null : throttle));
        Optional<Long> rate = Optional.ofNullable(bytesPerSecond);
        rate.ifPresent(limit -> throttle.apply(moves, limit));
        new Mover(cluster).start(moves);
        // Another node may have removed the throttle, because these moves were not running yet.
        rate.ifPresent(limit -> throttle.apply(moves, limit));
    }

    /** Cancels all running moves, and returns them. {@code onAccepted} gets them before anything changes. */
    synchronized List<Move> cancel(Consumer<List<Move>> onAccepted) {
        try (var cluster = new NodeAdmin(client)) {
            List<Move> moves =
                    cluster.reassignments().values().stream().map(Move::of).toList();
            if (moves.isEmpty()) {
                throw Refusal.conflict("No reassignment is running, so nothing was cancelled.");
            }
            onAccepted.accept(moves);
            for (int first = 0; first < moves.size(); first += Plan.MAX_MOVES) {
                new Mover(cluster).cancel(moves.subList(first, Math.min(moves.size(), first + Plan.MAX_MOVES)));
            }
            return moves;
        }
    }

    synchronized void removeThrottles(Set<String> topics) {
        try (var cluster = new NodeAdmin(client)) {
            new Throttle(cluster).release(id -> topics.contains(id.topic()));
        }
    }

    private <T> T withLayout(Function<Layout, T> decision) {
        try (var cluster = new NodeAdmin(client)) {
            return decision.apply(Layout.read(cluster));
        } catch (PlanException e) {
            throw Refusal.conflict("The replicas cannot be moved: " + e.getMessage() + ".");
        }
    }

    private void follow(Run run) {
        current = run;
        Thread thread = new Thread(() -> awaitEnd(run), "splashdam-console-reassignment");
        thread.setDaemon(true);
        thread.start();
    }

    private void awaitEnd(Run run) {
        try {
            while (!closed.await(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                if (tryFinish(run)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            run.cluster().close();
        }
    }

    /** Returns true if nothing remains to be done. */
    private synchronized boolean tryFinish(Run run) {
        Set<TopicPartition> ids = Move.ids(run.moves());
        try {
            if (run.equals(current)
                    && Collections.disjoint(ids, run.cluster().reassignments().keySet())) {
                Optional.ofNullable(run.throttle()).ifPresent(throttle -> throttle.release(ids::contains));
                new Mover(run.cluster()).electPreferredLeaders(run.moves());
                current = null;
            }
        } catch (Refusal e) {
            log.warn("Could not follow the reassignment, and will try again. {}", e.getMessage());
        }
        return !run.equals(current);
    }

    /** The cluster continues with the moves. {@link NodeCheck} reports a throttle that remains. */
    @Override
    public void close() {
        closed.countDown();
    }
}
