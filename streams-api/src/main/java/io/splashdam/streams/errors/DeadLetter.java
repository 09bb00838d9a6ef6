package io.splashdam.streams.errors;

import io.splashdam.streams.errors.internals.DefaultErrorHandlerContext;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The record that goes to a dead-letter topic: what was read, byte for byte, with its headers and some that say where and why, named as
 * Kafka Streams names them (KIP-1034).
 */
public final class DeadLetter {
    /** The setting that names the topic; without it the handlers of this package write none. */
    public static final String TOPIC_SETTING = "errors.dead.letter.queue.topic.name";

    public static final String EXCEPTION = "__streams.errors.exception";
    public static final String STACKTRACE = "__streams.errors.stacktrace";
    public static final String MESSAGE = "__streams.errors.message";
    public static final String TOPIC = "__streams.errors.topic";
    public static final String PARTITION = "__streams.errors.partition";
    public static final String OFFSET = "__streams.errors.offset";

    /**
     * The file and line of a record that a source has read from a file, such as {@code orders.csv line 17}. Other letters,
     * and those of Kafka Streams, do not have this header.
     */
    public static final String PLACE = "__streams.errors.place";

    private DeadLetter() {}

    /** Name of the topic in an application's settings; null when there is none. */
    static @Nullable String topic(Map<String, ?> configs) {
        Object topic = configs.get(TOPIC_SETTING);
        return topic == null ? null : topic.toString();
    }

    /** None without a topic. */
    public static List<ProducerRecord<byte[], byte[]>> of(
            @Nullable String topic, ErrorHandlerContext context, Exception exception) {
        if (topic == null) {
            return List.of();
        }
        Long timestamp = context.timestamp() < 0 ? null : context.timestamp();
        return List.of(new ProducerRecord<>(
                topic, null, timestamp, context.sourceRawKey(), context.sourceRawValue(), headers(context, exception)));
    }

    /** The headers of the record, and those that say where and why. */
    public static Headers headers(ErrorHandlerContext context, Exception exception) {
        StringWriter stacktrace = new StringWriter();
        exception.printStackTrace(new PrintWriter(stacktrace));
        Headers headers = new RecordHeaders(List.of(context.headers().toArray()))
                .add(EXCEPTION, bytes(exception.getClass().getName()))
                .add(MESSAGE, bytes(exception.getMessage()))
                .add(STACKTRACE, bytes(stacktrace.toString()))
                .add(TOPIC, bytes(context.topic()))
                .add(PARTITION, bytes(Integer.toString(context.partition())))
                .add(OFFSET, bytes(Long.toString(context.offset())));
        if (context instanceof DefaultErrorHandlerContext known && known.place() != null) {
            headers.add(PLACE, bytes(known.place()));
        }
        return headers;
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
