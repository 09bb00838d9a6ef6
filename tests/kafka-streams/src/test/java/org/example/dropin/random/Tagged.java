package org.example.dropin.random;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;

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

    /** Loses the marks of mappers, appends the topic, or passes a text through a header. All of them preserve keys. */
    static final List<Serde<String>> INEXACT = List.of(
            inexact((topic, headers, text) -> text.replace("'", ""), (topic, headers, text) -> text),
            inexact((topic, headers, text) -> text, (topic, headers, text) -> text + Functions.hash(topic, 0, 100)),
            inexact(Tagged::addHeader, Tagged::appendHeader));

    static final String TAG = "~";

    private Tagged() {}

    static String withoutTag(String text) {
        return text != null && text.startsWith(TAG) ? text.substring(TAG.length()) : text;
    }

    /** Changes a text that is written or has been read. */
    private interface Change {
        String apply(String topic, Headers headers, String text);

        default String applyToValue(String topic, Headers headers, String text) {
            return text == null || !text.contains("v") ? text : apply(topic, headers, text);
        }
    }

    private static String addHeader(String topic, Headers headers, String text) {
        if (!topic.endsWith("-changelog")) {
            headers.remove("h").add("h", new byte[] {(byte) ('a' + Functions.hash(text, 0, 26))});
        }
        return text;
    }

    private static String appendHeader(String topic, Headers headers, String text) {
        Header header = topic.endsWith("-changelog") ? null : headers.lastHeader("h");
        return header == null ? text : text + new String(header.value(), StandardCharsets.UTF_8);
    }

    private static Serde<String> inexact(Change onWrite, Change onRead) {
        Serializer<String> serializer = new Serializer<>() {
            @Override
            public byte[] serialize(String topic, String text) {
                return serialize(topic, new RecordHeaders(), text);
            }

            @Override
            public byte[] serialize(String topic, Headers headers, String text) {
                return TEXT.serializer().serialize(topic, onWrite.applyToValue(topic, headers, text));
            }
        };
        return Serdes.serdeFrom(serializer, new Deserializer<>() {
            @Override
            public String deserialize(String topic, byte[] bytes) {
                return deserialize(topic, new RecordHeaders(), bytes);
            }

            @Override
            public String deserialize(String topic, Headers headers, byte[] bytes) {
                return onRead.applyToValue(topic, headers, TEXT.deserializer().deserialize(topic, bytes));
            }
        });
    }

    private static <T> Serde<T> serde(Function<String, T> parse) {
        return Serdes.serdeFrom(
                (topic, value) -> value == null ? null : (TAG + value).getBytes(StandardCharsets.UTF_8),
                (topic, bytes) ->
                        bytes == null ? null : parse.apply(withoutTag(new String(bytes, StandardCharsets.UTF_8))));
    }
}
