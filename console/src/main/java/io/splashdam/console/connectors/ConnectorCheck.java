package io.splashdam.console.connectors;

import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.console.snapshot.ConnectorState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Lagging;
import io.splashdam.console.watch.Subject;
import java.util.ArrayList;
import java.util.List;

/** Finds connectors that have failed, keep retrying, or fall behind. Pure. */
public final class ConnectorCheck implements Check {
    private static final long PATIENCE_MS = 3_000;

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        List<Finding> found = new ArrayList<>();
        for (ConnectorState connector : snapshot.connectors().values()) {
            ConnectorReport report = connector.report();
            Subject subject = Subject.ofConnector(connector);
            if (report.missed() > 0) {
                found.add(
                        Finding.bad(subject, "records.deleted", ConnectorReport.describeMissed(report.missed()) + "."));
            }
            if (!report.rowConflict().isEmpty()) {
                found.add(Finding.bad(subject, "rows.stale", report.rowConflict() + "."));
            }
            if (report.state().equals("FAILED")) {
                found.add(Finding.bad(subject, "connector.failed", "The connector has failed: " + report.error()));
            } else if (report.state().equals("PAUSED") && !report.error().isEmpty()) {
                found.add(Finding.bad(
                        subject,
                        "connector.paused",
                        "The connector on " + report.host() + " is paused: " + report.error()));
            } else if (!report.error().isEmpty()) {
                found.add(Finding.slow(subject, "connector.retrying", "The connector is retrying: " + report.error())
                        .withPatience(PATIENCE_MS));
            } else {
                Lagging.check(subject, connector.lag(), connector.lagMs(), connector.growth())
                        .ifPresent(found::add);
            }
        }
        return found;
    }
}
