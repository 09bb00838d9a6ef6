package io.splashdam.engine.task;

import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.RowTopicExtractor;
import io.splashdam.engine.operator.TaskProgress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Writes each record to the topic that the user's function returns. Owned by the task's thread. */
final class DynamicTopicSink implements Operator {
    private final RowTopicExtractor topics;
    private final TaskProgress taskProgress;
    private final Function<String, TopicSink> factory;
    private final Map<String, TopicSink> sinks = new HashMap<>();
    private final RecordBatch single = new RecordBatch();

    /** @param factory creates the sink of a topic when the topic is used for the first time */
    DynamicTopicSink(RowTopicExtractor topics, TaskProgress taskProgress, Function<String, TopicSink> factory) {
        this.topics = topics;
        this.taskProgress = taskProgress;
        this.factory = factory;
    }

    @Override
    public void process(RecordBatch in) {
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            String topic = topics.topic(taskProgress, in, row);
            single.viewRow(in, row);
            sinks.computeIfAbsent(topic, factory).process(single);
        }
    }
}
