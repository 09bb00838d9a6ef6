package io.splashdam.console.streams;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.snapshot.ApplicationState;
import java.util.List;
import java.util.stream.Collectors;

/** Says where the tasks of a step run if a screen does not include them. Pure. */
final class UnseenTasks {
    private static final int MAX_SERVERS = 8;

    private UnseenTasks() {}

    /**
     * Returns a sentence, or an empty text if the reports have all tasks of the step.
     *
     * @param reports those of the instances whose records the screen shows
     */
    static String describe(String node, ApplicationState application, List<InstanceReport> reports) {
        int stage = application.steps().topology().stream()
                .filter(each -> each.name().equals(node))
                .mapToInt(InstanceReport.Node::subTopology)
                .findAny()
                .orElse(-1);
        List<InstanceReport.SharedTasks> shared = reports.stream()
                .flatMap(report -> report.sharedTasks(stage).stream())
                .toList();
        int count = shared.stream()
                .mapToInt(InstanceReport.SharedTasks::count)
                .max()
                .orElse(0);
        long seen = reports.stream()
                .flatMap(report -> report.tasks().stream())
                .filter(task -> task.subTopology() == stage)
                .map(InstanceReport.Task::id)
                .distinct()
                .count();
        if (seen >= count) {
            return "";
        }
        String servers = shared.stream()
                .flatMap(each -> each.servers().stream())
                .distinct()
                .limit(MAX_SERVERS)
                .collect(Collectors.joining(", "));
        return (seen == 0 ? "This step runs" : "With " + (count - seen) + " of its " + count + " tasks, this step runs")
                + " in another process" + (servers.isEmpty() ? "." : " (HTTP at " + servers + ").");
    }
}
