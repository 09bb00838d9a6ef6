package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects a {@link ResetReport}. Used by one thread. */
public final class Report {
    private final List<ResetReport.Step> steps = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    public void step(String action, Object name, String detail) {
        steps.add(new ResetReport.Step(action, name.toString(), detail));
    }

    public void note(String text) {
        notes.add(text);
    }

    public void noteUnsavedStores(String id, Map<String, String> definitions, String command) {
        StoredApplication.storesWithoutChangelog(definitions)
                .forEach((store, isRestored) -> note("store " + store + " of " + id
                        + " has no changelog of its own, and is not saved; after " + command + ", it "
                        + (isRestored ? "has what compaction has left of its input" : "is empty")));
    }

    public ResetReport build(boolean hasChanges) {
        return new ResetReport(List.copyOf(steps), List.copyOf(notes), hasChanges);
    }
}
