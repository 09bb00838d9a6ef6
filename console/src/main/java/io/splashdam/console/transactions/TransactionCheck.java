package io.splashdam.console.transactions;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.coordinator.transaction.TransactionState;
import io.splashdam.console.http.Permission;
import io.splashdam.console.report.NodeReport.OpenTransaction;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds transactions that block consumers for too long, and hanging ones (KIP-664). Pure; used by one thread at a time. */
public final class TransactionCheck implements Check {
    static final String HANGING = "transaction.hanging";

    private static final long MIN_OVERDUE_MS = 30_000;
    private static final long MAX_OVERDUE_MS = 300_000;

    /** Covers a coordinator that is loading, and the difference between the clocks of two nodes. */
    private static final long HANGING_MS = 60_000;

    private Map<TopicPartition, Stall> stalls = Map.of();

    /** Describes a last stable offset that has stayed below the high watermark. */
    private record Stall(long offset, long sinceMs) {}

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        stalls = stallsOf(snapshot);
        List<Finding> found = new ArrayList<>();
        Map<TopicPartition, Stall> unexplained = new HashMap<>(knowsAll(snapshot) ? stalls : Map.of());
        for (OpenTransaction open : snapshot.transactions()) {
            if (isOverdue(open, snapshot.timeMs()) && open.partitions().stream().anyMatch(stalls::containsKey)) {
                found.add(overdue(open, snapshot.timeMs()));
            }
            // A transaction that began after a stall is not its cause.
            open.partitions()
                    .forEach(id -> unexplained.computeIfPresent(
                            id, (key, stall) -> open.startMs() > stall.sinceMs() + HANGING_MS ? stall : null));
        }
        unexplained.forEach((id, stall) -> {
            if (snapshot.timeMs() - stall.sinceMs() >= HANGING_MS) {
                found.add(hanging(id, stall));
            }
        });
        return found;
    }

    private Map<TopicPartition, Stall> stallsOf(Snapshot snapshot) {
        Map<TopicPartition, Stall> next = new HashMap<>();
        for (TopicState topic : snapshot.topics().values()) {
            for (Replica leader : topic.leaders().values()) {
                long offset = leader.lastStableOffset();
                if (offset < leader.highWatermark()) {
                    var id = new TopicPartition(leader.topic(), leader.partition());
                    Stall known = stalls.get(id);
                    next.put(
                            id,
                            known != null && known.offset() == offset ? known : new Stall(offset, snapshot.timeMs()));
                }
            }
        }
        return next;
    }

    /** Applications that commit rarely on purpose, such as those of Flink, have a long timeout. */
    static boolean isOverdue(OpenTransaction open, long nowMs) {
        return nowMs - open.startMs() >= Math.max(MIN_OVERDUE_MS, Math.min(MAX_OVERDUE_MS, open.timeoutMs() / 2));
    }

    /** Returns true if every coordinator has reported its transactions. */
    static boolean knowsAll(Snapshot snapshot) {
        TopicState log = snapshot.topics().get(ClusterImage.TRANSACTIONS_TOPIC);
        return snapshot.haveAllReported(report -> report.omitted() == report.omittedGroups())
                && (log == null || log.leaders().size() == log.image().partitions());
    }

    private static Finding overdue(OpenTransaction open, long nowMs) {
        String end = open.state().equals(TransactionState.ONGOING.kafkaName())
                ? "Its timeout is " + Words.duration(open.timeoutMs()) + "."
                : "Its markers wait for a partition that accepts no writes.";
        String text = "A transaction has been open for " + Words.duration((double) (nowMs - open.startMs()))
                + " and blocks read_committed consumers. " + end;
        return Finding.slow(subjectOf(open.id()), "transaction.overdue", text).since(open.startMs());
    }

    private static Finding hanging(TopicPartition id, Stall stall) {
        String text = "A transaction that no coordinator knows blocks read_committed consumers, and never times out."
                + " End it with: kafka-transactions.sh abort --topic " + id.topic() + " --partition " + id.partition()
                + " --start-offset " + stall.offset();
        var subject = new Subject(id.toString(), "transactions", Permission.ofTopic(id.topic()));
        return Finding.bad(subject, HANGING, text).since(stall.sinceMs()).withPatience(HANGING_MS);
    }

    static Subject subjectOf(String id) {
        return new Subject(
                id,
                "transactions?filter=" + Subject.encode(id),
                new Permission(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id));
    }
}
