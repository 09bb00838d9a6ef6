package io.splashdam.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.console.PushedReports;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteReportsTest {
    @Test
    void onlyReportsOfAnotherVersionCauseAWarning() {
        assertThat(RemoteReports.otherVersion(withTag("reports999"))).contains("reports999");
        assertThat(RemoteReports.otherVersion(withTag(PushedReports.TAG))).isEmpty();
        assertThat(RemoteReports.otherVersion(withTag("client-id"))).isEmpty();
    }

    private static List<MetricPoint> withTag(String tag) {
        return List.of(new MetricPoint("name", "", Map.of(tag, "value"), 0, 0));
    }
}
