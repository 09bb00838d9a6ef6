package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowTopicExtractor;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Writes each record to the topic that the user's function returns. Owned by the task's thread. */
final class DynamicTopicSink implements Operator {
    private final String name;
    private final FailurePolicy policy;
    private final RowTopicExtractor topics;
    private final Function<String, TopicSink> factory;
    private final Map<String, TopicSink> sinks = new HashMap<>();

    /** @param factory creates the sink of a topic when the topic is used for the first time */
    DynamicTopicSink(String name, FailurePolicy policy, RowTopicExtractor topics, Function<String, TopicSink> factory) {
        this.name = name;
        this.policy = policy;
        this.topics = topics;
        this.factory = factory;
    }

    @Override
    public void process(Row in) {
        String topic;
        try {
            topic = topics.topic(in);
        } catch (Exception e) {
            policy.skipOrFail(name, in, e);
            return;
        }
        sinks.computeIfAbsent(topic, factory).process(in);
    }
}
