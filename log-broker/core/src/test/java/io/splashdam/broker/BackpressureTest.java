package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.partition.Backpressure.Reservation;
import io.splashdam.broker.partition.Backpressure.Sender;
import io.splashdam.broker.partition.Leadership;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final int WINDOW_BYTES = 1 << 20;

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

    private boolean admit(Sender sender, String name, Reservation part) {
        return sender.admit(List.of(part), 30_000, isAdmitted -> outcomes.add(name + " " + isAdmitted));
    }
}
