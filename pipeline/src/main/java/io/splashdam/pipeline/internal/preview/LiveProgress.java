package io.splashdam.pipeline.internal.preview;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.pipeline.internal.recalculate.Commits;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Follows the commits of the live applications, and waits until they have processed some input. Used by one thread. */
final class LiveProgress {
    /** A part that takes longer is paused or has a backlog. The report then says what it has yet to read. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

    /** Each check asks the live broker for a further snapshot. */
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofMillis(500);

    private final PreviewPlan plan;
    private final LiveLog live;
    private final Watch watch;

    /** Describes an application that has not reached the ends of a topic. */
    record Lag(String applicationId, String topic, Map<TopicPartition, Long> offsets, List<Long> ends) {}

    LiveProgress(PreviewPlan plan, LiveLog live, Watch watch) {
        this.plan = plan;
        this.live = live;
        this.watch = watch;
    }

    Commits commits() {
        return Commits.read(live.client(), plan.liveIds());
    }

    /** Returns the repartition topics, and the topics between the applications. The commits name them, because the live code is unknown. */
    Set<String> topicsBetween(Commits commits) {
        Set<String> results = plan.resultNames(any -> true);
        Set<String> between = new TreeSet<>();
        commits.byApplication()
                .forEach((id, own) -> own.keySet().stream()
                        .map(TopicPartition::topic)
                        .filter(topic -> results.contains(topic) || StoredApplication.isRepartition(id, topic))
                        .forEach(between::add));
        between.retainAll(plan.existing());
        return between;
    }

    /** Returns the log end offsets of some topics, which are read together. They include open transactions. */
    Map<String, List<Long>> logEnds(Set<String> topics) {
        LogClient log = live.client();
        Map<String, List<TopicPartition>> partitions = new TreeMap<>();
        topics.forEach(
                topic -> partitions.put(topic, Chain.partitions(log, topic).toList()));
        Map<TopicPartition, Long> found = log.logEndOffsets(
                partitions.values().stream().flatMap(List::stream).collect(Collectors.toSet()));
        Map<String, List<Long>> ends = new TreeMap<>();
        partitions.forEach((topic, all) -> ends.put(
                topic, all.stream().map(each -> found.getOrDefault(each, 0L)).toList()));
        return ends;
    }

    /** Returns the readers that have not reached the ends of some topics. */
    List<Lag> lags(Commits commits, Map<String, List<Long>> ends) {
        List<Lag> lags = new ArrayList<>();
        commits.byApplication()
                .forEach((id, own) -> ends.forEach((topic, topicEnds) -> {
                    Map<TopicPartition, Long> offsets = new HashMap<>();
                    own.forEach((partition, commit) -> {
                        if (partition.topic().equals(topic)) {
                            offsets.put(partition, commit.offset());
                        }
                    });
                    boolean isBehind = IntStream.range(0, topicEnds.size())
                            .anyMatch(number -> offsets.getOrDefault(new TopicPartition(topic, number), 0L)
                                    < topicEnds.get(number));
                    if (isBehind && !offsets.isEmpty() && mayRead(id, topic)) {
                        lags.add(new Lag(id, topic, offsets, topicEnds));
                    }
                }));
        return lags;
    }

    /** An application keeps its commits in a topic that it has read before an earlier edit. */
    private boolean mayRead(String id, String topic) {
        return StoredApplication.isRepartition(id, topic)
                || !plan.applicationIds().contains(id)
                || plan.graph().readersOf(topic).stream()
                        .anyMatch(part -> part.id().equals(id));
    }

    /** Waits until some input has passed all stages. Returns what is left after the timeout. */
    List<Lag> awaitPassed(Map<String, List<Long>> inputs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        List<Lag> lags = awaitReached(inputs, deadlineNs);
        Set<String> between = topicsBetween(commits());
        Map<String, List<Long>> reached = Map.of();
        // A record passes each topic at most once, so further input does not prolong the wait.
        for (int round = 0; round < between.size() && lags.isEmpty(); round++) {
            Map<String, List<Long>> ends = logEnds(between);
            if (ends.equals(reached)) {
                break;
            }
            lags = awaitReached(ends, deadlineNs);
            reached = ends;
        }
        return lags;
    }

    private List<Lag> awaitReached(Map<String, List<Long>> ends, long deadlineNs) throws InterruptedException {
        List<Lag> lags = lags(commits(), ends);
        while (!lags.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            pause(live.isSnapshot() ? SNAPSHOT_INTERVAL : CHECK_INTERVAL);
            lags = lags(commits(), ends);
        }
        return lags;
    }

    /** Lets the live version continue for some time. */
    void pause(Duration time) throws InterruptedException {
        live.release();
        long deadlineNs = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - deadlineNs < 0) {
            watch.expectNoStop();
            Thread.sleep(CHECK_INTERVAL);
        }
    }
}
