package io.splashdam.broker.migration;

import java.util.Map;

/** Translates the names of headers in stored records, which are never rewritten. */
public final class RenamedHeaders {
    private static final Map<String, String> PRESENT_NAMES =
            Map.of("__connect.errors.replaces.row", "__connect.errors.upsert");

    private RenamedHeaders() {}

    /** Returns the name that this release gives to a stored header. */
    public static String presentName(String stored) {
        return PRESENT_NAMES.getOrDefault(stored, stored);
    }
}
