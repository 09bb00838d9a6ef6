package io.splashdam.console.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import org.junit.jupiter.api.Test;

class RoomTest {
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
