package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.RowTopicExtractor;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Writes each record to the topic that the user's function returns. Owned by the task's thread. */
final class DynamicTopicSink implements Operator {
    private final RowTopicExtractor topics;
    private final Function<String, TopicSink> factory;
    private final Map<String, TopicSink> sinks = new HashMap<>();

    /** @param factory creates the sink of a topic when the topic is used for the first time */
    DynamicTopicSink(RowTopicExtractor topics, Function<String, TopicSink> factory) {
        this.topics = topics;

        this.factory = factory;
    }

    @Override
    public void process(Row in) {
        sinks.computeIfAbsent(topics.topic(in), factory).process(in);
    }
}
