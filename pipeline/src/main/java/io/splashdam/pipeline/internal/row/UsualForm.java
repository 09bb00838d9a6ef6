package io.splashdam.pipeline.internal.row;

import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.NumberInput;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;

/** Recognizes a value that Jackson would read and write without a change. Pure. */
enum UsualForm {
    NONE(Void.class, ""),
    DOUBLE(Double.class, "12.5"),
    DATE(LocalDate.class, "\"2026-03-01\""),
    INSTANT(Instant.class, "\"2026-03-01T12:00:05.250Z\""),
    LOCAL_TIMESTAMP(LocalDateTime.class, "\"2026-03-01T12:00:05.25\""),
    ID(UUID.class, "\"0f8fad5b-d9cb-469f-a165-70867728950e\"");

    private static final String ID_FORM = "00000000-0000-0000-0000-000000000000";

    /** A double keeps every number with so many digits. */
    private static final int EXACT_DIGITS = 15;

    /** Java writes a larger double with an exponent. */
    private static final int MAX_WHOLE_DIGITS = 7;

    private final Class<?> type;
    private final String example;

    UsualForm(Class<?> type, String example) {
        this.type = type;
        this.example = example;
    }

    /** Returns {@link #NONE} also if the mapper of the application has its own form for the class. */
    static UsualForm of(Class<?> type, ObjectReader reader, ObjectWriter writer) {
        for (UsualForm form : values()) {
            if (form.type == type && form.isKeptBy(reader, writer)) {
                return form;
            }
        }
        return NONE;
    }

    private boolean isKeptBy(ObjectReader reader, ObjectWriter writer) {
        try {
            return writer.writeValueAsString(reader.readValue(example)).equals(example);
        } catch (JacksonException e) {
            return false;
        }
    }

    boolean isFormOf(PlainObject object, int field, JsonToken token) {
        byte[] json = object.bytes();
        int from = object.valueFrom(field);
        int to = object.valueTo(field);
        boolean isString = token == JsonToken.VALUE_STRING;
        return switch (this) {
            case NONE -> false;
            case DOUBLE ->
                token == JsonToken.VALUE_NUMBER_FLOAT
                        && (isShortDouble(json, from, to) || isDouble(object.text(field)));
            case DATE -> isString && SerdeFormat.isWrittenDate(json, from, to);
            case INSTANT -> isString && SerdeFormat.isWrittenInstant(json, from, to);
            case LOCAL_TIMESTAMP -> isString && SerdeFormat.isWrittenLocalDateTime(json, from, to);
            case ID -> isString && isId(json, from, to);
        };
    }

    /** Accepts {@code 12.5}, {@code 0.25} and {@code -3.0}, but not {@code 12.50}. */
    private static boolean isShortDouble(byte[] number, int from, int to) {
        int first = number[from] == '-' ? from + 1 : from;
        int point = to;
        for (int at = first; at < to; at++) {
            if (number[at] > '9') {
                return false;
            }
            point = number[at] == '.' ? at : point;
        }
        boolean isShortest = point == to - 2 || number[to - 1] != '0';
        boolean isSmall = number[first] == '0' && number[point + 1] == '0';
        return isShortest && !isSmall && point - first <= MAX_WHOLE_DIGITS && to - first - 1 <= EXACT_DIGITS;
    }

    private static boolean isDouble(String number) {
        return Double.toString(NumberInput.parseDouble(number, true)).equals(number);
    }

    private static boolean isId(byte[] text, int from, int to) {
        boolean isId = to - from == ID_FORM.length();
        for (int at = from; isId && at < to; at++) {
            byte next = text[at];
            isId = ID_FORM.charAt(at - from) == '-'
                    ? next == '-'
                    : (next >= '0' && next <= '9') || (next >= 'a' && next <= 'f');
        }
        return isId;
    }
}
