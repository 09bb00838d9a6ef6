package io.splashdam.app.reassign;

import io.splashdam.console.replicas.Layout;
import io.splashdam.console.replicas.Move;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.Words;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * The steps of each action of the command.
 *
 * @param isSelected whether the topics or the plan file of the command include a partition
 */
record Actions(
        ReassignOptions options,
        Layout layout,
        Execution execution,
        Predicate<TopicPartition> isSelected,
        Terminal terminal,
        Consumer<Report> printer) {
    void run(List<Move> moves) {
        List<Move> running = layout.running().values().stream()
                .map(Move::of)
                .filter(move -> isSelected.test(move.id()))
                .toList();
        if (options.verify) {
            verify(moves);
        } else if (options.cancel) {
            execution.cancel(running);
            removeThrottles(isSelected);
            printer.accept(execution.report(running, layout.sizes(), true));
        } else if (options.list || !options.hasPlan()) {
            throttle(running);
            printer.accept(Report.of(running, layout.sizes(), move -> MoveState.RUNNING));
        } else {
            plan(moves);
        }
    }

    private void verify(List<Move> moves) {
        List<String> running = finish(moves, options.waits).in(MoveState.RUNNING);
        if (!running.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the reassignment of " + Words.examples(running) + " is still running",
                    "add --wait to wait for it");
        }
    }

    private void plan(List<Move> moves) {
        List<Move> fresh = moves.stream().filter(layout::isNew).toList();
        fresh.forEach(this::check);
        if (!fresh.isEmpty()) {
            terminal.err()
                    .printf(
                            "the plan changes %s and copies %s with %s%n",
                            Words.count(fresh.size(), "partition"),
                            Words.count(
                                    fresh.stream()
                                            .mapToLong(move -> move.adding().size())
                                            .sum(),
                                    "replica"),
                            Words.bytes(fresh.stream()
                                    .mapToLong(move -> move.bytesToCopy(layout.sizes()))
                                    .sum()));
        }
        if (options.generate) {
            terminal.out().print(PlanFile.text(moves, Move::to));
        } else if (options.dryRun) {
            printer.accept(Report.of(moves, layout.sizes(), this::stateBeforeStart));
        } else {
            start(moves, fresh);
            if (!finish(moves, !options.noWait).in(MoveState.RUNNING).isEmpty()) {
                terminal.err().println(Execution.HOW_TO_CONTINUE);
            }
        }
    }

    private void check(Move move) {
        layout.requireFeasible(move);
        int factor = layout.target(move.id()).size();
        if (options.keepFactor && move.to().size() != factor) {
            throw CommandFailure.usage(
                    "the plan changes the replication factor of " + move.id() + " from " + factor + " to "
                            + move.to().size(),
                    "correct it, or remove --disallow-replication-factor-change");
        }
    }

    private MoveState stateBeforeStart(Move move) {
        if (layout.isNew(move)) {
            return MoveState.PLANNED;
        }
        return layout.running().containsKey(move.id()) ? MoveState.RUNNING : MoveState.COMPLETE;
    }

    private void start(List<Move> moves, List<Move> fresh) {
        if (!fresh.isEmpty() && !layout.running().isEmpty() && !options.additional) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the reassignment of " + Words.examples(layout.running().keySet()) + " is running",
                    "wait for it with --verify --wait, or add --additional");
        }
        if (options.rollbackFile != null && !fresh.isEmpty()) {
            PlanFile.writeRollback(options.rollbackFile, moves);
        }
        try {
            throttle(moves);
            execution.start(fresh);
        } catch (CommandFailure failure) {
            throw afterFailedStart(failure, fresh);
        }
        // Another run that has just ended may have removed the throttle, because these moves were not running yet.
        throttle(moves);
    }

    private CommandFailure afterFailedStart(CommandFailure failure, List<Move> moves) {
        try {
            removeThrottles(Move.ids(moves)::contains);
            return new CommandFailure(failure.exitCode(), failure.line(), "--list shows the moves that have started");
        } catch (CommandFailure second) {
            return new CommandFailure(failure.exitCode(), failure.line(), Execution.HOW_TO_CONTINUE);
        }
    }

    private Report finish(List<Move> moves, boolean waits) {
        if (waits) {
            execution.await(moves);
            execution.electPreferredLeaders(moves);
        }
        // The report comes first, so that no move is reported as complete while it keeps its throttle.
        Report report = execution.report(moves, layout.sizes(), false);
        removeThrottles(isSelected);
        printer.accept(report);
        List<String> different = report.in(MoveState.DIFFERENT);
        if (!different.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the replicas of " + Words.examples(different) + " differ from the plan",
                    "it was not executed, or it was cancelled or replaced");
        }
        return report;
    }

    private void throttle(List<Move> moves) {
        options.bytesPerSecond().ifPresent(rate -> execution.throttle(moves, rate));
    }

    private void removeThrottles(Predicate<TopicPartition> partitions) {
        if (!options.preserveThrottles) {
            execution.removeThrottles(partitions);
        }
    }
}
