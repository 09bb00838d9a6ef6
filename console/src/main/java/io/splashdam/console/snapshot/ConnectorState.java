package io.splashdam.console.snapshot;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;

/** Describes a connector by the report of the process that runs it. {@code growth} is the change of its lag per second. */
public record ConnectorState(ConnectorReport report, double rate, double growth) {
    /** With a hyphen, the connector b-c of the pipeline a would replace the connector c of a-b. */
    static String idOf(ConnectorReport report) {
        return report.pipeline() + ":" + report.name();
    }

    static long lagOf(ConnectorReport report) {
        return report.inputs().stream().mapToLong(InstanceReport.Input::lag).sum();
    }

    /** Returns the id of the pipeline together with the name. */
    public String id() {
        return idOf(report);
    }

    public long lag() {
        return lagOf(report);
    }

    public long lagMs() {
        return report.inputs().stream()
                .mapToLong(InstanceReport.Input::lagMs)
                .max()
                .orElse(0);
    }
}
