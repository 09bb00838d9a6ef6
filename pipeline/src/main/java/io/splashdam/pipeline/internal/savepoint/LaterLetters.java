package io.splashdam.pipeline.internal.savepoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.savepoint.HandledLetters.Place;
import io.splashdam.streams.engine.operator.Row;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the dead letters that sinks have written after a savepoint (docs/internals/design/backups.md). Those of earlier results are opened
 * again, because a rollback undoes their replays. Those of undone results are dismissed, because these results are calculated again. Used once,
 * by one thread.
 */
final class LaterLetters {
    private static final String PREFIX = "__connect.errors.";

    private final Copier copier;
    private final Cluster cluster;
    private final String topic;
    private final HandledLetters handled;

    /** The first letter of each rejected result that has no open letter. */
    private final Set<Place> needed = new HashSet<>();

    /** The open letters of undone results. */
    private final Set<Place> obsolete = new HashSet<>();

    /** Identifies a result that a sink has rejected. An earlier rollback may have copied its letter. */
    private record Rejected(String sink, String topic, String topicId, int partition, long offset) {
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
                            texts.getOrDefault("topic.id", ""),
                            Integer.parseInt(partition),
                            Long.parseLong(offset))
                    : null;
        }
    }

    /**
     * Finds the letters, and changes nothing.
     *
     * @param savedEnds the end offsets of the topic at the savepoint, if it existed then
     * @param undone the offsets from which the records of each output are withdrawn, by the id of its topic. A missing one is 0.
     *     The name of a topic stands for the letters without an id
     */
    LaterLetters(Copier copier, String pipelineId, String topic, List<Long> savedEnds, Map<String, List<Long>> undone) {
        this.copier = copier;
        this.cluster = copier.cluster();
        this.topic = topic;
        this.handled = new HandledLetters(cluster, pipelineId, topic);
        Map<Rejected, Place> later = new HashMap<>();
        // The savepoint decides about its own letters, and an open letter needs no copy.
        Set<Rejected> covered = new HashSet<>();
        copier.read(topic, _ -> 0, cluster.ends(topic), (partition, offset, row) -> {
            if (!(Rejected.of(row) instanceof Rejected result
                    && undone.get(result.topicId.isEmpty() ? result.topic : result.topicId)
                            instanceof List<Long> from)) {
                return;
            }
            if (isBehind(from, result.partition, result.offset)) {
                if (!handled.contains(partition, offset)) {
                    obsolete.add(new Place(partition, offset));
                }
            } else if (isBehind(savedEnds, partition, offset) && handled.contains(partition, offset)) {
                later.putIfAbsent(result, new Place(partition, offset));
            } else {
                covered.add(result);
            }
        });
        later.keySet().removeAll(covered);
        needed.addAll(later.values());
    }

    private static boolean isBehind(List<Long> ends, int partition, long offset) {
        return partition >= ends.size() || offset >= ends.get(partition);
    }

    int neededCount() {
        return needed.size();
    }

    int obsoleteCount() {
        return obsolete.size();
    }

    void dismiss() {
        handled.dismiss(obsolete);
    }

    /** Appends a copy of each needed letter to its topic. */
    void reopen() {
        if (needed.isEmpty()) {
            return;
        }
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
