package org.example.dropin.random;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Creates serdes of the application's own. They put a tag before the text, which shows in an output which serde the
 * library has chosen.
 */
final class Tagged {
    static final Serde<String> TEXT = serde(text -> text);
    static final Serde<Long> COUNT = serde(Long::valueOf);

    /** Turns null into text and bytes, and some texts and bytes into null. */
    static final Serde<String> CONVERTING_NULL = Serdes.serdeFrom(
            (topic, text) -> Functions.hash(text, 1, 5) == 0 && text != null
                    ? null
                    : String.valueOf(text).getBytes(StandardCharsets.UTF_8),
            (topic, bytes) -> {
                String text = bytes == null ? "absent" : new String(bytes, StandardCharsets.UTF_8);
                return bytes != null && Functions.hash(text, 2, 5) == 0 ? null : text;
            });

    /** One loses the marks of mappers, and the other one appends the topic to values. Both preserve keys. */
    static final List<Serde<String>> INEXACT = List.of(
            serde(text -> text.replace("'", "")),
            Serdes.serdeFrom(
                    TEXT.serializer(),
                    (topic, bytes) -> appendTopic(TEXT.deserializer().deserialize(topic, bytes), topic)));

    static final String TAG = "~";

    private Tagged() {}

    static String withoutTag(String text) {
        return text != null && text.startsWith(TAG) ? text.substring(TAG.length()) : text;
    }

    /** Kafka Streams reads the records without a match from another store of a join than Splashdam does. */
    private static String appendTopic(String text, String topic) {
        boolean isOfJoin = topic.matches("(?i).*(join|outer).*-changelog");
        return text == null || !text.contains("v") ? text : text + Functions.hash(isOfJoin ? "" : topic, 0, 100);
    }

    private static <T> Serde<T> serde(Function<String, T> parse) {
        return Serdes.serdeFrom(
                (topic, value) -> value == null ? null : (TAG + value).getBytes(StandardCharsets.UTF_8),
                (topic, bytes) ->
                        bytes == null ? null : parse.apply(withoutTag(new String(bytes, StandardCharsets.UTF_8))));
    }
}
