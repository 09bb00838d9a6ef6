package io.splashdam.streams.engine.changes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.task.PartitionHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds out whether a store holds classes of {@code withTypes}. It reads the whole changelog, because a sample could miss
 * a rare class in the keys, whose entries would then be lost without an error. Used by one thread.
 */
final class HeldClasses {
    private final LogClient logClient;
    private final String applicationId;
    private final Map<String, Boolean> answers = new HashMap<>();

    HeldClasses(LogClient logClient, String applicationId) {
        this.logClient = logClient;
        this.applicationId = applicationId;
    }

    /** Returns true if a key or a value in the changelog of a store names one of the classes. */
    boolean holdsAny(String store, Set<String> classes) {
        String changelog = EngineConfig.changelogTopic(applicationId, store);
        return answers.computeIfAbsent(
                store + classes,
                any -> IntStream.range(0, logClient.partitionCount(changelog))
                        .anyMatch(partition -> contains(changelog, partition, new NameFinder(classes))));
    }

    private boolean contains(String changelog, int partition, NameFinder names) {
        try (ChangelogReader reader = logClient.changelog(changelog, partition)) {
            long at = reader.beginningOffset();
            while (at < reader.endOffset() && !names.isFound) {
                at = Math.max(reader.read(at, names), reader.beginningOffset());
            }
        }
        return names.isFound;
    }

    private static final class NameFinder implements ChangelogReader.RecordReceiver {
        private final List<String> marks = new ArrayList<>();
        boolean isFound;

        NameFinder(Set<String> classes) {
            for (String each : classes) {
                String name = new String(each.getBytes(UTF_8), ISO_8859_1);
                marks.add(PartitionHash.KEY_TAG + name + ":");
                marks.add("\377" + name + ":");
                // JSON names the members of sealed types.
                marks.add("\"@type\":\"" + name.replaceFirst(".*[.$]", "") + "\"");
            }
        }

        @Override
        public void accept(
                long timestampMs, byte[] key, int keyAt, int keyLength, byte[] value, int valueAt, int valueLength) {
            isFound = isFound || hasMark(key, keyAt, keyLength) || hasMark(value, valueAt, valueLength);
        }

        private boolean hasMark(byte[] bytes, int at, int length) {
            return length > 0 && marks.stream().anyMatch(new String(bytes, at, length, ISO_8859_1)::contains);
        }
    }
}
