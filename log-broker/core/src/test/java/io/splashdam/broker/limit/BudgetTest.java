package io.splashdam.broker.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a limit is divided among users. */
class BudgetTest {
    private static final Owner EVE = Owner.named("User:eve");
    private static final Owner ALICE = Owner.named("User:alice");

    private final List<Budget.Shortage> shortages = new ArrayList<>();
    private final Budget budget = new Budget("limit", 3_200, shortages::add);
    private final Budget.Ledger ledger = budget.newLedger();

    @Test
    void eachUserGetsThreeQuartersOfWhatTheOthersHaveLeft() {
        assertThat(fill(EVE)).isEqualTo(2_400);
        assertThat(fill(ALICE)).isEqualTo(600);
        assertThat(budget.refusals()).isEqualTo(2);
    }

    @Test
    void existingStateCanGrowAfterNewStateIsRefused() {
        fill(EVE);

        assertThat(budget.admitGrowth(EVE, 400, "")).isTrue();
        assertThat(budget.admitGrowth(EVE, 401, "")).isFalse();
    }

    @Test
    void warningComesBeforeTheFirstRefusal() {
        fill(EVE);

        assertThat(shortages)
                .startsWith(new Budget.Shortage(budget, EVE, 2_000, null))
                .endsWith(new Budget.Shortage(budget, EVE, 2_400, ""));
    }

    @Test
    void partsTogetherStayWithinTheShareOfTheWhole() {
        Budget.Ledger producers = budget.newPart("producers", 200, 10).newLedger();
        Budget.Ledger offsets = budget.newPart("offsets", 2_000, 1).newLedger();

        assertThat(fill(producers, EVE)).isEqualTo(150);
        assertThat(fill(offsets, EVE)).isEqualTo(900);
        assertThat(fill(offsets, ALICE)).isEqualTo(600);
        producers.close();
        assertThat(budget.used()).isEqualTo(1_500);
    }

    @Test
    void manyUsersDoNotExceedTheLimit() {
        for (int user = 0; user < 100; user++) {
            fill(Owner.named("User:" + user));
        }

        assertThat(budget.used()).isEqualTo(3_200);
    }

    @Test
    void stateThatHasLostItsOwnerGivesNoNewShare() {
        ledger.add(Owner.NONE, 2_400);

        assertThat(fill(EVE)).isEqualTo(100);
        assertThat(fill(ALICE)).isEqualTo(100);
    }

    @Test
    void stateThatAFailoverAddsAboveTheLimitLeavesRoomForOthers() {
        ledger.add(EVE, 10_000);

        assertThat(fill(EVE)).isZero();
        assertThat(fill(ALICE)).isEqualTo(300);
    }

    @Test
    void closedLedgerReleasesItsStateAndIgnoresChanges() {
        fill(EVE);
        ledger.close();
        ledger.add(EVE, -1);

        assertThat(budget.used()).isZero();
    }

    @Test
    void keyKeepsItsFirstOwnerUntilItIsEmpty() {
        KeyedLedger groups = new KeyedLedger(budget, 100);
        groups.claim("g", ALICE);
        groups.add("g", 10);
        groups.claim("g", EVE);
        groups.add("g", -10);
        assertThat(groups.ownerOf("g")).as("within the same request").isEqualTo(ALICE);

        groups.claim("g", EVE);
        assertThat(groups.ownerOf("g")).isEqualTo(EVE);
        assertThat(budget.used()).isZero();
    }

    private int fill(Owner owner) {
        return fill(ledger, owner);
    }

    private static int fill(Budget.Ledger ledger, Owner owner) {
        int added = 0;
        for (; ledger.budget().admit(owner, 1, ""); added++) {
            ledger.add(owner, 1);
        }
        return added;
    }
}
