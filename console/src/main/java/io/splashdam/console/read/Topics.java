package io.splashdam.console.read;

import io.splashdam.broker.cluster.TopicImage;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Gives the console the topics of a log: those of its broker, or those of a pipeline on any Kafka cluster. Thread-safe. */
public interface Topics {
    /**
     * Holds the settings in effect that matter for a writer.
     *
     * @param isUnforced true if the topic has {@code durability=os}
     */
    record Limits(boolean isCompacted, int maxMessageBytes, boolean isUnforced) {}

    /** Returns null if there is no such topic. */
    @Nullable
    TopicImage find(String name);

    /** Returns a reader that calls {@code rest} from time to time, with the number of bytes that it has read since. */
    TopicReader open(TopicImage topic, IntConsumer rest);

    Limits limits(TopicImage topic);

    /** Creates a topic with one partition unless it exists. */
    void createIfAbsent(String name, Map<String, String> settings);

    long nowMs();
}
