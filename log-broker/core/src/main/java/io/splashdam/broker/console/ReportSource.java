package io.splashdam.broker.console;

import java.util.List;

/** Provides the reports that other processes have sent to a broker. Thread-safe. */
public interface ReportSource {
    /** Returns the latest report of each instance. May block briefly. */
    List<InstanceReport> instanceReports();

    /** Returns the latest report of each connector. */
    List<ConnectorReport> connectorReports();
}
