package io.splashdam.engine.task;

import io.splashdam.state.serde.Serde;
import io.splashdam.streams.kstream.Watermarks;
import org.jspecify.annotations.Nullable;

/**
 * The input of a task for one or more topics, and the format of their records.
 *
 * @param topicInLog the name of the topic as handlers and processors see it; null if it is the name in the topology
 * @param timestampAssigner sets the timestamps of the records
 * @param watermarks null if the source has no watermarks
 * @param changes decodes values that are changes of a table; null if the values are plain
 */
record TaskSource(
        @Nullable String topicInLog,
        TaskInput input,
        Serde<?> keySerde,
        Serde<?> valueSerde,
        TimestampAssigner timestampAssigner,
        @Nullable Watermarks watermarks,
        @Nullable ChangeCodec changes) {}
