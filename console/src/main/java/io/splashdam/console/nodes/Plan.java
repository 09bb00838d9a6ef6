package io.splashdam.console.nodes;

import io.splashdam.console.http.Refusal;
import io.splashdam.console.replicas.Goal;
import io.splashdam.console.replicas.Layout;
import io.splashdam.console.replicas.Move;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Holds the moves that a user sees before any of them starts. Pure.
 *
 * @param bytes the size of all copies
 * @param omitted the moves beyond {@link #MAX_MOVES}, which need another plan afterwards
 */
record Plan(List<Step> moves, long bytes, int omitted) {
    /** The controller accepts this many in one request. */
    static final int MAX_MOVES = 1_000;

    /** Describes a move. A request may omit {@code bytes}. */
    record Step(
            String topic,
            int partition,
            List<Integer> from,
            List<Integer> to,
            @Nullable Long bytes) {
        Move toMove() {
            return new Move(new TopicPartition(topic, partition), from, to);
        }
    }

    /** Plans to move all replicas off a node, or to balance the cluster if {@code drain} is null. */
    static Plan of(Layout layout, @Nullable Integer drain) {
        requireIdle(layout);
        var goal = new Goal(null, Stream.ofNullable(drain).toList(), drain == null, List.of(), false);
        Set<String> topics =
                layout.partitions().keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        List<Move> all = layout.moves(goal.plan(layout, topics, false));
        List<Move> first = all.subList(0, Math.min(all.size(), MAX_MOVES));
        first.forEach(layout::requireFeasible);
        return new Plan(
                first.stream()
                        .map(move -> new Step(
                                move.id().topic(),
                                move.id().partition(),
                                move.from(),
                                move.to(),
                                move.bytesToCopy(layout.sizes())))
                        .toList(),
                first.stream()
                        .mapToLong(move -> move.bytesToCopy(layout.sizes()))
                        .sum(),
                all.size() - first.size());
    }

    /** Returns the moves of a request, or refuses them if no plan could contain them. */
    static List<Move> movesOf(List<Step> steps) {
        List<Move> moves = steps.stream().map(Step::toMove).toList();
        if (moves.isEmpty() || moves.size() > MAX_MOVES || Move.ids(moves).size() < moves.size()) {
            throw Refusal.badRequest("Expected 1 to " + MAX_MOVES + " moves of different partitions.");
        }
        for (Move move : moves) {
            if (move.to().size() != move.from().size()
                    || Set.copyOf(move.to()).size() < move.to().size()) {
                throw Refusal.badRequest("Expected as many different nodes for " + move.id() + " as it has now.");
            }
        }
        return moves;
    }

    /** Returns the moves, or refuses them if they were planned for another state of the cluster. */
    static List<Move> requireCurrent(List<Move> moves, Layout layout) {
        requireIdle(layout);
        for (Move move : moves) {
            if (!layout.target(move.id()).equals(move.from())) {
                throw Refusal.conflict(
                        "The replicas of " + move.id() + " have changed since the plan was made; plan again.");
            }
            layout.requireFeasible(move);
        }
        return moves;
    }

    private static void requireIdle(Layout layout) {
        if (!layout.running().isEmpty()) {
            throw Refusal.conflict("A reassignment is running; wait for its end, or cancel it.");
        }
    }
}
