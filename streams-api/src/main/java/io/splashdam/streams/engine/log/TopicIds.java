package io.splashdam.streams.engine.log;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers the ids of topics, to notice when one is deleted and created again. Thread-safe. */
public final class TopicIds {
    private final LogClient logClient;
    private final Map<String, String> ids = new ConcurrentHashMap<>();

    /** Creates an object that knows no topic yet. */
    public TopicIds(LogClient logClient) {
        this.logClient = logClient;
    }

    /** Returns the id that a topic had at the first call for it. Only that call asks the log. */
    public String remember(String topic) {
        return ids.computeIfAbsent(topic, logClient::topicId);
    }

    /** Returns the remembered topics. */
    public Set<String> topics() {
        return ids.keySet();
    }

    /** Asks the log whether another topic has taken the name of the remembered one. */
    public boolean isCreatedAgain(String topic) {
        String id = logClient.topicId(topic);
        return !id.isEmpty() && !id.equals(ids.getOrDefault(topic, id));
    }
}
