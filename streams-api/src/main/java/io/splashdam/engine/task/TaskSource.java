package io.splashdam.engine.task;

import io.splashdam.engine.serde.Codec;
import io.splashdam.streams.kstream.Watermarks;
import org.jspecify.annotations.Nullable;

/**
 * The input of a task for one or more topics, and the format of their records.
 *
 * @param topicInLog the name of the topic as handlers and processors see it
 * @param timestampAssigner sets the timestamps of the records
 * @param watermarks null if the source has no watermarks
 * @param changes decodes values that are changes of a table; null if the values are plain
 */
record TaskSource(
        String topicInLog,
        TaskInput input,
        Codec<?> keySerde,
        Codec<?> valueSerde,
        TimestampAssigner timestampAssigner,
        @Nullable Watermarks watermarks,
        @Nullable ChangeCodec changes) {}
