package io.splashdam.streams.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;

class LoadHeaderTest {
    private static final Load LOAD = new Load(new Load.Origin("revenue", "orders"), 7, false);

    @Test
    void rowHasALoadAndATimeThatTopologiesDoNotSee() {
        Header own = new RecordHeader("file.name", new byte[] {'a'});
        List<Header> headers = List.of(LoadHeader.naming(LOAD), own, LoadHeader.of(42, false));

        assertThat(LoadHeader.load(headers)).isEqualTo(LOAD);
        assertThat(LoadHeader.timeMs(headers, false)).isEqualTo(42);
        assertThat(PositionHeader.remove(headers)).containsExactly(own);
    }

    @Test
    void nameOfALoadIsNeitherATimeNorAWriter() {
        List<Header> headers = List.of(LoadHeader.naming(LOAD));

        assertThat(LoadHeader.timeMs(headers, true)).isEqualTo(LoadHeader.NONE);
        assertThat(PositionHeader.read(headers, 0, new TimedPosition(new Position())))
                .isEqualTo(PositionHeader.NO_WRITER);
        assertThat(LoadHeader.load(List.of(LoadHeader.of(42, false)))).isNull();
    }
}
