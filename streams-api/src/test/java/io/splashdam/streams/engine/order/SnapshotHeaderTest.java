package io.splashdam.streams.engine.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.source.Snapshot;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;

class SnapshotHeaderTest {
    private static final Snapshot LOAD = new Snapshot(new Snapshot.Origin("revenue", "orders"), 7, false);

    @Test
    void rowHasALoadAndATimeThatTopologiesDoNotSee() {
        Header own = new RecordHeader("file.name", new byte[] {'a'});
        List<Header> headers = List.of(SnapshotHeader.naming(LOAD), own, SnapshotHeader.of(42, false));

        assertThat(SnapshotHeader.load(headers)).isEqualTo(LOAD);
        assertThat(SnapshotHeader.timeMs(headers, false)).isEqualTo(42);
        assertThat(PositionHeader.remove(headers)).containsExactly(own);
    }

    @Test
    void nameOfALoadIsNeitherATimeNorAWriter() {
        List<Header> headers = List.of(SnapshotHeader.naming(LOAD));

        assertThat(SnapshotHeader.timeMs(headers, true)).isEqualTo(SnapshotHeader.NONE);
        assertThat(PositionHeader.read(headers, 0, new TimedPosition(new Position())))
                .isEqualTo(PositionHeader.NO_WRITER);
        assertThat(SnapshotHeader.load(List.of(SnapshotHeader.of(42, false)))).isNull();
    }
}
