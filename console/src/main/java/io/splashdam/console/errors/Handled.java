package io.splashdam.console.errors;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes what one request has done.
 *
 * @param count the letters that are no longer open
 * @param written the replayed records. Letters with the same original record count once
 * @param unverified the letters that stay open because their original records no longer exist, or may have been processed since
 * @param refused the numbers of other letters that stay open, by reason
 * @param next where the next request continues, or null
 */
record Handled(
        int count,
        int written,
        int unverified,
        Map<String, Integer> refused,
        @Nullable Position next) {
    static Handled withoutReplay(int count) {
        return new Handled(count, 0, 0, Map.of(), null);
    }
}
