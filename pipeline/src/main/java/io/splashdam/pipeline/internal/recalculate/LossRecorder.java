package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.engine.pipeline.ApplicationTotals;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** Records that a run has dropped or missed records, so that later runs report it too. Thread-safe. */
final class LossRecorder {
    private static final Logger log = EscapingLogger.of(LossRecorder.class);
    private static final String LATE = "records were late";
    private static final String DELETED = "records were deleted before they were read";

    private final PipelineRecords records;
    private final PipelineInstance instance;
    private final Map<Part, ManagedApplication> applications = new LinkedHashMap<>();
    private final List<ConnectorDefinition> connectors;

    /** The applications whose run is a fresh run. */
    private final Set<Part> fresh;

    private final Set<List<Object>> recorded = new HashSet<>();

    /**
     * Must be created before any record flows.
     *
     * @param hasAllInput true for a bounded run whose sources begin at their beginning, or have read everything
     */
    LossRecorder(Review review, PipelineInstance instance, boolean hasAllInput) {
        this.records = instance.records();
        this.instance = instance;
        this.connectors = review.graph().connectors();
        this.fresh = review.graph().parts().stream()
                .filter(part -> hasAllInput && part.isApplication() && !review.hasProgress(part))
                .collect(Collectors.toSet());
        for (Part part : review.graph().parts()) {
            if (part.isApplication()) {
                ManagedApplication app = instance.app(part.id());
                applications.put(part, app);
                app.onFirstDrop(first -> onFirstDrop(part, first));
            }
        }
        instance.connectors().failures().setMissedListener(this::onMissed);
    }

    Map<Part, ManagedApplication> applications() {
        return applications;
    }

    /** The entry precedes the commit of the record, so that no kill can hide the loss. */
    private void onFirstDrop(Part part, DroppedRecords first) {
        switch (first.cause()) {
            case LATE, LATE_PARTITION_BEHIND, LATE_FOR_SOME_WINDOWS, LATE_FOR_RESULT, LATE_FOR_TABLE, SAVED_LATE ->
                record(part, new Reason(causeOfLate(part), LATE));
            case DELETED -> recordDeleted(part);
            default -> {
                // A fresh run drops the same records.
            }
        }
    }

    /** The same holds for the commit of a connector. */
    private void onMissed(String name) {
        connectors.stream().filter(part -> part.id().equals(name)).forEach(this::recordDeleted);
    }

    void recordDeleted(Part part) {
        record(part, Cause.DROPPED, DELETED, DELETED);
    }

    /** Records a loss that fails each bounded run. A later loss with the same text replaces it. */
    void record(Part part, Cause cause, String text, String loss) {
        record(part, new Reason(cause, text, part + ": " + loss));
    }

    private Cause causeOfLate(Part part) {
        return fresh.contains(part) ? Cause.DROPPED_BY_FRESH_RUN : Cause.DROPPED;
    }

    /** Records the losses that fail a bounded run. The share of late records is known only now. */
    void recordLosses() {
        applications.forEach((part, app) -> {
            List<String> losses = ApplicationTotals.lateLosses(List.of(app));
            if (!losses.isEmpty()) {
                record(part, new Reason(causeOfLate(part), LATE, String.join(".\n", losses)));
            }
        });
        for (ConnectorStatus status : instance.connectors().status()) {
            connectors.stream()
                    .filter(part -> part.id().equals(status.name()))
                    .forEach(part -> recordLosses(part, status));
        }
    }

    private void recordLosses(Part connector, ConnectorStatus status) {
        if (status.missed() > 0) {
            recordDeleted(connector);
        }
        String conflict = status.rowConflict();
        if (conflict != null) {
            record(connector, Cause.DROPPED_BY_FRESH_RUN, "rows can be stale", conflict);
        }
    }

    // The threads of several tasks change the same entry.
    private synchronized void record(Part part, Reason reason) {
        List<Object> entry = List.of(part, reason);
        if (recorded.contains(entry)) {
            return;
        }
        try {
            records.read()
                    .update(Provenance.TYPE, List.of(part.key()), (key, before) -> before.with(reason))
                    .write();
            recorded.add(entry);
        } catch (RuntimeException e) {
            log.warn("Later runs will not know about {} that {}: {}", part, reason.text(), e.getMessage());
        }
    }
}
