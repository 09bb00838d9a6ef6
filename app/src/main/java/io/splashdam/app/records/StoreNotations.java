package io.splashdam.app.records;

import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.Notation;
import io.splashdam.streams.engine.changes.StoreDefinition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how the keys and values of a store are printed, by its definition.
 *
 * @param schemas returns the notation for a serde with a schema, given the one for other bytes
 */
record StoreNotations(StoreDefinition definition, UnaryOperator<Notation> schemas) {
    private static final Pattern WINDOWED = Pattern.compile("(.*) in windows of (?:sessions|(\\d+) ms|(calendar .*))");

    private static final Map<String, ByteFormat> BY_SERDE = Map.of(
            "StringSerde", ByteFormat.UTF8,
            "UUIDSerde", ByteFormat.UTF8,
            "IntegerSerde", ByteFormat.INT,
            "LongSerde", ByteFormat.LONG,
            "DoubleSerde", ByteFormat.DOUBLE);

    /** Matches the tag of a declared type (docs/internals/design/serialization.md). */
    private static final Pattern TAG = Pattern.compile("\377(?:key of )?([\\w.$]{3,}):");

    private static final Map<String, Notation> BY_TAG =
            Map.of("long", ByteFormat.LONG, "integer", ByteFormat.INT, "double", ByteFormat.DOUBLE);

    /** Prints text as it is, and other bytes as hexadecimal digits after {@code 0x}. */
    private static final Notation UNKNOWN = new Notation() {
        @Override
        public byte[] print(byte[] bytes) {
            return value(bytes).toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object value(byte[] bytes) {
            Matcher tag = TAG.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
            if (tag.lookingAt()) {
                Notation body = BY_TAG.getOrDefault(tag.group(1), this);
                return body.value(Arrays.copyOfRange(bytes, tag.end(), bytes.length));
            }
            return ByteFormat.UTF8.value(bytes) instanceof String text
                            && text.chars().noneMatch(Character::isISOControl)
                    ? text
                    : "0x" + HexFormat.of().formatHex(bytes);
        }
    };

    /** Returns the window of a window or session store's changelog, or null for other stores. */
    @Nullable
    KeyWindow storeWindow() {
        // The windows of a calendar have no fixed size, so only their start is printed.
        boolean isCalendar = definition.get(StoreDefinition.WINDOWS).startsWith("calendar ");
        String size = isCalendar ? "" : definition.get(StoreDefinition.WINDOW_SIZE);
        return switch (definition.get(StoreDefinition.KIND)) {
            case "window" ->
                KeyWindow.ofSize(size.isEmpty() ? 0 : Long.parseLong(size)).inChangelog();
            case "session" -> KeyWindow.SESSION;
            default -> null;
        };
    }

    boolean isVersioned() {
        return definition.get(StoreDefinition.KIND).equals("versioned");
    }

    /** Returns true if operators use formats of their own in this store, around the bytes of the serdes. */
    boolean isInternal() {
        return definition.get(StoreDefinition.KIND).equals(StoreDefinition.BUFFER)
                || definition.get(StoreDefinition.VALUES).contains("MessageSerde");
    }

    /** Returns the notation of the keys without {@link #storeWindow}. {@code given} replaces that of the serde. */
    Notation keys(@Nullable ByteFormat given) {
        return of(StoreDefinition.KEYS, given);
    }

    Notation values(@Nullable ByteFormat given) {
        return of(StoreDefinition.VALUES, given);
    }

    private Notation of(String field, @Nullable ByteFormat given) {
        return ofSerde(isInternal() ? "" : definition.get(field), given);
    }

    private Notation ofSerde(String serde, @Nullable ByteFormat given) {
        Matcher windowed = WINDOWED.matcher(serde);
        if (windowed.matches()) {
            String size = windowed.group(3) != null ? "0" : windowed.group(2);
            return (size == null ? KeyWindow.SESSION : KeyWindow.ofSize(Long.parseLong(size)))
                    .around(ofSerde(windowed.group(1), given));
        }
        if (given == null && serde.matches("(generic )?(Avro|Protobuf|JSON Schema)")) {
            return schemas.apply(UNKNOWN);
        }
        Notation known = given != null ? given : serde.startsWith("JSON of ") ? ByteFormat.JSON : BY_SERDE.get(serde);
        return known != null ? known : UNKNOWN;
    }
}
