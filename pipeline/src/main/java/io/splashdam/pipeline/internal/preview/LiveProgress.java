package io.splashdam.pipeline.internal.preview;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.pipeline.internal.recalculate.Commits;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows the commits of the live applications, and waits until they have processed some input. Used by one thread. */
final class LiveProgress {
    /** A part that commits no progress for this long is paused or stuck. The preview then stops, and says what that part has yet to read. */
    private static final Duration MAX_STANDSTILL = Duration.ofSeconds(15);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

    /** Each check asks the live broker for a further snapshot. */
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofMillis(500);

    private final PreviewPlan plan;
    private final LiveLog live;
    private final Watch watch;
    private final Map<String, Predicate<Commit>> unfinishedTests = new HashMap<>();

    /** Describes an application that has not written all results of a topic. */
    sealed interface Lag {
        String applicationId();

        String topic();

        /** Returns false if only markers and aborted records are left. */
        boolean hasWork(LogClient log);
    }

    private record Unread(String applicationId, String topic, Map<TopicPartition, Long> offsets, List<Long> ends)
            implements Lag {
        @Override
        public boolean hasWork(LogClient log) {
            return Chain.count(log, topic, offsets, ends) > 0;
        }
    }

    /** Names a partition whose task has committed a time, but not yet all results that are due by then. */
    private record Unfinished(String applicationId, TopicPartition partition) implements Lag {
        @Override
        public String topic() {
            return partition.topic();
        }

        @Override
        public boolean hasWork(LogClient log) {
            return true;
        }
    }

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
        Set<String> results = plan.resultNames();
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
                        // Further input of the other partitions is no progress.
                        offsets.replaceAll((partition, offset) -> partition.partition() < topicEnds.size()
                                ? Math.min(offset, topicEnds.get(partition.partition()))
                                : 0);
                        lags.add(new Unread(id, topic, offsets, topicEnds));
                    }
                }));
        return lags;
    }

    /** Returns the tasks that have committed while they were closing windows or firing timers. */
    List<Lag> unfinished(Commits commits) {
        List<Lag> found = new ArrayList<>();
        commits.byApplication().forEach((id, own) -> {
            Predicate<Commit> isUnfinished = unfinishedTests.computeIfAbsent(
                    id, _ -> new StoredApplication(live.client(), id).unfinishedCommits());
            own.forEach((partition, commit) -> {
                if (isUnfinished.test(commit) && mayRead(id, partition.topic())) {
                    found.add(new Unfinished(id, partition));
                }
            });
        });
        return found;
    }

    /** An application keeps its commits in a topic that it has read before an earlier edit. */
    private boolean mayRead(String id, String topic) {
        return StoredApplication.isRepartition(id, topic)
                || !plan.applicationIds().contains(id)
                || plan.graph().readersOf(topic).stream()
                        .anyMatch(part -> part.id().equals(id));
    }

    /** Waits until some input, and all that was due at some commits, has passed all stages. Returns false if a stage stands still. */
    boolean awaitPassed(Map<String, List<Long>> inputs, Commits atCut) throws InterruptedException {
        List<Lag> closing = unfinished(atCut);
        boolean hasPassed = awaitNone(commits -> {
            closing.retainAll(unfinished(commits));
            return Stream.concat(closing.stream(), lags(commits, inputs).stream())
                    .toList();
        });
        Set<String> between = topicsBetween(commits());
        Map<String, List<Long>> reached = Map.of();
        // A record passes each topic at most once, so further input does not prolong the wait.
        for (int round = 0; round < between.size() && hasPassed; round++) {
            Map<String, List<Long>> ends = logEnds(between);
            if (ends.equals(reached)) {
                break;
            }
            hasPassed = awaitNone(commits -> lags(commits, ends));
            reached = ends;
        }
        return hasPassed;
    }

    private boolean awaitNone(Function<Commits, List<Lag>> findLags) throws InterruptedException {
        long changedNs = System.nanoTime();
        Set<Lag> lags = Set.copyOf(findLags.apply(commits()));
        while (!lags.isEmpty() && System.nanoTime() - changedNs < MAX_STANDSTILL.toNanos()) {
            watch.expectNoStop();
            Duration interval = live.isSnapshot() ? SNAPSHOT_INTERVAL : CHECK_INTERVAL;
            live.release();
            Thread.sleep(interval);
            Set<Lag> next = Set.copyOf(findLags.apply(commits()));
            changedNs = next.equals(lags) ? changedNs : System.nanoTime();
            lags = next;
        }
        return lags.stream().noneMatch(lag -> lag.hasWork(live.client()));
    }
}
