package io.splashdam.connect.oracle;

import io.splashdam.connect.oracle.Scenario.Split;
import io.splashdam.connect.oracle.Scenario.Timing;
import io.splashdam.connect.oracle.Step.Join;
import io.splashdam.connect.oracle.Windowing.Emit;
import io.splashdam.connect.oracle.Windowing.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Creates the scenario of a seed. */
final class RandomScenarios {
    /** The largest size takes a source several transactions. */
    private static final List<Integer> ORDERS = List.of(50, 300, 300, 1_000, 1_000, 3_000, 3_000, 30_000);

    private static final List<Kind> ALL_KINDS = List.of(Kind.values());
    private static final List<Kind> RANKED_KINDS =
            List.of(Kind.TUMBLING, Kind.HOPPING, Kind.DAYS, Kind.WEEKS, Kind.MONTHS);
    private static final List<Emit> ALL_EMITS = List.of(Emit.values());
    private static final List<Emit> FINAL_EMITS = List.of(Emit.ON_WINDOW_CLOSE, Emit.SUPPRESSED);
    private static final List<Join> TABLE_JOINS = List.of(Join.INNER, Join.LEFT);

    private final Dice dice;
    private final RandomRows rows;
    private final Input orders;

    RandomScenarios(long seed) {
        dice = new Dice(seed);
        rows = new RandomRows(dice, dice.pick(ORDERS));
        orders = Input.inAnyOrder("orders", rows.orders(), dice);
    }

    /** Returns up to four steps and any output. */
    Scenario anyPipeline() {
        List<Supplier<Step>> choices = new ArrayList<>(List.of(
                Step::filter,
                Step::changeKey,
                () -> Step.deduplicate(distances(1, 10)),
                () -> Step.finalSums(windows(ALL_KINDS, FINAL_EMITS, false)),
                () -> Step.joinPlainTable(Input.inAnyOrder("shops", rows.shops(), dice), dice.pick(TABLE_JOINS)),
                () -> Step.joinVersionedTable(
                        Input.inAnyOrder("fees", rows.fees(), dice), dice.pick(TABLE_JOINS), distances(1, 20)),
                () -> Step.joinStream(
                        Input.inAnyOrder("payments", rows.payments(), dice),
                        dice.pick(List.of(Join.values())),
                        distances(0, 1),
                        distances(1, 2),
                        grace())));
        dice.shuffle(choices);
        List<Step> steps =
                choices.stream().limit(dice.below(5)).map(Supplier::get).toList();
        return new Scenario(orders, steps, anyOutput(), split(steps));
    }

    /** Returns a join with an unversioned table that has event times. Each order gives at most one result. */
    Scenario unversionedJoin() {
        List<Step> steps = new ArrayList<>();
        if (dice.isOneIn(2)) {
            steps.add(Step.changeKey());
        }
        steps.add(Step.joinUnversionedTable(Input.sortedForEachShop("fees", rows.fees(), dice), Join.LEFT));
        return new Scenario(orders, steps, Output.events(), split(steps));
    }

    /** Returns windows that do not overlap, so that each order is counted once. */
    Windowing disjointWindows() {
        return windows(List.of(Kind.TUMBLING, Kind.DAYS, Kind.WEEKS, Kind.SESSIONS), ALL_EMITS, dice.isOneIn(2));
    }

    /** Returns a pipeline that counts the orders in these windows. */
    Scenario counting(Windowing windows) {
        List<Step> steps =
                dice.isOneIn(2) ? List.of(Step.changeKey(), Step.oneCentEach()) : List.of(Step.oneCentEach());
        return new Scenario(orders, steps, Output.sums(windows), split(steps));
    }

    private Output anyOutput() {
        return switch (dice.below(8)) {
            case 0 -> Output.events();
            case 1 -> Output.topOfTotals();
            case 2, 3 -> Output.topOfEachWindow(windows(RANKED_KINDS, ALL_EMITS, false));
            default -> Output.sums(windows(ALL_KINDS, ALL_EMITS, false));
        };
    }

    private Windowing windows(List<Kind> kinds, List<Emit> emits, boolean savesLateRecords) {
        Kind kind = dice.pick(kinds);
        Duration size = kind == Kind.SESSIONS ? distances(1, 2) : distances(1, 10);
        return new Windowing(kind, size, grace(), dice.pick(emits), savesLateRecords);
    }

    private Split split(List<Step> steps) {
        Timing timing = dice.isOneIn(2) ? Timing.ONE_APPLICATION : dice.pick(List.of(Timing.values()));
        // The steps need event times, so an application without them only forwards the orders.
        int index = timing == Timing.IN_SECOND ? 0 : dice.below(steps.size() + 1);
        return new Split(timing, index, dice.pick(List.of(1, 4)));
    }

    private Duration grace() {
        return dice.isOneIn(2) ? Duration.ZERO : distances(1, 3);
    }

    private Duration distances(int least, int most) {
        return rows.distances(least + dice.below(most - least + 1));
    }
}
