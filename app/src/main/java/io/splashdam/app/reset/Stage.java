package io.splashdam.app.reset;

import io.splashdam.connect.plugin.PluginDefinition;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An application or a connector of a pipeline, with its topics.
 *
 * @param id the application id, or the name of a connector
 * @param reads all topics that it reads
 * @param writes the topics that it writes, without the one for dead letters
 * @param advice what the user has to do or know if it is reset; may be empty
 * @param application null for a connector
 * @param plugin null unless it is a connector of Kafka Connect
 */
record Stage(
        Kind kind,
        String id,
        Set<String> reads,
        Set<String> writes,
        @Nullable String deadLetters,
        String advice,
        @Nullable Application application,
        @Nullable PluginDefinition plugin) {
    Stage(
            Kind kind,
            String id,
            Set<String> reads,
            Set<String> writes,
            @Nullable String deadLetters,
            String advice,
            @Nullable Application application) {
        this(kind, id, reads, writes, deadLetters, advice, application, null);
    }

    enum Kind {
        SOURCE,
        APPLICATION,
        SINK
    }

    /**
     * Holds what only applications have.
     *
     * @param tables the inputs that are read as tables, which need all their records
     * @param globals the topics of global stores, which have no offsets
     * @param internalTopics the names that the topology gives its internal topics; null if the topology is unknown
     */
    record Application(
            Set<String> tables,
            Set<String> globals,
            @Nullable Set<String> internalTopics,
            Path stateDirectory) {}

    boolean isWriterOf(String topic) {
        return writes.contains(topic) || topic.equals(deadLetters);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + id;
    }
}
