package io.splashdam.pipeline.internal.move;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which settings the copy of a topic gets. The defaults of the new cluster apply, unless they would refuse, change or delete
 * records that the original keeps. Pure.
 *
 * @param own the settings that were set for the original, or that the pipeline declares
 * @param effective all settings of the original, including the defaults of its brokers
 */
record CopiedSettings(Map<String, String> own, Map<String, String> effective) {
    static final String CLEANUP = "cleanup.policy";
    static final String RETENTION_MS = "retention.ms";

    private static final String MAX_BYTES = "max.message.bytes";
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final String BEFORE_MAX_MS = "message.timestamp.before.max.ms";
    private static final String AFTER_MAX_MS = "message.timestamp.after.max.ms";

    /** The settings whose greater values keep or accept more records. A negative value is unlimited. */
    private static final List<String> LIMITS = List.of(
            RETENTION_MS,
            "retention.bytes",
            "min.compaction.lag.ms",
            "delete.retention.ms",
            MAX_BYTES,
            BEFORE_MAX_MS,
            AFTER_MAX_MS);

    /** Covers the headers of a batch and of its record. */
    private static final long BATCH_OVERHEAD_BYTES = 128;

    /** Returns a copy in which some settings are set for the topic. */
    CopiedSettings with(Map<String, String> settings) {
        return new CopiedSettings(merged(own, settings), merged(effective, settings));
    }

    private static Map<String, String> merged(Map<String, String> earlier, Map<String, String> later) {
        Map<String, String> all = new TreeMap<>(earlier);
        all.putAll(later);
        return all;
    }

    /** Returns for how long the topic keeps its records, or {@link Long#MAX_VALUE}. */
    long retentionMs() {
        return effective.getOrDefault(CLEANUP, "delete").contains("delete")
                ? limit(effective, RETENTION_MS)
                : Long.MAX_VALUE;
    }

    /** Returns the settings that a copy needs in addition, if it has these effective settings. */
    Map<String, String> missingIn(Map<String, String> ofCopy) {
        Map<String, String> missing = new TreeMap<>();
        effective.forEach((key, value) -> {
            boolean isNeeded = LIMITS.contains(key)
                    ? limit(ofCopy, key) < limit(effective, key)
                    : (key.equals(CLEANUP) || key.equals(TIMESTAMP_TYPE)) && !value.equals(ofCopy.get(key));
            if (isNeeded) {
                missing.put(key, value);
            }
        });
        return missing;
    }

    /**
     * Returns the changes with which a copy accepts the existing records as they are. A record may have fitted only with its
     * compression, and its timestamp may have been recent when it was written.
     *
     * @param ofCopy the effective settings of the copy
     */
    static Map<String, String> whileWriting(Map<String, String> ofCopy, Content content, long nowMs) {
        Map<String, String> changes = new TreeMap<>();
        if (!ofCopy.getOrDefault(TIMESTAMP_TYPE, "CreateTime").equals("CreateTime")) {
            changes.put(TIMESTAMP_TYPE, "CreateTime");
        }
        if (limit(ofCopy, BEFORE_MAX_MS) < Long.MAX_VALUE) {
            changes.put(BEFORE_MAX_MS, String.valueOf(Long.MAX_VALUE));
        }
        if (limit(ofCopy, AFTER_MAX_MS) < content.newestMs - nowMs) {
            changes.put(AFTER_MAX_MS, String.valueOf(Long.MAX_VALUE));
        }
        if (limit(ofCopy, MAX_BYTES) < content.largestBytes + BATCH_OVERHEAD_BYTES) {
            changes.put(MAX_BYTES, String.valueOf(content.largestBytes + BATCH_OVERHEAD_BYTES));
        }
        return changes;
    }

    /** A setting that the brokers do not know sets no limit. */
    private static long limit(Map<String, String> settings, String key) {
        long value = Long.parseLong(settings.getOrDefault(key, "-1").strip());
        return value < 0 ? Long.MAX_VALUE : value;
    }
}
