package io.splashdam.broker.coordinator.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.directory.Batches;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Backpressure.Reservation;
import io.splashdam.broker.partition.Backpressure.Sender;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.replication.FollowerFetch;
import io.splashdam.broker.ring.AppendCallback;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int UNLIMITED = 100;

    private final CoordinatorNode node = new CoordinatorNode();
    private final List<String> outcomes = new ArrayList<>();

    @Test
    void requestOfAClosedConnectionIsRefusedOnceAndLeavesItsPlaceToTheNext() {
        node.elect(CoordinatorNode.OFFSETS, 1);
        Leadership leader = node.partition(CoordinatorNode.OFFSETS).leadership();
        var first = new Reservation(leader, WINDOW_BYTES, true);
        Sender closed = new Sender();
        Sender open = new Sender();
        assertThat(admit(new Sender(), "first", first)).isTrue();
        assertThat(admit(closed, "closed", new Reservation(leader, WINDOW_BYTES, true)))
                .isFalse();
        assertThat(admit(open, "open", new Reservation(leader, WINDOW_BYTES, true)))
                .isFalse();

        closed.cancel();
        closed.cancel();
        first.onRejected();
        open.cancel();

        assertThat(outcomes).containsExactly("closed false", "open true");
    }

    @Test
    void acksOneIsAheadOfTheNeededFollowerByFiveWindowsAndDoesNotWaitForAnother() {
        Leadership leader = leadWithStoppedFollowers();
        node.setIsr(CoordinatorNode.A, 1, 2, 3);

        assertThat(acknowledgedWindows(leader)).isEqualTo(5);
        assertThat(outcomes).isEmpty();

        leader.onFetch(new FollowerFetch(2, 1, 1, 0));
        assertThat(outcomes).containsExactly("acks=1 true");
    }

    @Test
    void acksOneIsSlowedByTheBacklogOfAnOutageButDoesNotWaitForItsEnd() {
        Leadership leader = leadWithStoppedFollowers();
        node.setIsr(CoordinatorNode.A, 1);
        assertThat(acknowledgedWindows(leader)).isEqualTo(UNLIMITED);

        node.setIsr(CoordinatorNode.A, 1, 2);
        assertThat(acknowledgedWindows(leader)).isEqualTo(5);
        assertThat(outcomes).isEmpty();

        leader.onFetch(new FollowerFetch(2, 1, 1, 0));
        assertThat(outcomes).containsExactly("acks=1 true");
    }

    private Leadership leadWithStoppedFollowers() {
        node.elect(CoordinatorNode.A, 1);
        node.isFollowerFetching = false;
        return node.partition(CoordinatorNode.A).leadership();
    }

    private void appendToTheLog() {
        ByteBuffer batch = Batches.of(1, 10, 0);
        Partition partition = node.partition(CoordinatorNode.A);
        node.ring.tryAppend(partition, batch, AppendRule.ACKS_LEADER, new AppendCallback() {
            @Override
            public void onAppended(long baseOffset, long logAppendTimeMs) {}

            @Override
            public void onRejected(ErrorCode error, String message) {
                outcomes.add(message);
            }
        });
    }

    /** Writes with acks=1 until a request has to wait. */
    private int acknowledgedWindows(Leadership leader) {
        for (int count = 0; count < UNLIMITED; count++) {
            var part = new Reservation(leader, WINDOW_BYTES, false);
            if (!admit(new Sender(), "acks=1", part)) {
                return count;
            }
            appendToTheLog();
            part.onAcknowledged();
        }
        return UNLIMITED;
    }

    private boolean admit(Sender sender, String name, Reservation part) {
        return sender.admit(List.of(part), 30_000, isAdmitted -> outcomes.add(name + " " + isAdmitted));
    }
}
