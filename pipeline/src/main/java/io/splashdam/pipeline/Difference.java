package io.splashdam.pipeline;

import java.util.List;
import java.util.Locale;

/**
 * Says why a recalculation would give other results. Immutable.
 *
 * @param part the source, application or sink, such as {@code app.daily}
 * @param reason a sentence without a final period, such as {@code its code or settings have changed}
 * @param affected the later parts, which inherit the difference
 */
public record Difference(String part, Kind kind, String reason, List<String> affected) {

    /** Distinguishes what a difference means for the results. */
    public enum Kind {
        /** Other code or other rows apply from some record on. This is normal, and needs no answer. */
        CHANGED,
        /** A topic or a target has results that no version of the pipeline would write, or has lost some. */
        STALE,
        /** The results lack records, for example late ones. */
        INCOMPLETE,
        /** The pipeline cannot continue with its results, and refuses to start. */
        BLOCKED
    }

    /** Returns the line of the summary. */
    @Override
    public String toString() {
        if (kind == Kind.CHANGED) {
            return part + ": " + reason;
        }
        return part + " is " + kind.name().toLowerCase(Locale.ROOT) + ": " + reason
                + (affected.isEmpty() ? "" : " (affects " + String.join(", ", affected) + ")");
    }
}
