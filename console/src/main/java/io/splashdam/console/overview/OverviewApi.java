package io.splashdam.console.overview;

import io.splashdam.console.diagram.Layouts;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.User;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Change;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Monitor;
import io.splashdam.console.watch.Series.Metric;
import io.splashdam.console.watch.Subject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the overview. It contains only what the user may see. Thread-safe. */
public final class OverviewApi {
    private static final int MAX_FINDINGS = 100;
    private static final int MAX_CHANGES = 6;
    private static final int MAX_NAMES = 12;

    private final Monitor monitor;
    private final boolean hasBroker;
    private final boolean hasErrors;
    private final BooleanSupplier hasSchemas;
    private final Layouts layouts = new Layouts(Flow.BOX_WIDTH, Flow.BOX_HEIGHT);

    /** @param missing why some nodes have not reported */
    record Status(
            String cluster,
            int node,
            boolean hasBroker,
            boolean hasErrors,
            boolean hasSchemas,
            @Nullable String user,
            boolean isReadOnly,
            Map<String, Long> badges,
            List<String> missing) {}

    record Overview(
            long timeMs,
            int findingCount,
            List<Finding> findings,
            List<Change> changes,
            Map<String, Long> counts,
            Flow flow,
            @Nullable Subject highestLag,
            Map<String, History.Points> history) {}

    record Name(String kind, Subject subject) {}

    private record Lag(Subject subject, Function<History, History.Points> points, long lagMs) {}

    public OverviewApi(Monitor monitor, boolean hasBroker, boolean hasErrors, BooleanSupplier hasSchemas) {
        this.hasErrors = hasErrors;
        this.monitor = monitor;
        this.hasBroker = hasBroker;
        this.hasSchemas = hasSchemas;
    }

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get("status", call -> status(monitor.earlierSnapshot(), call.user()));
        routes.get("overview", call -> overview(monitor.snapshot(), call.user()));
        routes.get(
                "changes",
                call -> Listing.of(
                        call, changes(call.user()), change -> change.subject().name() + " " + change.text(), Map.of()));
        routes.get("names", this::names);
    }

    private Status status(Snapshot snapshot, User user) {
        Map<String, Long> badges = new TreeMap<>();
        findings(user).stream()
                .filter(finding -> finding.level() == Finding.Level.BAD)
                .forEach(finding ->
                        badges.merge(finding.subject().link().split("[/?]", 2)[0], finding.count(), Long::sum));
        List<String> missing = snapshot.isComplete()
                ? List.of()
                : snapshot.nodes().stream()
                        .flatMap(node -> missing(node, user).stream())
                        .toList();
        return new Status(
                snapshot.image().clusterId(),
                snapshot.image().nodeId(),
                hasBroker,
                hasErrors,
                hasSchemas.getAsBoolean(),
                user.isAnonymous() ? null : user.caller().user(),
                user.isReadOnly(),
                badges,
                missing);
    }

    private static Optional<String> missing(NodeState node, User user) {
        NodeReport report = node.report();
        if (report == null) {
            return Optional.of(
                    user.allows(Permission.CLUSTER) ? node.silence() : "Node " + node.id() + " has not reported.");
        }
        return report.omitted() == 0
                ? Optional.empty()
                : Optional.of(
                        "Node " + node.id() + " has left out " + report.omitted()
                                + " of its groups and transactions, because its heap is too small or their ids are too long; raise -Xmx, or use splashdam groups.");
    }

    private Overview overview(Snapshot snapshot, User user) {
        List<Finding> findings = findings(user);
        Map<String, Long> counts = names(snapshot, user, false)
                .collect(Collectors.groupingBy(Name::kind, LinkedHashMap::new, Collectors.counting()));
        Map<String, History.Points> history = new TreeMap<>();
        if (hasBroker && user.allows(Permission.CLUSTER)) {
            history.put("messagesIn", monitor.history().of(Metric.MESSAGES_IN.ofCluster()));
            history.put("produceP99Ms", monitor.history().of(Metric.PRODUCE_P99_MS.ofCluster()));
            history.put("diskUsage", monitor.history().of(Metric.DISK_USAGE.ofCluster()));
        }
        Optional<Lag> highest = lags(snapshot, user)
                .filter(lag -> user.allows(lag.subject().permission()))
                .max(Comparator.comparingLong(Lag::lagMs));
        highest.ifPresent(lag -> history.put("lagMs", lag.points().apply(monitor.history())));
        return new Overview(
                snapshot.timeMs(),
                findings.size(),
                findings.stream().limit(MAX_FINDINGS).toList(),
                changes(user).limit(MAX_CHANGES).toList(),
                counts,
                Flow.of(snapshot, findings, user::allows, layouts),
                highest.map(Lag::subject).orElse(null),
                history);
    }

    private static Stream<Lag> lags(Snapshot snapshot, User user) {
        return Stream.concat(
                snapshot.applications().values().stream()
                        .map(each -> new Lag(
                                Subject.ofApplication(each.id()),
                                history -> history.of(Metric.APPLICATION_LAG_MS.of(each.id())),
                                each.lagMs())),
                snapshot.groups().values().stream()
                        .filter(each ->
                                each.hasMembers() && !snapshot.applications().containsKey(each.id()))
                        .map(each -> each.withTopics(topic -> user.allows(Permission.ofTopic(topic))))
                        .map(each ->
                                new Lag(Subject.ofGroup(each.id()), history -> history.lagMsOf(each), each.lagMs())));
    }

    private List<Finding> findings(User user) {
        return monitor.findings().stream()
                .filter(finding -> finding.isVisible(user::allows))
                .toList();
    }

    private Stream<Change> changes(User user) {
        return monitor.changes().filter(change -> user.allows(change.subject().permission()));
    }

    private List<Name> names(Call call) {
        String filter = call.text("filter").toLowerCase(Locale.ROOT);
        return names(monitor.snapshot(), call.user(), !filter.isEmpty())
                .filter(name -> name.subject().name().toLowerCase(Locale.ROOT).contains(filter))
                .sorted(Comparator.comparingInt(name -> name.subject().name().length()))
                .limit(MAX_NAMES)
                .toList();
    }

    private Stream<Name> names(Snapshot snapshot, User user, boolean withInternal) {
        return Stream.of(
                        snapshot.nodes().stream()
                                .filter(node -> hasBroker)
                                .map(node -> new Name("node", Subject.ofNode(node.id()))),
                        snapshot.topics().values().stream()
                                .filter(topic -> withInternal || !topic.isInternal())
                                .map(topic -> new Name("topic", Subject.ofTopic(topic.name()))),
                        snapshot.applications().keySet().stream()
                                .map(id -> new Name("application", Subject.ofApplication(id))),
                        snapshot.groups().keySet().stream().map(id -> new Name("consumer group", Subject.ofGroup(id))),
                        snapshot.connectors().values().stream()
                                .map(each -> new Name("connector", Subject.ofConnector(each))))
                .flatMap(Function.identity())
                .filter(name -> user.allows(name.subject().permission()));
    }
}
