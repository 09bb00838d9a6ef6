package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import java.util.stream.Stream;

/** Writes the metrics of a connector. */
public record ConnectorMetrics(ConnectorReport report) implements MetricSource {
    private static final double MS_PER_SECOND = 1e3;

    @Override
    public void writeTo(MetricPage page) {
        page.gauge("splashdam_connector_state", "Always 1. The label has the state that /health shows.")
                .add(1, labels("type", report.isSource() ? "source" : "sink", "state", report.state()));
        page.counter("splashdam_connector_records_total", "Records that have been copied and committed.")
                .add(report.records(), labels());
        page.counter(
                        "splashdam_connector_rejected_records_total",
                        "Bad records that were skipped or became dead letters.")
                .add(report.rejected(), labels());
        page.counter("splashdam_connector_retries_total", "Attempts after temporary failures.")
                .add(report.retries(), labels());
        page.counter(
                        "splashdam_connector_missed_records_total",
                        "Offsets of the input that were deleted before they were read.")
                .add(report.missed(), labels());
        report.inputs().forEach(input -> {
            String[] labels = labels("topic", input.topic(), "partition", String.valueOf(input.partition()));
            page.gauge(
                            "splashdam_connector_lag_records",
                            "Offsets between the next record that a sink writes and the high watermark.")
                    .addDetail(input.lag(), labels);
            page.gauge(
                            "splashdam_connector_lag_seconds",
                            "For how long that record has been waiting, or 0 if there is none.")
                    .addDetail(input.lagMs() / MS_PER_SECOND, labels);
        });
    }

    private String[] labels(String... others) {
        return Stream.concat(Stream.of("pipeline", report.pipeline(), "connector", report.name()), Stream.of(others))
                .toArray(String[]::new);
    }
}
