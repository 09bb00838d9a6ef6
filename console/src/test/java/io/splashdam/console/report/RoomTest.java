package io.splashdam.console.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.limit.Owner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoomTest {
    @Test
    void aUserWithManyGroupsLeavesRoomForTheOthers() {
        var room = new Room(ClusterImage.empty("", 1));
        List<String> groups =
                new ArrayList<>(Collections.nCopies((int) (Runtime.getRuntime().maxMemory() / 100_000), "eve"));
        groups.add("alice");
        List<String> shown = new ArrayList<>();

        room.divide(
                groups,
                Owner::named,
                true,
                own -> own.stream().filter(id -> room.take(id, 10)).forEach(shown::add));

        assertThat(shown).contains("alice", "eve");
        assertThat(room.omitted()).isPositive();
    }

    @Test
    void whatDoesNotFitIsCountedAndLeavesRoomForSmallerGroups() {
        var room = new Room(ClusterImage.empty("", 1));
        int overHalf = (int) (Runtime.getRuntime().maxMemory() / 30_000);
        assertThat(room.take("first", overHalf)).isTrue();
        assertThat(room.take("second", overHalf)).isFalse();
        assertThat(room.take("small", 1)).isTrue();
        assertThat(room.omitted()).isOne();
    }
}
