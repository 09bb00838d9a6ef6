package io.splashdam.console.streams;

import io.splashdam.broker.console.JoinReport;
import io.splashdam.broker.console.StepReport;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the totals of one step for one user.
 *
 * @param step the id of the step in the drawing of the topology
 * @param why the reasons, the added records and the notes as text
 * @param warning says that a join has matched nothing, or is empty
 * @param elsewhere says where the tasks run that the totals do not include, or is empty
 */
record TotalsRow(
        String step,
        String name,
        String line,
        long in,
        long out,
        long added,
        Map<String, Long> reasons,
        Map<String, Long> notes,
        String why,
        List<String> unmatchedLeftKeys,
        List<String> unmatchedRightKeys,
        String warning,
        String elsewhere) {
    static List<TotalsRow> of(ApplicationState application, boolean showsKeys) {
        Map<String, String> stepOfNode = new HashMap<>();
        for (Step step : application.steps().all()) {
            step.nodes().forEach(node -> stepOfNode.putIfAbsent(node.name(), step.id()));
        }
        return application.totals().stream()
                .map(totals -> of(
                        stepOfNode.getOrDefault(totals.node(), ""),
                        totals,
                        showsKeys,
                        UnseenTasks.describe(
                                totals.node(),
                                application,
                                application.reports().toList())))
                .toList();
    }

    private static TotalsRow of(String step, StepReport totals, boolean showsKeys, String elsewhere) {
        JoinReport join = showsKeys ? totals.join() : totals.join().withoutKeys();
        return new TotalsRow(
                step,
                totals.name(),
                totals.line(),
                totals.in(),
                totals.out(),
                totals.added(),
                totals.reasons(),
                totals.notes(),
                StepReport.explain(totals.added(), totals.reasons(), totals.notes()),
                join.leftKeys(),
                join.rightKeys(),
                totals.warningWhileRunning(showsKeys),
                elsewhere);
    }
}
