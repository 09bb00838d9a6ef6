package io.splashdam.pipeline.task;

import io.splashdam.pipeline.row.TopicWriters;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the writers from which the sinks of a runner take the classes of their topics. Thread-safe. */
public final class SinkClasses {
    private final Map<String, TopicWriters> byTopic = new ConcurrentHashMap<>();

    /** Must be called before a sink of the topic starts. */
    public void add(String topic, TopicWriters writers) {
        byTopic.put(topic, writers);
    }

    TopicWriters writersOf(String topic) {
        return byTopic.getOrDefault(topic, TopicWriters.NONE);
    }
}
