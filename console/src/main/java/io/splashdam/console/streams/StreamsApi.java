package io.splashdam.console.streams;

import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.diagram.Layouts;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Step;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Change;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Monitor;
import io.splashdam.console.watch.Series;
import io.splashdam.console.watch.Subject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the applications. Each requires READ on its group. Thread-safe. */
public final class StreamsApi {
    /** A larger topology begins with its sub-topologies collapsed. */
    private static final int MAX_OPEN_STEPS = 40;

    private static final int MAX_CHANGES = 5;

    private final Monitor monitor;
    private final Stores stores;
    private final StepRecords records;
    private final Layouts layouts = new Layouts(TopologyMap.CARD_WIDTH, TopologyMap.CARD_HEIGHT);

    record Row(
            String id,
            String state,
            String library,
            String guarantee,
            String deadLetterTopic,
            int instances,
            int tasks,
            double rate,
            long lag,
            long lagMs,
            double growth,
            @Nullable Finding finding) {}

    /** @param tasks the number of tasks of each sub-topology */
    record Live(
            Row application,
            TopologyMap.Picture topology,
            Map<Integer, Long> tasks,
            @Nullable StepDetails step,
            History.Points lagHistory,
            List<Change> changes) {}

    record InstanceRow(
            String id,
            String host,
            String state,
            String library,
            int threads,
            int tasks,
            String failure,
            Map<String, String> settings) {}

    /** @param waitingFor the inputs for which the task has waited for {@code waitingMs}, or empty */
    record TaskRow(
            String id,
            String host,
            long streamTimeMs,
            long lag,
            long lagMs,
            long stateBytes,
            long waitingMs,
            String waitingFor) {}

    record Tasks(Row application, List<InstanceRow> instances, Listing<TaskRow> tasks) {}

    /** @param changelog empty if the store has none */
    record StoreRow(String name, long entries, long bytes, String changelog) {}

    record StoreList(Row application, List<StoreRow> stores, List<Integer> nodes) {}

    /** @param showsKeys false if the user may not see examples of keys */
    record Totals(Row application, List<TotalsRow> steps, boolean showsKeys) {}

    public StreamsApi(Monitor monitor, Stores stores, StepRecords records) {
        this.records = records;
        this.monitor = monitor;
        this.stores = stores;
    }

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get("streams", this::list);
        routes.get("streams/{id}", this::live);
        routes.get("streams/{id}/totals", this::totals);
        routes.get("streams/{id}/records", this::records);
        routes.get("streams/{id}/tasks", this::tasks);
        routes.get("streams/{id}/stores", this::storeList);
        routes.get("streams/{id}/stores/{store}", call -> stores.read(call, application(call)));
    }

    private Listing<Row> list(Call call) {
        Stream<ApplicationState> visible = monitor.snapshot().applications().values().stream()
                .filter(each -> call.user().allows(Permission.ofApplication(each.id())));
        return Listing.of(call, visible, ApplicationState::id, Map.of("rate", ApplicationState::rate, "lagMs", each ->
                        (double) each.lagMs()))
                .map(this::row);
    }

    private Row row(ApplicationState application) {
        InstanceReport any = application.instances().get(0).report();
        String link = Subject.ofApplication(application.id()).link();
        return new Row(
                application.id(),
                application.state(),
                any.library(),
                any.settings().getOrDefault("processing.guarantee", ""),
                any.settings().getOrDefault(ApplicationState.DEAD_LETTER_TOPIC, ""),
                application.instances().size(),
                application.reports().mapToInt(report -> report.tasks().size()).sum(),
                application.rate(),
                application.lag(),
                application.lagMs(),
                application.growth(),
                monitor.findings().stream()
                        .filter(finding -> (finding.subject().link() + "?").startsWith(link + "?")
                                || finding.subject().link().startsWith(link + "/"))
                        .findFirst()
                        .orElse(null));
    }

    private Live live(Call call) {
        ApplicationState application = application(call);
        History history = monitor.history();
        List<Step> steps = application.steps().all();
        Optional<Step> chosen = steps.stream()
                .filter(step -> step.id().equals(call.text("step")))
                .findFirst()
                .or(application::bottleneck);
        List<String> toggled = List.of(call.text("toggled").split(",", -1));
        IntPredicate isCollapsed = part -> (steps.size() > MAX_OPEN_STEPS) != toggled.contains(String.valueOf(part));
        Subject subject = Subject.ofApplication(application.id());
        return new Live(
                row(application),
                new TopologyMap(application, history, call.number("at", 0, Long.MAX_VALUE)).draw(layouts, isCollapsed),
                application
                        .reports()
                        .flatMap(report -> report.tasks().stream())
                        .collect(Collectors.groupingBy(InstanceReport.Task::subTopology, Collectors.counting())),
                chosen.map(step -> StepDetails.of(history, monitor.snapshot().timeMs(), application, step))
                        .orElse(null),
                history.of(Series.Metric.APPLICATION_LAG.of(application.id())),
                monitor.changes()
                        .filter(change -> change.subject().equals(subject))
                        .limit(MAX_CHANGES)
                        .toList());
    }

    private Totals totals(Call call) {
        ApplicationState application = application(call);
        boolean showsKeys = mayReadInputs(call, application) && stores.isReader(call, application.id());
        return new Totals(row(application), TotalsRow.of(application, showsKeys), showsKeys);
    }

    private StepRecords.Seen records(Call call) {
        ApplicationState application = application(call);
        if (!mayReadInputs(call, application)) {
            throw Refusal.forbidden("The records of a step require READ on all input topics of the application.");
        }
        stores.requireReader(call, application.id());
        return records.read(call, application, row(application));
    }

    /** A key or value in any step can be computed from the values of any input. */
    private static boolean mayReadInputs(Call call, ApplicationState application) {
        return application
                .reports()
                .flatMap(report -> report.topology().stream())
                .filter(node -> node.kind() == InstanceReport.Kind.SOURCE && !node.hasInnerTopic())
                .flatMap(node -> node.topics().stream())
                .filter(topic -> !(topic.startsWith(application.id() + "-") && topic.endsWith(TopicState.REPARTITION)))
                .allMatch(topic -> call.user().allows(AclOperation.READ, ResourceType.TOPIC, topic));
    }

    private Tasks tasks(Call call) {
        ApplicationState application = application(call);
        Map<String, Integer> readers = new HashMap<>();
        application.steps().topology().stream()
                .filter(node -> node.kind() == InstanceReport.Kind.SOURCE)
                .forEach(node -> node.topics().forEach(topic -> readers.put(topic, node.subTopology())));
        Map<String, List<InstanceReport.Input>> inputs = application.inputs().stream()
                .collect(Collectors.groupingBy(input -> readers.get(input.topic()) + "_" + input.partition()));
        Stream<TaskRow> tasks = application
                .reports()
                .flatMap(report -> report.tasks().stream()
                        .map(task -> task(report, task, inputs.getOrDefault(task.id(), List.of()))))
                .sorted(Comparator.comparing((TaskRow task) -> task.id().split("_", -1)[0])
                        .thenComparingInt(task -> task.id().length())
                        .thenComparing(TaskRow::id));
        return new Tasks(
                row(application),
                application
                        .reports()
                        .map(each -> new InstanceRow(
                                each.instance(),
                                each.host(),
                                each.state(),
                                each.library(),
                                each.threads(),
                                each.tasks().size(),
                                each.failure(),
                                each.shownSettings()))
                        .toList(),
                Listing.of(
                        call,
                        tasks,
                        TaskRow::id,
                        Map.of(
                                "lag",
                                each -> (double) each.lag(),
                                "streamTimeMs",
                                each -> (double) each.streamTimeMs(),
                                "stateBytes",
                                each -> (double) each.stateBytes(),
                                "waitingMs",
                                each -> (double) each.waitingMs())));
    }

    private static TaskRow task(InstanceReport report, InstanceReport.Task task, List<InstanceReport.Input> inputs) {
        return new TaskRow(
                task.id(),
                report.host(),
                task.streamTimeMs(),
                inputs.stream().mapToLong(InstanceReport.Input::lag).sum(),
                inputs.stream().mapToLong(InstanceReport.Input::lagMs).max().orElse(0),
                task.stores().stream()
                        .mapToLong(store -> Math.max(0, store.bytes()))
                        .sum(),
                task.waiting().durationMs(),
                task.waiting().describeInputs());
    }

    private StoreList storeList(Call call) {
        ApplicationState application = application(call);
        Set<String> topics = monitor.snapshot().topics().keySet();
        Map<String, List<InstanceReport.Store>> parts = application
                .reports()
                .flatMap(report -> report.tasks().stream())
                .flatMap(task -> task.stores().stream())
                .collect(Collectors.groupingBy(InstanceReport.Store::name));
        List<StoreRow> rows = application.steps().all().stream()
                .flatMap(step -> step.stores().stream())
                .distinct()
                .sorted()
                .map(name -> {
                    List<InstanceReport.Store> all = parts.getOrDefault(name, List.of());
                    String changelog = application.id() + "-" + name + "-changelog";
                    return new StoreRow(
                            name,
                            total(all, InstanceReport.Store::entries),
                            total(all, InstanceReport.Store::bytes),
                            topics.contains(changelog) && call.user().allows(Permission.ofTopic(changelog))
                                    ? changelog
                                    : "");
                })
                .toList();
        return new StoreList(row(application), rows, Stores.nodesOf(application));
    }

    private static long total(List<InstanceReport.Store> parts, ToLongFunction<InstanceReport.Store> number) {
        return parts.stream()
                .mapToLong(number)
                .filter(each -> each >= 0)
                .reduce(Long::sum)
                .orElse(InstanceReport.UNKNOWN);
    }

    private ApplicationState application(Call call) {
        String id = call.path("id");
        call.user().require(Permission.ofApplication(id));
        return Optional.ofNullable(monitor.snapshot().applications().get(id))
                .orElseThrow(() -> Refusal.notFound("No instance of the application " + id + " is running."));
    }
}
