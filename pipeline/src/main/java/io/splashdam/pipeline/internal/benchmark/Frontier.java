package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Follows the load through the pipeline by committed offsets, which also works for records that are filtered or aggregated. Owned
 * by one thread.
 *
 * <p>When the writers of a reader have passed record 500, the ends of its topics are noted. The reader has passed record 500 when
 * it has committed these ends.
 *
 * <p>These ends also cover later records, for which an ordered reader may have to wait. Each further stage would add that wait
 * again. So if no record up to 500 is later than 12:00:07, a reader has also passed record 500 when it has merged beyond that time.
 */
final class Frontier {
    /** The name of the part that writes the load to the log. */
    static final String GENERATOR = "the generator";

    private static final int MAX_MARKS = 10_000;

    private final List<Generator> generators;
    private final LogClient log;
    private final List<Follower> followers;

    /** @param timeMs no record before the index has a later logical time; negative if that is unknown */
    private record Mark(long index, long timeMs, EndOffsetCheck ends) {
        /** @param mergedMs for merged partitions, a time that their unread records do not precede */
        boolean isPassed(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> mergedMs) {
            return ends.partitions().stream()
                    .allMatch(partition -> ends.isReached(partition, offsets)
                            || (timeMs >= 0 && mergedMs.getOrDefault(partition, -1L) > timeMs));
        }
    }

    Frontier(List<Generator> generators, List<TopicReader> readers, LogClient log) {
        this.generators = generators;
        this.log = log;
        this.followers = readers.stream().map(Follower::new).toList();
    }

    /**
     * Returns the index before which all records have passed all parts.
     *
     * @param backlogs the records that wait for each part are added to its entry
     */
    long advance(long due, Map<String, Long> backlogs) {
        long passed = written(generators, due);
        backlogs.merge(GENERATOR, due - passed, Long::sum);
        for (Follower follower : followers) {
            follower.advance(due, backlogs);
            passed = Math.min(passed, follower.passed);
        }
        return passed;
    }

    private static long written(List<Generator> some, long due) {
        return some.stream().mapToLong(Generator::passed).reduce(due, Math::min);
    }

    private final class Follower {
        private final TopicReader reader;
        private final List<Generator> sources;
        private final Queue<Mark> marks = new ArrayDeque<>();
        private long marked;
        private long passed;

        /** No record before {@link #passed} has a later logical time. */
        private long passedMs = -1;

        Follower(TopicReader reader) {
            this.reader = reader;
            this.sources = generators.stream()
                    .filter(each -> reader.topics().contains(each.topic()))
                    .toList();
        }

        void advance(long due, Map<String, Long> backlogs) {
            long arrived = reader.writers().stream()
                    .mapToLong(index -> followers.get(index).passed)
                    .reduce(written(sources, due), Math::min);
            if (arrived > marked && marks.size() < MAX_MARKS) {
                marked = arrived;
                long timeMs = reader.writers().stream()
                        .mapToLong(index -> followers.get(index).passedMs)
                        .reduce(-1, Math::max);
                marks.add(new Mark(arrived, timeMs, new EndOffsetCheck(reader.group(), reader.topics(), log)));
            }
            if (!marks.isEmpty()) {
                removePassed(log.latestCommits(reader.group()));
            }
            backlogs.merge(reader.part(), arrived - passed, Long::sum);
        }

        private void removePassed(Map<TopicPartition, Commit> commits) {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            Map<TopicPartition, Long> mergedMs = new HashMap<>();
            long inputMs = -1;
            for (Map.Entry<TopicPartition, Commit> commit : commits.entrySet()) {
                TopicPartition partition = commit.getKey();
                if (!reader.topics().contains(partition.topic())) {
                    continue;
                }
                offsets.put(partition, commit.getValue().offset());
                long reachedMs = commit.getValue().reachedMs();
                if (reader.merged().contains(partition.topic())) {
                    mergedMs.put(partition, reachedMs);
                } else {
                    inputMs = Math.max(
                            inputMs, Math.max(reachedMs, commit.getValue().partitionTimeMs()));
                }
            }
            while (!marks.isEmpty() && marks.element().isPassed(offsets, mergedMs)) {
                Mark mark = marks.remove();
                passed = mark.index();
                passedMs = Math.max(mark.timeMs(), inputMs);
            }
        }
    }
}
