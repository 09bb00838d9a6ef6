package io.splashdam.pipeline.perf;

import io.splashdam.pipeline.runtime.TopicReader;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * Follows the load through the pipeline by committed offsets, which also works for records that are filtered or aggregated. Owned
 * by one thread.
 *
 * <p>When the writers of a reader have passed record 500, the ends of its topics are noted. The reader has passed record 500 when
 * it has committed these ends.
 */
final class Frontier {
    /** The name of the part that writes the load to the log. */
    static final String GENERATOR = "the generator";

    private static final int MAX_MARKS = 10_000;

    private final List<Generator> generators;
    private final LogClient log;
    private final List<Follower> followers;

    private record Mark(long index, EndOffsetCheck ends) {}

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
                marks.add(new Mark(arrived, new EndOffsetCheck(reader.group(), reader.topics(), log)));
            }
            while (!marks.isEmpty() && marks.element().ends().isCommitted()) {
                passed = marks.remove().index();
            }
            backlogs.merge(reader.part(), arrived - passed, Long::sum);
        }
    }
}
