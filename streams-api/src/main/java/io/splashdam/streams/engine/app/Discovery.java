package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.streams.engine.changes.Announcements;
import io.splashdam.streams.engine.changes.Interest;
import io.splashdam.streams.engine.changes.Neighbors;
import io.splashdam.streams.engine.changes.StoreDefinition;
import io.splashdam.streams.engine.changes.TopologySummary;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.Renewals;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces an application, and follows the announcements that concern it
 * (docs/internals/order.md#separate-applications, docs/internals/design/security.md). Partition 0 of the topic has the
 * summaries. Partition 1 has their {@link Renewals}, so that the end of partition 0 moves only when an application
 * starts or changes. No failure of this topic stops the application.
 *
 * <p>Thread-safe. Stream threads call {@link #hasChanged}, so the lock is not held while an announcement is written.
 */
final class Discovery {
    private static final String TOPIC = ApplicationsTopic.NAME;
    private static final Logger log = LoggerFactory.getLogger(Discovery.class);
    private static final long RENEWAL_MS = 60_000;
    private static final int TIMEOUT_MS = 3_000;

    /** Readers have a lane for each writing task in each partition (docs/internals/order.md#the-order). */
    private static final int MAX_TASKS = 128;

    private static final int MAX_WARNINGS = 100;

    private final String id;
    private final LogClient logClient;
    private final Announcements announcements;
    private final Renewals renewals;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();
    private volatile List<OrderedApplication> members = List.of();
    private Collection<TopologySummary> declared = List.of();
    private Interest interest = Interest.of(List.of(), List.of());
    private Neighbors found = Neighbors.NONE;
    private @Nullable Neighbors planned;
    private long nextReadMs;
    private volatile boolean mayWrite = true;
    private volatile long renewedMs;
    private volatile String instance = "";

    Discovery(String id, LogClient logClient) {
        this.id = id;
        this.logClient = logClient;
        this.announcements = new Announcements(logClient);
        this.renewals = new Renewals(logClient, Chain.MAX_WAIT_MS);
    }

    /** Names this instance. If the name outlasts a crash, the next run replaces the entry of the crashed one. */
    void setInstance(String name) {
        instance = name;
    }

    /** @param pipeline begins with this application; empty if it takes no part */
    synchronized Neighbors find(List<OrderedApplication> pipeline, Collection<TopologySummary> upstream) {
        members = pipeline;
        declared = upstream;
        if (members.isEmpty()) {
            return found;
        }
        interest = Interest.of(members, declared);
        followSummaries();
        List<TopologySummary> announced = announcements.all();
        // Of two applications that claim a topic at the same time, the one that has not begun to write gives way.
        Set<String> claimed = planned != null || logClient.hasOwnPartitioner()
                ? found.claimed()
                : Neighbors.claims(members.get(0), announced, this::hasRecords);
        Map<TopologySummary, TopologySummary> present = new HashMap<>();
        found = Neighbors.find(members, declared, announced, claimed, each -> present.computeIfAbsent(each, this::now));
        return found();
    }

    private boolean hasRecords(String topic) {
        try {
            return !new EndOffsetCheck(id, List.of(topic), logClient).isEmpty();
        } catch (LogAccessFailure e) {
            // The checks of the start report an output that cannot be used.
            return false;
        }
    }

    boolean isOn() {
        return !members.isEmpty();
    }

    /** Returns true if the announcements so far require another plan. */
    synchronized boolean hasChanged() {
        return isOn() && !(followSummaries() ? find(members, declared) : found()).equals(planned);
    }

    /** Returns the result of the last {@link #find}, which {@link #announce} repeats. */
    synchronized Neighbors found() {
        return mayWrite ? found : new Neighbors(found.writers(), Set.of(), Set.of(), false);
    }

    synchronized void setPlanned(Neighbors used) {
        planned = used;
    }

    /** Reads the new summaries. Returns true if there were any. */
    private boolean followSummaries() {
        try {
            boolean hasRead = System.currentTimeMillis() >= nextReadMs && announcements.follow(interest);
            if (hasRead && announcements.hasOverflowed()) {
                warn(
                        "",
                        "too many applications are before or behind it in " + TOPIC
                                + ", so some are ignored; delete the announcements of retired applications");
            }
            return hasRead;
        } catch (RuntimeException e) {
            pauseReading(e);
            return false;
        }
    }

    private void followRenewals() {
        try {
            if (System.currentTimeMillis() >= nextReadMs) {
                Stream<String> others = announcements.all().stream().map(TopologySummary::id);
                renewals.follow(Stream.concat(Stream.of(id), others).collect(Collectors.toSet()));
            }
        } catch (RuntimeException e) {
            pauseReading(e);
        }
    }

    private void pauseReading(RuntimeException failure) {
        nextReadMs = isDenied(failure) ? Long.MAX_VALUE : System.currentTimeMillis() + RENEWAL_MS / 2;
        warn(failure);
    }

    /** Leaves out the topics that have been created again, and the inputs of an application that cannot be awaited. */
    private TopologySummary now(TopologySummary other) {
        TopologySummary summary = other.without("outputs", any -> true);
        try {
            if (Collections.max(other.application().taskCounts().values()) > MAX_TASKS) {
                throw new IllegalStateException("it has over " + MAX_TASKS + " tasks, and needs ordered.topics");
            }
            summary = other.without("outputs", topic -> !isSameTopic(other, topic));
            followRenewals();
            if (isSilent(other.id())) {
                return summary.unawaited();
            }
            // These two requests fail without the permissions that a wait needs.
            var _ = logClient.latestCommits(other.id());
            var _ = other.withPartitions(logClient::partitionCount);
            return summary;
        } catch (RuntimeException e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            String acl = ". Allow Describe on group " + other.id() + " and on its input and repartition topics";
            warn(
                    other.id(),
                    "application " + other.id() + " is not awaited: " + e.getMessage() + (isDenied(e) ? acl : ""));
            return summary.unawaited();
        }
    }

    private boolean isSameTopic(TopologySummary other, String topic) {
        String topicId = other.recorded().get("id." + topic);
        try {
            return topicId.isEmpty() || topicId.equals(logClient.topicId(topic));
        } catch (LogAccessFailure e) {
            // The other outputs of a writer need no permission.
            return true;
        }
    }

    private boolean isSilent(String other) {
        return renewals.isSilent(other, System.currentTimeMillis());
    }

    /** Announces a plan before it is used, or renews the announcement if that is due. Called by one thread at a time. */
    void announce(TaskPlan tasks, boolean isNew) {
        long nowMs = System.currentTimeMillis();
        long ageMs = Math.abs(nowMs - renewedMs);
        if (!isOn() || !mayWrite || tasks.partitions().isEmpty() || (!isNew && ageMs < RENEWAL_MS)) {
            return;
        }
        TopologySummary own = TopologySummary.of(id, tasks);
        try (OutputTransaction writer = logClient.transaction(id, "definitions", ProcessingGuarantee.AT_LEAST_ONCE)) {
            Map<String, String> fields = new HashMap<>(own.recorded().fields());
            fields.put("version", "1");
            fields.put("remote", String.valueOf(logClient.hasGroups()));
            own.topics("outputs").forEach(topic -> fields.put("id." + topic, logClient.topicId(topic)));
            TopologySummary summary = new TopologySummary(id, new StoreDefinition(fields));
            logClient.createTopicIfAbsent(TOPIC, ApplicationsTopic.PARTITIONS, ApplicationsTopic.SETTINGS);
            logClient.growTopic(TOPIC, ApplicationsTopic.PARTITIONS);
            write(writer, renewal(nowMs), nowMs);
            if (ageMs > Chain.MAX_WAIT_MS || !isAnnounced(summary)) {
                String text = summary.recorded().toString();
                writer.topic(TOPIC).append(ApplicationsTopic.SUMMARIES, CompactedTopic.row(id, text, nowMs));
                writer.commit();
                // Such a reader notices the announcement only after this time.
                TimeUnit.NANOSECONDS.sleep(hasRemoteReaders(own) ? GrowthCheck.MAX_AGE_NS : 0);
            }
            renewedMs = nowMs;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            mayWrite = !isDenied(e);
            warn(e);
        }
    }

    private synchronized Map<String, String> renewal(long nowMs) {
        followRenewals();
        return renewals.renewal(id, instance, nowMs);
    }

    /**
     * Records the orderly stop of this instance, after its last commit and its last renewal. A log that does not respond delays
     * the shutdown by a few seconds at most, and readers then wait as after a crash.
     */
    void recordStop() {
        if (renewedMs == 0 || !mayWrite) {
            return;
        }
        Thread writer = new Thread(this::writeStop, id + "-stop");
        writer.setDaemon(true);
        writer.start();
        try {
            writer.join(TIMEOUT_MS);
            // An interrupt could close a file of an embedded broker.
            if (logClient.hasGroups()) {
                writer.interrupt();
                writer.join(TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeStop() {
        long nowMs = System.currentTimeMillis();
        try (OutputTransaction writer = logClient.transaction(id, "definitions", ProcessingGuarantee.AT_LEAST_ONCE)) {
            write(writer, Renewals.stop(id, instance, nowMs), nowMs);
        } catch (RuntimeException e) {
            log.info(
                    "Application {} cannot record its stop, so its readers may wait for five minutes: {}",
                    id,
                    e.getMessage());
        }
    }

    private static void write(OutputTransaction writer, Map<String, String> changes, long nowMs) {
        changes.forEach((key, value) ->
                writer.topic(TOPIC).append(Renewals.PARTITION.partition(), CompactedTopic.row(key, value, nowMs)));
        writer.commit();
    }

    private synchronized boolean isAnnounced(TopologySummary summary) {
        return announcements.contains(summary);
    }

    private synchronized boolean hasRemoteReaders(TopologySummary own) {
        find(members, declared);
        return Neighbors.using(announcements.all(), "inputs", own.topics("outputs"), each -> each)
                .filter(each -> members.stream().noneMatch(member -> member.id().equals(each.id())))
                .anyMatch(each -> each.recorded().get("remote").equals("true") && !isSilent(each.id()));
    }

    private static boolean isDenied(@Nullable Throwable failure) {
        return failure != null && (failure instanceof AuthorizationException || isDenied(failure.getCause()));
    }

    private void warn(RuntimeException e) {
        String acl = ". Allow Create, Read and Write on this topic, Read on group " + id
                + " and on all its inputs, and Write on all its outputs, or set application.discovery=false";
        warn(TOPIC, "topic " + TOPIC + " cannot be used: " + e.getMessage() + (isDenied(e) ? acl : ""));
    }

    private void warn(String subject, String reason) {
        if (!Thread.currentThread().isInterrupted() && warnings.size() < MAX_WARNINGS && warnings.add(subject)) {
            log.warn("Application {}: a backlog can make records between applications late, because {}", id, reason);
        }
    }
}
