package io.splashdam.streams.engine.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.source.Snapshot;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;

class SnapshotHeaderTest {
    private static final Snapshot SNAPSHOT = new Snapshot(new Snapshot.Origin("revenue", "orders"), 7, false);

    @Test
    void rowHasASnapshotAndATimeThatTopologiesDoNotSee() {
        Header own = new RecordHeader("file.name", new byte[] {'a'});
        List<Header> headers = List.of(SnapshotHeader.naming(SNAPSHOT), own, SnapshotHeader.of(42, false));

        assertThat(SnapshotHeader.snapshot(headers)).isEqualTo(SNAPSHOT);
        assertThat(SnapshotHeader.timeMs(headers, false)).isEqualTo(42);
        assertThat(PositionHeader.remove(headers)).containsExactly(own);
    }

    @Test
    void nameOfASnapshotIsNeitherATimeNorAWriter() {
        List<Header> headers = List.of(SnapshotHeader.naming(SNAPSHOT));

        assertThat(SnapshotHeader.timeMs(headers, true)).isEqualTo(SnapshotHeader.NONE);
        assertThat(PositionHeader.read(headers, 0, new TimedPosition(new Position())))
                .isEqualTo(PositionHeader.NO_WRITER);
        assertThat(SnapshotHeader.snapshot(List.of(SnapshotHeader.of(42, false))))
                .isNull();
    }
}
