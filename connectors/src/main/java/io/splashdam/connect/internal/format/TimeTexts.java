package io.splashdam.connect.internal.format;

import io.splashdam.streams.engine.values.InstantText;
import java.time.Instant;
import java.time.LocalDate;

/** Writes times as the JSON of a topic has them, for the formats in modules that do not know the engine. */
public final class TimeTexts {
    private TimeTexts() {}

    public static String of(LocalDate day) {
        return InstantText.format(day);
    }

    public static String of(Instant time) {
        return InstantText.format(time);
    }

    /** Returns the date and the time of day in UTC. */
    public static String withoutZone(Instant time) {
        return InstantText.formatWithoutZone(time);
    }
}
