package io.splashdam.streams.engine.task;

import io.splashdam.broker.console.WindowedKeys;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StandardCodecs;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Describes the key of a record for the report on hot keys. It has no state, and runs on the thread of the task. */
final class KeyText {
    private static final int MAX_SHOWN_KEY_BYTES = 100;

    private KeyText() {}

    /** Shows the key as a number, as text or in hexadecimal. A key without bytes can be serialized, because its codec has kept it. */
    static String of(Field read, Codec<?> codec) {
        Field key = read.isNull() || read.length() >= 0 ? read : read.serialized(codec, new ByteSink(0));
        int length = Math.min(key.length(), MAX_SHOWN_KEY_BYTES);
        if (length <= 0) {
            return "";
        }
        if ((codec.equals(StandardCodecs.LONG) && length == Long.BYTES)
                || (codec.equals(StandardCodecs.INTEGER) && length == Integer.BYTES)) {
            return String.valueOf(key.get());
        }
        String windowed = WindowedKeys.describe(key.bytes(), key.at(), key.at() + length);
        String text = windowed != null ? windowed : new String(key.bytes(), key.at(), length, StandardCharsets.UTF_8);
        return text.chars().anyMatch(Character::isISOControl)
                ? "0x" + HexFormat.of().formatHex(key.bytes(), key.at(), key.at() + length)
                : "'" + text + "'";
    }
}
