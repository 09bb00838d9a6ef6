package io.splashdam.broker.console;

import java.util.Base64;
import java.util.List;

/**
 * Holds the reports that one client pushes to a broker. They travel as a tag of a metric of KIP-714, whose values can only be
 * numbers (docs/internals/design/monitoring.md).
 */
public record PushedReports(List<InstanceReport> instances, List<ConnectorReport> connectors) {
    /** The group of the metrics. */
    public static final String METRIC_GROUP = "splashdam";

    /** The tag with the result of {@link #encode}. Its number changes with the fields of the reports. */
    public static final String TAG = "reports13";

    /** The upper half of a client instance id, if the broker that has assigned it reads reports. It is "Splashda" in ASCII. */
    public static final long INSTANCE_ID_PREFIX = 0x53706c6173686461L;

    /** The maximum size of a push, which is the default of {@code telemetry.max.bytes} in Kafka. */
    public static final int MAX_PUSH_BYTES = 1 << 20;

    /** Returns the reports in Base64. Long texts are truncated. */
    public String encode() {
        return Base64.getEncoder().encodeToString(ReportFormat.write(this));
    }

    /**
     * Parses the result of {@link #encode}.
     *
     * @throws IllegalArgumentException if the text has another format
     */
    public static PushedReports decode(String text) {
        return ReportFormat.read(Base64.getDecoder().decode(text), PushedReports.class);
    }
}
