package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.Recalculation;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RunProgressTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final RunProgress progress = new RunProgress(0);

    private static List<ConnectorStatus> done(long read, long bad, long written) {
        return List.of(
                new ConnectorStatus("orders", true, ConnectorState.RUNNING, read, bad, 0, 0, null, null),
                new ConnectorStatus("table", false, ConnectorState.RUNNING, written, 0, 0, 0, null, null));
    }

    private static Supplier<PipelineSummary> totals(long read, long bad, long written) {
        return () -> new PipelineSummary(
                List.of(),
                done(read, bad, written),
                List.of(),
                List.of(),
                Recalculation.NONE,
                List.of(),
                List.of(),
                List.of());
    }

    @Test
    void applicationsAndSourcesOfOtherProcessesAreShown() {
        var standby = new ConnectorStatus("orders", true, ConnectorState.STANDBY, 0, 0, 0, 0, null, null);
        var daily = new PipelineSummary.Counts("daily", "revenue-daily", 1200, 0, 0, 0);

        assertThat(progress.line(
                        () -> new PipelineSummary(
                                List.of(daily),
                                List.of(standby),
                                List.of(),
                                List.of(),
                                Recalculation.NONE,
                                List.of(),
                                List.of(),
                                List.of()),
                        10 * SECOND_NS))
                .isEqualTo("10 s: orders runs in another process; app.daily 1,200 read");
    }

    @Test
    void aLineComesAfterTenSecondsWhenThereIsNews() {
        assertThat(progress.line(totals(5, 0, 0), 9 * SECOND_NS)).isNull();
        assertThat(progress.line(totals(20_000, 0, 10_000), 10 * SECOND_NS))
                .isEqualTo("10 s: orders 20,000 read (2,000/s); table 10,000 written (1,000/s)");
        assertThat(progress.line(totals(29_990, 10, 20_000), 19 * SECOND_NS)).isNull();
        assertThat(progress.line(totals(29_990, 10, 20_000), 20 * SECOND_NS))
                .isEqualTo("20 s: orders 30,000 read (1,000/s), 10 of them rejected; table 20,000 written (1,000/s)");
        assertThat(progress.line(totals(29_990, 10, 20_000), 90 * SECOND_NS)).isNull();
    }

    @Test
    void linesOfALongRunAreRare() {
        assertThat(progress.line(totals(1, 0, 0), 1000 * SECOND_NS)).isNotNull();
        assertThat(progress.line(totals(2, 0, 0), 1050 * SECOND_NS)).isNull();
        assertThat(progress.line(totals(2, 0, 0), 1060 * SECOND_NS)).isNotNull();
    }
}
