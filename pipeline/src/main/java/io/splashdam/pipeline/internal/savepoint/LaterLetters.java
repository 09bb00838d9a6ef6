package io.splashdam.pipeline.internal.savepoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.streams.engine.operator.Row;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Opens the dead letters again that sinks have written after a savepoint, for results from before it. A rollback undoes their replays, and
 * calculates none of these results again (docs/internals/design/backups.md). Used once, by one thread.
 */
final class LaterLetters {
    private static final String PREFIX = "__connect.errors.";

    private final Copier copier;
    private final Cluster cluster;
    private final String topic;

    /** The first letter of each rejected result that has no open letter. */
    private final Set<Place> needed = new HashSet<>();

    private record Place(int partition, long offset) {}

    /** Identifies a result that a sink has rejected. An earlier rollback may have copied its letter. */
    private record Rejected(String sink, String topic, int partition, long offset) {
        static @Nullable Rejected of(Row letter) {
            // A record that has failed before has several sets of headers, of which the last one applies.
            Map<String, String> texts = new HashMap<>();
            for (Header header : letter.headers()) {
                if (header.key().startsWith(PREFIX) && header.value() != null) {
                    texts.put(header.key().substring(PREFIX.length()), new String(header.value(), UTF_8));
                }
            }
            String partition = texts.getOrDefault("partition", "");
            String offset = texts.getOrDefault("offset", "");
            return partition.matches("[0-9]{1,9}") && offset.matches("[0-9]{1,18}")
                    ? new Rejected(
                            texts.getOrDefault("connector.name", ""),
                            texts.getOrDefault("topic", ""),
                            Integer.parseInt(partition),
                            Long.parseLong(offset))
                    : null;
        }
    }

    /**
     * Finds the letters, and changes nothing.
     *
     * @param savedEnds the end offsets of the topic at the savepoint, if it existed then
     * @param undone the outputs that still have their saved offsets, and whose later records are withdrawn
     */
    LaterLetters(
            Copier copier, String pipelineId, String topic, List<Long> savedEnds, Map<String, Manifest.Output> undone) {
        this.copier = copier;
        this.cluster = copier.cluster();
        this.topic = topic;
        var handled = new HandledLetters(cluster, pipelineId, topic);
        Map<Rejected, Place> later = new HashMap<>();
        // The savepoint decides about its own letters, and an open letter needs no copy.
        Set<Rejected> covered = new HashSet<>();
        copier.read(topic, _ -> 0, cluster.ends(topic), (partition, offset, row) -> {
            if (Rejected.of(row) instanceof Rejected result
                    && undone.get(result.topic) instanceof Manifest.Output output
                    && result.offset < output.end(result.partition)) {
                boolean isLater = partition >= savedEnds.size() || offset >= savedEnds.get(partition);
                if (isLater && handled.contains(partition, offset)) {
                    later.putIfAbsent(result, new Place(partition, offset));
                } else {
                    covered.add(result);
                }
            }
        });
        later.keySet().removeAll(covered);
        needed.addAll(later.values());
    }

    int count() {
        return needed.size();
    }

    /** Appends a copy of each letter to its topic. */
    void reopen() {
        try (var appender = new Appender(cluster, topic)) {
            copier.read(topic, _ -> 0, cluster.ends(topic), (partition, offset, row) -> {
                if (needed.contains(new Place(partition, offset))) {
                    appender.accept(partition, offset, row);
                }
            });
            appender.finish();
        }
    }
}
