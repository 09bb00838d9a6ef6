package io.splashdam.console.streams;

import io.splashdam.broker.console.StepReport;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Subject;
import java.util.List;

/** Finds joins that have matched nothing. A finding has no keys, because its readers need not be readers of the topics. Pure. */
public record JoinCheck() implements Check {
    /** One side of a join usually begins before the other. */
    private static final long PATIENCE_MS = 3_000;

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        return snapshot.applications().values().stream()
                .flatMap(application -> application.totals().stream()
                        .filter(step -> !step.warningWhileRunning(false).isEmpty())
                        .limit(1)
                        .map(step -> finding(application.id(), step)))
                .toList();
    }

    private static Finding finding(String application, StepReport step) {
        Subject whole = Subject.ofApplication(application);
        return Finding.slow(
                        new Subject(whole.name(), whole.link() + "/totals", whole.permission()),
                        "join.unmatched",
                        "The step " + step.label() + " " + step.warningWhileRunning(false)
                                + " Compare the keys in the totals.")
                .withPatience(PATIENCE_MS);
    }
}
