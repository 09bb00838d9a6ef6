package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.row.KeyTypes;
import io.splashdam.pipeline.internal.row.TopicWriters;
import io.splashdam.pipeline.internal.task.SinkDecoder;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the keys and values of a topic to texts. Only the serdes of the candidate are known. Used by one thread. */
final class RecordTexts {
    private final SinkDecoder decoder;
    private final Side keys;
    private final Side values;

    /** Describes how the keys or the values are written. */
    private record Side(List<SerdeFormat> formats, KeyTypes types) {
        Side(List<SerdeFormat> formats) {
            this(formats, new KeyTypes(formats));
        }
    }

    RecordTexts(TopicWriters writers, SinkDecoder decoder) {
        this.decoder = decoder;
        this.keys = new Side(writers.keys());
        this.values = new Side(writers.values());
    }

    /** Returns the form in which a value is compared, so that the id of its schema does not count. */
    byte @Nullable [] withoutSchema(byte @Nullable [] value) {
        return value == null ? null : withoutSchema(value, values);
    }

    private byte[] withoutSchema(byte[] bytes, Side side) {
        try {
            return side.types.isBinary() ? bytes : decoder.withoutSchema(bytes);
        } catch (IOException e) {
            throw new PipelineException(
                    PipelineException.Reason.FAILED, "a result cannot be decoded: " + e.getMessage(), e);
        }
    }

    @Nullable
    String key(byte @Nullable [] key) {
        return key == null ? null : text(withoutSchema(key, keys), keys);
    }

    /** @param value a result of {@link #withoutSchema(byte[])} */
    @Nullable
    String value(byte @Nullable [] value) {
        return value == null ? null : text(value, values);
    }

    private static String text(byte[] bytes, Side side) {
        Optional<String> text =
                side.types.isBinary() ? Optional.empty() : plainText(bytes).map(side.types::unquote);
        return text.or(() -> side.formats.stream()
                        .flatMap(format -> read(format, bytes).stream())
                        .findFirst())
                .or(() -> plainText(bytes))
                .orElseGet(() -> "0x" + HexFormat.of().formatHex(bytes));
    }

    private static Optional<String> plainText(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString())
                    .filter(text -> text.chars()
                            .noneMatch(next -> Character.isISOControl(next) && !Character.isWhitespace(next)));
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** The live version may have written another type. */
    private static Optional<String> read(SerdeFormat format, byte[] bytes) {
        try {
            return Optional.of(format.read(bytes))
                    .filter(read -> !(read instanceof byte[]))
                    .map(Object::toString);
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }
}
