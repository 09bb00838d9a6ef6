package io.splashdam.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final int MIB = 1 << 20;
    private final MemoryBudget all = new MemoryBudget(8 * MIB);
    private final MemoryBudget.Account budget = all.newAccount();

    @Test
    void largeFramesLeaveAReserveForSmallOnes() {
        assertThat(budget.tryReserve(7 * MIB)).isTrue();
        assertThat(budget.tryReserve(MIB)).isFalse();
        assertThat(budget.tryReserve(MemoryBudget.SMALL_BYTES)).isTrue();
    }

    @Test
    void frameOfTheWholeLimitFitsIfNothingElseIsReserved() {
        assertThat(budget.tryReserve(8 * MIB)).isTrue();
        assertThat(budget.tryReserve(1)).isFalse();
    }

    @Test
    void clientLeavesAShareForOthers() {
        while (budget.tryReserve(1_000)) {
            assertThat(budget.hasRoom()).isTrue();
        }

        assertThat(all.newAccount().tryReserve(400_000)).isTrue();
    }

    @Test
    void everyClientGetsASmallReservation() {
        budget.add(9 * MIB);

        assertThat(budget.hasRoom()).isFalse();
        assertThat(all.newAccount().tryReserve(MemoryBudget.SMALL_BYTES)).isTrue();
    }

    @Test
    void onlyALargerClientIsBlamedForAWait() {
        MemoryBudget.Account other = all.newAccount();
        budget.tryReserve(7 * MIB);
        budget.await(MIB, () -> {});
        assertThat(budget.blocksSmallerClient()).isFalse();

        other.await(2 * MIB, () -> {});

        assertThat(budget.blocksSmallerClient()).isTrue();
        assertThat(other.blocksSmallerClient()).isFalse();
    }

    @Test
    void waitingAttemptIsRetriedAfterARelease() {
        AtomicInteger told = new AtomicInteger();
        budget.tryReserve(8 * MIB);

        budget.await(10, told::incrementAndGet);
        assertThat(told).hasValue(0);
        budget.release(8 * MIB);

        assertThat(told).hasValue(1);
    }

    @Test
    void attemptIsRetriedImmediatelyIfThereIsSpace() {
        AtomicInteger told = new AtomicInteger();

        budget.await(10, told::incrementAndGet);

        assertThat(told).hasValue(1);
    }
}
