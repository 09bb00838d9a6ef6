package io.splashdam.pipeline.internal.reset;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The position at which the applications start to read their inputs. */
public record Start(@Nullable Instant time, String text) {
    public static final Start BEGINNING = new Start(null, "its beginning");
    public static final Start END = new Start(null, "its end");

    /** Returns the position of a time. Without a time, it returns the end or the beginning. */
    public static Start of(@Nullable Instant time, boolean isLatest) {
        if (time != null) {
            return new Start(time, time.toString());
        }
        return isLatest ? END : BEGINNING;
    }
}
