package io.splashdam.broker.console;

/**
 * Describes a part of a pipeline that a failure has paused.
 *
 * @param part such as {@code app.revenue} or {@code sink.totals}
 * @param process the process in which the part has failed, such as {@code shop-1, pid 4711}
 * @param isRetrying true if the failure seems temporary, so that the part tries again by itself
 * @param record names the record that can be skipped, or is empty
 * @param topic the topic that contains this record, or empty. Partition and offset are then -1
 * @param deadLetterTopic receives the record if it is skipped
 */
public record PauseReport(
        String pipeline,
        String part,
        String process,
        String cause,
        long sinceMs,
        boolean isRetrying,
        String record,
        String topic,
        int partition,
        long offset,
        String deadLetterTopic) {}
