package io.splashdam.streams.engine.delay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.values.SealedTypes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys or the values of dead letters. An output topic loses the classes of declared types and of rankings, so
 * a header keeps them. Owned by the task's thread.
 *
 * <pre>
 *   0 tag      the bytes of the letter, which a user may edit, follow the tag
 *   1 bytes    replace those of the letter
 * </pre>
 */
record LetterCodec(String header, Codec<?> codec, boolean losesTypes) {
    private static final byte TAG = 0;
    private static final byte WHOLE = 1;
    private static final Pattern CLASS_NAME = Pattern.compile("^\\{\"" + SealedTypes.PROPERTY + "\":\"[^\"]*\",?");

    static LetterCodec of(String side, Serde<?> serde, String topic) {
        Codec<?> codec = Codecs.forTopic(serde, topic);
        Codec<?> plain = Codecs.withoutWindow(codec);
        boolean losesTypes =
                serde instanceof RowSerde || !plain.forOutput().format().equals(plain.format());
        return new LetterCodec("splashdam.retry." + side + ".type", codec, losesTypes);
    }

    void addType(Field field, Headers headers) {
        headers.remove(header);
        if (losesTypes && !field.isNull() && !(field.get() instanceof String)) {
            byte[] typed = field.toArray(codec, new ByteSink(64));
            byte[] written = withoutClassName(field.toArray(codec.forOutput(), new ByteSink(64)));
            int tagBytes = typed.length - written.length;
            boolean isTag = tagBytes > 0 && Arrays.equals(typed, tagBytes, typed.length, written, 0, written.length);
            int length = isTag ? tagBytes : typed.length;
            ByteBuffer type = ByteBuffer.allocate(1 + length).put(isTag ? TAG : WHOLE);
            headers.add(header, type.put(typed, 0, length).array());
        }
    }

    /** Removes the first field of the JSON of a sealed type. The tag names the same class, whose reader ignores the field. */
    private static byte[] withoutClassName(byte[] json) {
        return CLASS_NAME
                .matcher(new String(json, ISO_8859_1))
                .replaceFirst("{")
                .getBytes(ISO_8859_1);
    }

    /** Returns the field as the step has received it, and removes the header. */
    Field read(byte @Nullable [] written, Headers headers) {
        codec.setHeaders(new RecordHeaders(headers));
        Header type = headers.lastHeader(header);
        headers.remove(header);
        if (written == null || type == null || !losesTypes) {
            return Field.of(written, codec);
        }
        ByteSink typed = new ByteSink(64);
        typed.write(type.value(), 1, type.value().length - 1);
        typed.write(written, 0, type.value()[0] == TAG ? written.length : 0);
        return Field.of(typed.array(), 0, typed.size(), codec);
    }
}
