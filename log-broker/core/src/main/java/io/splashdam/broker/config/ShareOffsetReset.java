package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import java.time.Duration;
import java.time.format.DateTimeParseException;

/** Says where a share group starts in a partition that it has not read yet: {@code share.auto.offset.reset}. */
public sealed interface ShareOffsetReset {
    /** Starts at the log start offset. */
    record Earliest() implements ShareOffsetReset {}

    /** Starts at the end of the partition. */
    record Latest() implements ShareOffsetReset {}

    /** Starts at the first record that is at most this old, or at the end of the partition if there is none. */
    record ByDuration(long durationMs) implements ShareOffsetReset {}

    /**
     * Parses the value of the setting.
     *
     * @throws ConfigException if the value is invalid
     */
    static ShareOffsetReset parse(String text) {
        return switch (text) {
            case "earliest" -> new Earliest();
            case "latest" -> new Latest();
            default -> parseDuration(text);
        };
    }

    private static ByDuration parseDuration(String text) {
        String prefix = "by_duration:";
        try {
            if (text.startsWith(prefix)) {
                Duration duration = Duration.parse(text.substring(prefix.length()));
                if (!duration.isNegative()) {
                    return new ByDuration(duration.toMillis());
                }
            }
        } catch (DateTimeParseException | ArithmeticException e) {
            // The exception is thrown below.
        }
        throw new ConfigException(
                GroupSettings.SHARE_AUTO_OFFSET_RESET.name(),
                text,
                "expected earliest, latest, or a duration such as by_duration:PT1H");
    }
}
