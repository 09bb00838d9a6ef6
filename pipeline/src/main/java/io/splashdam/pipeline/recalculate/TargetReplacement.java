package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.provenance.ProvenanceLog;
import io.splashdam.pipeline.task.PendingReplacement;
import java.util.Map;

/** Implements {@link PendingReplacement} with the entry that a recalculation has left for a sink. Thread-safe. */
final class TargetReplacement implements PendingReplacement {
    private final ProvenanceLog provenanceLog;
    private final String key;
    private final Replacement.Request request;
    private volatile boolean isReleased;
    private volatile boolean isDone;

    TargetReplacement(ProvenanceLog provenanceLog, String key, Replacement.Request request) {
        this.provenanceLog = provenanceLog;
        this.key = key;
        this.request = request;
    }

    void release() {
        isReleased = true;
    }

    @Override
    public Replacement.Request request() {
        return request;
    }

    @Override
    public boolean isReleased() {
        return isReleased;
    }

    @Override
    public boolean isDone() {
        if (!isDone && !provenanceLog.read().replacing().containsKey(key)) {
            isDone = true;
        }
        return isDone;
    }

    @Override
    public void finish() {
        provenanceLog.write(new ProvenanceLog.Entries(Map.of(), Map.of(key, "")));
        isDone = true;
    }
}
