package io.splashdam.app.reassign;

import io.splashdam.console.replicas.Goal;
import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options from which a plan is computed. They can be combined. */
final class GoalOptions {
    static final String NAMES = "--replication-factor, --away-from, --balance or --broker-list";

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "Give each partition N replicas. Removes replicas only if topics are selected.")
    private @Nullable Integer factor;

    @Option(names = "--away-from", split = ",", paramLabel = "ID", description = "Move all replicas off these brokers.")
    private List<Integer> awayFrom = new ArrayList<>();

    @Option(names = "--balance", description = "Even out racks, replicas, bytes and preferred leaders.")
    private boolean balance;

    @Option(
            names = {"--broker-list", "--to"},
            split = ",",
            paramLabel = "ID",
            description = "Move all replicas to these brokers, and balance them there.")
    private List<Integer> brokerList = new ArrayList<>();

    @Option(names = "--disable-rack-aware", description = "Ignore broker.rack.")
    private boolean ignoreRacks;

    boolean isGiven() {
        return factor != null || balance || !awayFrom.isEmpty() || !brokerList.isEmpty();
    }

    /** Returns the line to print if the plan is empty. */
    String describeEmptyPlan() {
        if (!isGiven()) {
            return "no reassignment is running";
        }
        return "no replica has to move"
                + (factor == null ? "" : "; replicas are only removed from topics that --topic names");
    }

    void validate() {
        if (factor != null && factor < 1) {
            throw CommandFailure.usage("--replication-factor " + factor + " is too small", "it must be at least 1");
        }
        if (!Collections.disjoint(awayFrom, brokerList)) {
            throw CommandFailure.usage(
                    "--away-from and --broker-list name the same broker", "remove it from one of them");
        }
    }

    Goal toGoal() {
        return new Goal(factor, awayFrom, balance, brokerList, ignoreRacks);
    }
}
