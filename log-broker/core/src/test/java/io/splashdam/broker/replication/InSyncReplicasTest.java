package io.splashdam.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Broker 1 leads replicas 1, 2 and 3 from offset 100 on. Followers may lag for one second. */
class InSyncReplicasTest {
    private static final long EPOCH = 7;

    private final Map<Integer, BrokerImage> brokers = new HashMap<>();

    private InSyncReplicas leader(int minIsr, Integer... isr) {
        List.of(1, 2, 3).forEach(id -> register(id, EPOCH));
        var replicas = new InSyncReplicas(new UUID(1, 1), 0, state(0, isr), 100, 1_000, brokers::get);
        replicas.update(state(0, isr), minIsr, 0);
        return replicas;
    }

    private void register(int id, long epoch) {
        brokers.put(id, new BrokerImage(id, epoch, Map.of(), null, false, false));
    }

    private static PartitionImage state(int partitionEpoch, Integer... isr) {
        return new PartitionImage(List.of(1, 2, 3), List.of(isr), 1, 5, partitionEpoch);
    }

    private static FollowerFetch fetch(int id, long offset) {
        return new FollowerFetch(id, EPOCH, offset, 0);
    }

    @Test
    void aLaggingFollowerCountsUntilTheControllerHasRemovedIt() {
        var replicas = leader(1, 1, 2, 3);
        replicas.onFetch(fetch(3, 100), 100, 0);
        replicas.onFetch(fetch(2, 150), 150, 2_000);

        IsrChange shrink = replicas.tick(150, 2_000);
        assertThat(shrink.isr()).containsOnlyKeys(1, 2);
        assertThat(replicas.committableOffset(150, 2_000)).isEqualTo(100);

        replicas.onResult(shrink, new IsrChange.Result(ErrorCode.NONE, 5, 1, List.of(1, 2)));
        assertThat(replicas.committableOffset(150, 2_000)).isEqualTo(150);
    }

    @Test
    void aFollowerThatIsAlwaysOneFetchBehindStaysInSync() {
        var replicas = leader(1, 1, 2);
        for (int i = 1; i <= 50; i++) {
            replicas.onFetch(fetch(2, 99 + i), 100 + i, i * 100L);

            assertThat(replicas.tick(100 + i, i * 100L)).isNull();
        }
    }

    @Test
    void aFollowerThatIsAlwaysThreeFetchesBehindStaysInSync() {
        var replicas = leader(1, 1, 2);
        for (int i = 1; i <= 50; i++) {
            replicas.onFetch(fetch(2, 99 + i), 102 + i, i * 100L);

            assertThat(replicas.tick(102 + i, i * 100L)).isNull();
        }
    }

    @Test
    void slowFollowersStayIfTooFewWouldRemainButSilentOnesDoNot() {
        var replicas = leader(2, 1, 2, 3);
        replicas.onFetch(fetch(2, 100), 900, 0);
        replicas.onFetch(fetch(3, 100), 900, 0);
        replicas.onFetch(fetch(2, 101), 900, 2_000);
        replicas.onFetch(fetch(3, 101), 900, 2_000);
        assertThat(replicas.tick(900, 2_000)).isNull();

        replicas.onFetch(fetch(2, 102), 900, 4_000);
        replicas.onFetch(fetch(3, 101), 900, 4_000);

        assertThat(replicas.tick(900, 4_000).isr()).containsOnlyKeys(1, 2);
    }

    @Test
    void aFollowerThatHasJoinedGetsTheFullLagTime() {
        var replicas = leader(1, 1);
        replicas.onFetch(fetch(2, 100), 900, 5_000);
        replicas.onResult(replicas.expand(2, 100), new IsrChange.Result(ErrorCode.NONE, 5, 1, List.of(1, 2)));

        assertThat(replicas.tick(900, 6_000)).isNull();
        assertThat(replicas.tick(900, 6_001).isr()).containsOnlyKeys(1);
    }

    @Test
    void aFollowerJoinsOnlyWithEverythingThatThePreviousLeaderMayHaveCommitted() {
        var replicas = leader(1, 1, 2);

        replicas.onFetch(fetch(3, 99), 100, 0);
        assertThat(replicas.expand(3, 50)).isNull();

        replicas.onFetch(fetch(3, 100), 100, 0);
        assertThat(replicas.expand(3, 50).isr()).containsEntry(3, EPOCH);
    }

    @Test
    void aProposalWithAnUnknownOutcomeCountsUntilNewerMetadataArrives() {
        var replicas = leader(1, 1);
        replicas.onFetch(fetch(2, 100), 100, 0);
        IsrChange expand = replicas.expand(2, 100);
        replicas.onResult(expand, IsrChange.Result.failed(ErrorCode.REQUEST_TIMED_OUT));
        replicas.onResult(replicas.tick(150, 5_000), IsrChange.Result.failed(ErrorCode.INVALID_UPDATE_VERSION));
        assertThat(replicas.committableOffset(150, 5_000)).isEqualTo(100);

        replicas.update(state(2, 1), 1, 5_000);

        assertThat(replicas.committableOffset(150, 5_000)).isEqualTo(150);
    }

    @Test
    void theProgressOfAnEarlierProcessDoesNotCount() {
        var replicas = leader(1, 1);
        replicas.onFetch(fetch(2, 100), 100, 0);

        register(2, EPOCH + 1);

        assertThat(replicas.expand(2, 100)).isNull();
        assertThat(replicas.onFetch(fetch(2, 100), 100, 0)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void nothingIsCommittedBelowTheMinimumWhichIsAtMostTheNumberOfReplicas() {
        assertThat(leader(2, 1).committableOffset(150, 0)).isNegative();
        assertThat(leader(5, 1, 2, 3).isUnderMinIsr()).isFalse();
    }

    @Test
    void tombstonesAreKeptForAFollowerUntilItHasBeenSilentForTenMinutes() {
        var replicas = leader(2, 1, 2);
        replicas.onFetch(fetch(3, 40), 100, 0);
        replicas.onFetch(fetch(2, 100), 100, 600_000);

        assertThat(replicas.lowestFetchOffset(600_000)).isEqualTo(40);
        assertThat(replicas.lowestFetchOffset(600_001)).isEqualTo(100);
    }

    @Test
    void oneFetchAfterAPauseDoesNotConfirmTheLeader() {
        var replicas = leader(1, 1, 2);
        replicas.onFetch(fetch(2, 100), 100, 0);
        replicas.onFetch(fetch(2, 100), 100, 9_000);
        assertThat(replicas.isFollowedSince(5_000)).isFalse();

        replicas.onFetch(fetch(2, 100), 100, 9_500);
        assertThat(replicas.isFollowedSince(5_000)).isTrue();
    }
}
