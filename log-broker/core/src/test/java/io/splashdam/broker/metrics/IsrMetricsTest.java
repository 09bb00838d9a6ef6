package io.splashdam.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.observe.Metrics;
import java.util.List;
import org.junit.jupiter.api.Test;

class IsrMetricsTest {
    @Test
    void onlyTheLeaderCountsAChange() {
        List<PartitionImage> states = List.of(
                state(1, false, 1, 2, 3),
                state(1, false, 1, 2),
                state(1, false, 2, 1),
                state(1, false, 1, 2, 3),
                state(2, false, 2),
                state(PartitionImage.NO_LEADER, false),
                state(1, true, 1),
                state(1, true, 1),
                state(1, false, 1));
        var changes = new IsrMetrics();
        var metrics = new Metrics(0);
        metrics.add(changes);

        for (int i = 1; i < states.size(); i++) {
            changes.onChanged(1, states.get(i - 1), states.get(i));
        }

        assertThat(metrics.page())
                .contains("isrshrinks_total 1\n", "isrexpands_total 2\n", "uncleanleaderelections_total 1\n");
    }

    private static PartitionImage state(int leader, boolean isRecovering, Integer... isr) {
        return new PartitionImage(
                List.of(1, 2, 3), List.of(isr), leader, 0, 0, List.of(), List.of(), List.of(), List.of(), isRecovering);
    }
}
