package io.splashdam.pipeline.internal.migration;

import io.splashdam.pipeline.internal.migration.SourceMigration.Migrated;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.task.AdoptedRecords;
import io.splashdam.pipeline.internal.task.AdoptedRecords.Line;
import io.splashdam.pipeline.internal.task.TopicHistory;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds out which sources have written the records of a topic of format 2. A source whose records cannot be told from those of
 * another writer gets none of them, and is not read again unasked. Used by one thread.
 *
 * @param sources the migrated sources of the topic, by their names
 * @param writerCount the number of all parts that write the topic, or have written it
 * @param isShared true if the topic has had records of an unknown writer at the first start
 */
record Adoption(Request request, String topic, Map<String, Migrated> sources, long writerCount, boolean isShared) {
    AdoptedRecords records() {
        Set<String> unclear = new TreeSet<>();
        boolean isOnlyWriter = writerCount == 1;
        return new AdoptedRecords(
                request.cluster().logClient().topicId(topic),
                request.cluster().ends(topic),
                isOnlyWriter ? Map.of() : writersByFile(unclear),
                isOnlyWriter ? sources.values().iterator().next().writer() : "",
                writerOfOthers(unclear),
                unclear);
    }

    /** A name belongs to a source if no other source has it, and the topic has each of its lines at most once. */
    private Map<String, String> writersByFile(Set<String> unclear) {
        Set<String> distinct = namesWithoutRepeatedLines();
        Set<String> claimed = new HashSet<>();
        sources.values()
                .forEach(source -> source.files().stream()
                        .filter(file -> !claimed.add(file))
                        .forEach(distinct::remove));

        Map<String, String> writers = new HashMap<>();
        sources.forEach((name, source) -> source.files().forEach(file -> {
            if (distinct.contains(file)) {
                writers.put(file, source.writer());
            } else {
                unclear.add(name);
            }
        }));
        return writers;
    }

    private Set<String> namesWithoutRepeatedLines() {
        Map<String, BitSet> linesByName = new HashMap<>();
        Set<String> repeated = new HashSet<>();
        new TopicHistory(request.cluster().logClient(), request.pipelineId(), topic).read(0, record -> {
            if (Line.of(record) instanceof Line line) {
                BitSet lines = linesByName.computeIfAbsent(line.file(), any -> new BitSet());
                if (lines.get(line.number())) {
                    repeated.add(line.file());
                }
                lines.set(line.number());
            }
            return true;
        });
        Set<String> names = new HashSet<>(linesByName.keySet());
        names.removeAll(repeated);
        return names;
    }

    /** The records without a line belong to a source if all other writers are known to write only lines. */
    private String writerOfOthers(Set<String> unclear) {
        List<String> candidates = sources.entrySet().stream()
                .filter(source -> source.getValue().hasRecordsWithoutLine())
                .map(Map.Entry::getKey)
                .toList();
        if (candidates.size() == 1 && writerCount == sources.size() && !isShared) {
            return Objects.requireNonNull(sources.get(candidates.getFirst())).writer();
        }
        unclear.addAll(candidates);
        return "";
    }
}
