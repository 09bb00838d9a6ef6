package io.splashdam.console.streams;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.LookReport;
import io.splashdam.broker.console.Site;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeCalls;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Looks into a step in all instances that run in a node, or in the process of this console
 * (docs/internals/design/monitoring.md). Thread-safe.
 */
public final class StepRecords {
    private static final int MAX_ID_CHARS = 64;

    private final Site site;
    private final NodeCalls.Remote<Query, Reports> reports;

    record Query(String application, String id, String node) {}

    record Reports(List<LookReport> all) {}

    record Choice(String node, String label) {}

    /**
     * @param steps all steps of the application
     * @param node the node of the chosen one among {@code steps}
     * @param isAvailable false if this console can look into no instance
     * @param otherHosts the instances whose records this console cannot show
     * @param elsewhere says where the other tasks of the step run, or is empty
     */
    record Seen(
            StreamsApi.Row application,
            List<Choice> steps,
            String node,
            List<LookReport.Entry> entries,
            boolean isComplete,
            boolean isAvailable,
            List<String> otherHosts,
            String elsewhere) {}

    /** Also makes this node respond to the others. */
    public StepRecords(Site site, NodeCalls calls) {
        this.site = site;
        reports = calls.define("look", Query.class, Reports.class, this::readHere);
    }

    /** The caller has checked that the user may read all inputs. */
    Seen read(Call call, ApplicationState application, StreamsApi.Row row) {
        String id = call.text("look");
        if (id.length() > MAX_ID_CHARS) {
            throw Refusal.badRequest("look: expected at most " + MAX_ID_CHARS + " characters.");
        }
        List<Choice> steps = application.totals().stream()
                .map(step -> new Choice(step.node(), step.label()))
                .toList();
        String node = call.text("step").isEmpty() && !steps.isEmpty()
                ? steps.get(0).node()
                : nodeOf(call.text("step"), application);
        List<LookReport> found = readAll(new Query(application.id(), id, node), Stores.nodesOf(application));
        List<String> otherHosts = application
                .reports()
                .filter(report -> !report.state().equals("STANDBY"))
                .map(InstanceReport::host)
                .filter(host -> found.stream().noneMatch(report -> report.host().equals(host)))
                .distinct()
                .toList();
        List<InstanceReport> shown = application
                .reports()
                .filter(report -> !otherHosts.contains(report.host()))
                .toList();
        return new Seen(
                row,
                steps,
                found.isEmpty() ? node : found.get(0).node(),
                found.stream().flatMap(report -> report.entries().stream()).toList(),
                !found.isEmpty() && found.stream().allMatch(LookReport::isComplete),
                !found.isEmpty(),
                otherHosts,
                UnseenTasks.describe(node, application, shown));
    }

    /** Accepts the id of a card, or the name of a node. */
    private static String nodeOf(String step, ApplicationState application) {
        Stream<String> ofCard = application.steps().all().stream()
                .filter(card -> card.id().equals(step))
                .flatMap(StepRecords::nodesOf);
        Stream<String> named = application.steps().topology().stream()
                .map(InstanceReport.Node::name)
                .filter(step::equals);
        return Stream.concat(ofCard, named)
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("The application " + application.id() + " has no such step."));
    }

    /** A card also has nodes that only serve it, and may belong to another call. */
    private static Stream<String> nodesOf(Step card) {
        return Stream.concat(card.entries().stream(), card.nodes().stream().map(InstanceReport.Node::name));
    }

    private List<LookReport> readAll(Query query, List<Integer> nodes) {
        Map<Integer, CompletableFuture<Reports>> calls = new LinkedHashMap<>();
        nodes.forEach(node -> calls.put(node, reports.start(node, query)));
        List<LookReport> found = new ArrayList<>();
        calls.forEach((node, call) -> {
            try {
                found.addAll(Waiting.resultOf(call, "Node " + node).all());
            } catch (Refusal refusal) {
                if (refusal.status() != NodeCalls.NO_CONSOLE) {
                    throw refusal;
                }
            }
        });
        return found;
    }

    private Reports readHere(Query query) {
        return new Reports(site.applications().stream()
                .filter(each -> each.name().equals(query.application()))
                .map(each -> each.look(query.id(), query.node()))
                .filter(Objects::nonNull)
                .toList());
    }
}
