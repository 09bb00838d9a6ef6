package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.task.RowParser.Parsed;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the rows whose newest records have the same time and different values, until a newer record decides. Owned by the thread
 * of the {@link SinkTask}.
 */
final class RowTies {
    /** Beyond this number of rows, the finding stays even if all of them are decided. */
    private static final int MAX_ROWS = 10_000;

    private static final int MAX_NAME_CHARS = 200;

    private final String system;
    private final Map<Digest, Tie> open = new LinkedHashMap<>();
    private boolean hasOverflowed;
    private volatile @Nullable Tie first;

    private record Tie(String row, TopicPartition one, TopicPartition other) {}

    RowTies(String system) {
        this.system = system;
    }

    Changes newChanges() {
        return new Changes();
    }

    /** Collects the effects of one write, which the sink may still reject. */
    final class Changes {
        private final Map<Digest, Tie> added = new HashMap<>();
        private final Set<Digest> decided = new HashSet<>();

        /** @param before the records from which the row comes so far */
        void onWrite(Parsed record, List<RowWrite> before, List<TopicPartition> partitions) {
            RowWrite write = record.write();
            for (RowWrite other : before) {
                if (write.isTiedWith(other)) {
                    String name = record.name();
                    added.put(
                            record.row(),
                            new Tie(
                                    name.length() > MAX_NAME_CHARS ? name.substring(0, MAX_NAME_CHARS) + "…" : name,
                                    partitions.get((int) other.partition()),
                                    partitions.get((int) write.partition())));
                    return;
                }
                if (write.isNewerThan(other) && write.covers(other)) {
                    added.remove(record.row());
                    decided.add(record.row());
                }
            }
        }

        boolean hasNewTie() {
            return !added.isEmpty();
        }

        void apply() {
            if (!hasOverflowed) {
                decided.forEach(open::remove);
                open.putAll(added);
                first = open.values().stream().findFirst().orElse(null);
                hasOverflowed = open.size() > MAX_ROWS;
            }
        }
    }

    /** Returns the description of a row, without a final period, or null. Called by any thread. */
    @Nullable
    String finding() {
        Tie tie = first;
        return tie == null
                ? null
                : "The row " + tie.row + " of " + system + " has got different values with the same time from "
                        + tie.one + " and " + tie.other + ", so it can be stale. Give the records of a row different"
                        + " event times, or the same key from their source on. Then use " + Remedy.RECALCULATE;
    }
}
