package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import io.splashdam.streams.engine.pipeline.StoredApplication.Progress;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Holds the latest commits of some applications, and derives from them what a replay has to repeat. The offsets and the times of an
 * application belong together, even if it is running. Immutable.
 *
 * @param byApplication has an entry for each id, which is empty if the application has never committed
 */
public record Commits(Map<String, Map<TopicPartition, Commit>> byApplication) {
    public static Commits read(LogClient log, Collection<String> applicationIds) {
        Map<String, Map<TopicPartition, Commit>> all = new TreeMap<>();
        applicationIds.forEach(id -> all.put(id, log.latestCommits(id)));
        return new Commits(all);
    }

    /** Returns the greatest offset of each partition. */
    public Map<TopicPartition, Long> greatest() {
        Map<TopicPartition, Long> greatest = new HashMap<>();
        all().forEach(each -> greatest.merge(each.getKey(), each.getValue().offset(), Math::max));
        return greatest;
    }

    /**
     * Returns how far the operators have come, by application id.
     *
     * @param later see {@link Progress#later}
     */
    public Map<String, Progress> times(LogClient log, Commits later) {
        Map<String, Progress> times = new TreeMap<>();
        byApplication.forEach((id, atCut) -> times.put(
                id, new StoredApplication(log, id).progress(atCut, later.byApplication.getOrDefault(id, atCut))));
        return times;
    }

    /** Returns how far the wall clock has advanced event time, by application id. */
    public Map<String, Map<String, Long>> clocks(LogClient log) {
        Map<String, Map<String, Long>> clocks = new TreeMap<>();
        byApplication.forEach(
                (id, commits) -> clocks.put(id, new StoredApplication(log, id).contributionOfClock(commits)));
        return clocks;
    }

    private Stream<Map.Entry<TopicPartition, Commit>> all() {
        return byApplication.values().stream().flatMap(commits -> commits.entrySet().stream());
    }
}
