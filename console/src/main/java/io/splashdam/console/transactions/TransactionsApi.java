package io.splashdam.console.transactions;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.coordinator.transaction.AbortRequest;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.User;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeCalls;
import io.splashdam.console.report.NodeReport.OpenTransaction;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.transactions.HeldRanges.Range;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Monitor;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves the open transactions of all coordinators, and aborts them. Thread-safe. */
public final class TransactionsApi {
    private static final long RANGES_TIMEOUT_MS = 1_000;

    private final Monitor monitor;
    private final NodeCalls.Remote<String, HeldRanges> heldRanges;
    private final NodeCalls.Remote<AbortRequest, ErrorCode> abort;

    /**
     * Describes a transaction, with the topics and groups that the user may see.
     *
     * @param heldOffsets the offsets from its first record in each partition on
     * @param groups those that have not committed an offset beyond such a record
     */
    record Row(
            String transactionalId,
            long producerId,
            int epoch,
            long startMs,
            String state,
            int coordinator,
            long ageMs,
            int timeoutMs,
            boolean isOverdue,
            List<TopicPartition> partitions,
            long heldOffsets,
            List<String> groups) {}

    /** {@code isComplete} is false if a coordinator or a leader has not reported. */
    record Open(Listing<Row> transactions, List<Finding> hanging, boolean isComplete) {}

    public TransactionsApi(Broker broker, Monitor monitor, NodeCalls calls) {
        this.monitor = monitor;
        heldRanges = calls.define("held-ranges", String.class, HeldRanges.class, unused -> HeldRanges.of(broker));
        abort = calls.define(
                "abort",
                AbortRequest.class,
                ErrorCode.class,
                request -> Waiting.resultOf(broker.transactions().abort(request), "The transaction coordinator"));
    }

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get("transactions", this::list);
        routes.change("transactions/abort", call -> abort(call.user(), call.body(AbortRequest.class)));
    }

    private Open list(Call call) {
        User user = call.user();
        Snapshot snapshot = monitor.snapshot();
        Stream<OpenTransaction> visible = snapshot.transactions().stream()
                .filter(each -> user.allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, each.id()))
                .sorted(Comparator.comparingLong(OpenTransaction::startMs));
        Listing<OpenTransaction> page = Listing.of(call, visible, OpenTransaction::id, Map.of());
        List<CompletableFuture<HeldRanges>> asked = page.rows().isEmpty() ? List.of() : askLeaders(snapshot);
        List<HeldRanges> responses = asked.stream()
                .filter(each -> each.isDone() && !each.isCompletedExceptionally())
                .map(CompletableFuture::join)
                .toList();
        Map<Long, List<Range>> byProducer = responses.stream()
                .flatMap(each -> each.ranges().stream())
                .collect(Collectors.groupingBy(Range::producerId));
        return new Open(
                page.map(each -> row(user, snapshot, each, byProducer.getOrDefault(each.producerId(), List.of()))),
                monitor.findings().stream()
                        .filter(each -> each.kind().equals(TransactionCheck.HANGING))
                        .filter(each -> user.allows(each.subject().permission()))
                        .toList(),
                TransactionCheck.knowsAll(snapshot) && responses.size() == asked.size());
    }

    private List<CompletableFuture<HeldRanges>> askLeaders(Snapshot snapshot) {
        List<CompletableFuture<HeldRanges>> asked = snapshot.nodes().stream()
                .filter(node -> node.report() != null)
                .map(node -> heldRanges.start(node.id(), ""))
                .toList();
        Waiting.atMost(RANGES_TIMEOUT_MS, asked);
        return asked;
    }

    private static Row row(User user, Snapshot snapshot, OpenTransaction open, List<Range> ranges) {
        List<TopicPartition> partitions = open.partitions().stream()
                .filter(each -> user.allows(Permission.ofTopic(each.topic())))
                .toList();
        Map<TopicPartition, Range> held = new HashMap<>();
        ranges.forEach(range -> held.put(range.partition(), range));
        held.keySet().retainAll(Set.copyOf(partitions));
        // No consumer reads the offsets that a transaction commits as records.
        held.keySet().removeIf(each -> each.topic().equals(ClusterImage.OFFSETS_TOPIC));
        List<String> groups = snapshot.groups().values().stream()
                .filter(group -> isBlocked(group, held) && user.allows(Permission.ofGroup(group.id())))
                .map(GroupState::id)
                .toList();
        long ageMs = Math.max(0, snapshot.timeMs() - open.startMs());
        return new Row(
                open.id(),
                open.producerId(),
                open.epoch(),
                open.startMs(),
                open.state(),
                open.coordinator(),
                ageMs,
                open.timeoutMs(),
                TransactionCheck.isOverdue(open, snapshot.timeMs()),
                partitions,
                held.values().stream().mapToLong(Range::offsets).sum(),
                groups);
    }

    private static boolean isBlocked(GroupState group, Map<TopicPartition, Range> held) {
        return group.partitions().anyMatch(progress -> {
            Range range = held.get(new TopicPartition(progress.topic(), progress.partition()));
            return range != null && progress.offset() <= range.firstOffset();
        });
    }

    /** Requires the same as Kafka's {@code forceTerminateTransaction}. */
    private AbortRequest abort(User user, AbortRequest request) {
        String id = request.transactionalId();
        user.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id);
        int coordinator = coordinatorOf(id);
        EventLine event = EventLine.of("admin.changed")
                .with("request", "AbortTransaction")
                .with("target", id);
        CompletableFuture<ErrorCode> audited = abort.start(coordinator, request).whenComplete((error, failure) -> {
            // After any other error, the abort may still take effect.
            if (error != ErrorCode.INVALID_TXN_STATE) {
                user.audit(
                        error == ErrorCode.NONE
                                ? event
                                : event.with("error", Objects.requireNonNullElse(error, ErrorCode.REQUEST_TIMED_OUT)));
            }
        });
        ErrorCode error = Waiting.resultOf(audited, "Node " + coordinator);
        if (!error.isNone()) {
            throw error == ErrorCode.INVALID_TXN_STATE
                    ? ended(id)
                    : Refusal.unavailable("The coordinator has responded with " + error + "; try again.");
        }
        monitor.note(TransactionCheck.subjectOf(id), "had its transaction aborted");
        return request;
    }

    private int coordinatorOf(String id) {
        monitor.invalidate();
        Snapshot snapshot = monitor.snapshot();
        return snapshot.transactions().stream()
                .filter(each -> each.id().equals(id))
                .findAny()
                .orElseThrow(() -> TransactionCheck.knowsAll(snapshot)
                        ? ended(id)
                        : Refusal.unavailable("None of the nodes that respond has an open transaction of " + id + "."))
                .coordinator();
    }

    private static Refusal ended(String id) {
        return Refusal.conflict("This transaction of " + id + " is no longer open, so nothing was aborted.");
    }
}
