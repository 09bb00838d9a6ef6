package io.splashdam.console.nodes;

import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.User;
import io.splashdam.console.replicas.Move;
import io.splashdam.console.watch.Monitor;
import io.splashdam.console.watch.Words;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks and audits the requests that move replicas. They require the same ACLs as {@code splashdam reassign}. Thread-safe. */
public final class ReassignmentApi implements AutoCloseable {
    private static final long MIN_BYTES_PER_SECOND = 1_000;

    private final LocalClient client;
    private final Monitor monitor;
    private final Reassignments reassignments;

    record Target(@Nullable Integer drain) {}

    record Start(List<Plan.Step> moves, @Nullable Long bytesPerSecond) {}

    record Changed(int partitions) {}

    record Released(List<String> topics) {}

    record NoFields() {}

    public ReassignmentApi(LocalClient client, Monitor monitor) {
        this.client = client;
        this.monitor = monitor;
        reassignments = new Reassignments(client);
    }

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.query("reassignment/plan", this::plan);
        routes.change("reassignment/start", this::start);
        routes.change("reassignment/cancel", this::cancel);
        routes.change("reassignment/remove-throttles", this::removeThrottles);
    }

    private Plan plan(Call call) {
        call.user().require(Permission.CLUSTER);
        return reassignments.plan(call.body(Target.class).drain());
    }

    private Changed start(Call call) {
        User user = call.user();
        user.require(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        Start request = call.body(Start.class);
        List<Move> moves = Plan.movesOf(request.moves());
        Long rate = request.bytesPerSecond();
        if (rate != null) {
            requireThrottling(
                    user, request.moves().stream().map(Plan.Step::topic).toList());
            if (rate < MIN_BYTES_PER_SECOND) {
                throw Refusal.badRequest(
                        "The throttle must be at least " + MIN_BYTES_PER_SECOND + " bytes per second.");
            }
        }
        reassignments.start(
                moves,
                rate,
                () -> moves.forEach(move -> audit(user, "AlterPartitionReassignments", move.id() + "=" + move.to())));
        monitor.note(NodeCheck.CLUSTER, "of " + Words.count(moves.size(), "partition") + " began to move");
        return new Changed(moves.size());
    }

    private Changed cancel(Call call) {
        User user = call.user();
        user.require(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        call.body(NoFields.class);
        List<Move> moves =
                reassignments.cancel(running -> running.forEach(move -> audit(user, "CancelReassignment", move.id())));
        monitor.note(NodeCheck.CLUSTER, "of " + Words.count(moves.size(), "partition") + " had their move cancelled");
        return new Changed(moves.size());
    }

    private Released removeThrottles(Call call) {
        List<String> topics = Copies.leftoverThrottles(client.cluster());
        requireThrottling(call.user(), topics);
        call.body(NoFields.class);
        topics.forEach(topic -> audit(call.user(), "RemoveThrottle", topic));
        reassignments.removeThrottles(Set.copyOf(topics));
        return new Released(topics);
    }

    private static void requireThrottling(User user, List<String> topics) {
        user.require(AclOperation.ALTER_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        topics.forEach(topic -> user.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, topic));
    }

    private static void audit(User user, String request, Object target) {
        user.audit(EventLine.of("admin.changed").with("request", request).with("target", target));
    }

    @Override
    public void close() {
        reassignments.close();
    }
}
