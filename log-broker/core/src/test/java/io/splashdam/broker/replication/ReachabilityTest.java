package io.splashdam.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReachabilityTest {
    private static final long MAX_LAG_MS = 30_000;

    private final Reachability reachability = new Reachability(20_000, 4_000);

    private void pass(int seconds, boolean expectsFetches) {
        for (int i = 0; i < 2 * seconds; i++) {
            reachability.onInterval(500, () -> expectsFetches);
        }
    }

    @Test
    void aLeaderThatHearsNobodyKeepsItsFollowersAndHandsOverUntilItIsReached() {
        pass(19, true);
        assertThat(reachability.isUnreachable()).isFalse();
        assertThat(reachability.mayRemoveFollowers(MAX_LAG_MS)).isFalse();
        pass(1, true);
        pass(500, false);
        assertThat(reachability.isUnreachable()).isTrue();

        reachability.onFetch();
        pass(1, false);
        assertThat(reachability.isUnreachable()).isFalse();
    }

    @Test
    void followersAreRemovedIfNoneHasTakenOver() {
        pass(41, true);
        assertThat(reachability.mayRemoveFollowers(MAX_LAG_MS)).isTrue();
    }

    @Test
    void oneBrokerThatIsHeardPutsTheBlameOnTheOthers() {
        for (int i = 0; i < 100; i++) {
            reachability.onFetch();
            pass(2, true);
            assertThat(reachability.isUnreachable()).isFalse();
            assertThat(reachability.mayRemoveFollowers(MAX_LAG_MS)).isTrue();
        }
    }

    @Test
    void aFollowerThatHasDiedIsFencedFirst() {
        var patient = new Reachability(20_000, 45_000);
        patient.onInterval(60_000, () -> true);
        assertThat(patient.isUnreachable()).isFalse();
    }

    @Test
    void silenceIsNormalWithoutFollowers() {
        pass(100, false);
        pass(10, true);
        assertThat(reachability.isUnreachable()).isFalse();
    }

    @Test
    void attemptsToLeadAgainBecomeRarer() {
        for (int minutes = 10; minutes <= 40; minutes *= 2) {
            pass(60 * minutes - 1, true);
            assertThat(reachability.isUnreachable()).isTrue();
            pass(1, true);
            assertThat(reachability.isUnreachable()).isFalse();
        }
    }
}
