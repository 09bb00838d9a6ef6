package io.splashdam.broker.simulation;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Tracks the records of one partition that clients have sent, seen acknowledged and read. */
final class History {
    private final TopicIdPartition id;
    private final LogConfig config;
    private final TreeMap<Long, Long> acknowledged = new TreeMap<>();
    private final TreeMap<Long, Long> shown = new TreeMap<>();
    private final Map<Long, Long> sent = new HashMap<>();
    private boolean isCut;

    History(TopicIdPartition id, LogConfig config) {
        this.id = id;
        this.config = config;
    }

    TopicIdPartition id() {
        return id;
    }

    LogConfig config() {
        return config;
    }

    void send(long value, long nowMs) {
        sent.put(value, nowMs);
    }

    boolean wasSent(long value) {
        return sent.containsKey(value);
    }

    /** Returns when a record was first sent. */
    long sentMs(long value) {
        return sent.getOrDefault(value, Long.MAX_VALUE);
    }

    Set<Long> sent() {
        return sent.keySet();
    }

    /** Returns the key of a record in a compacted topic. */
    static long keyOf(long value) {
        return value * 0x9E3779B97F4A7C15L >>> 61;
    }

    /** Some of a compacted topic's records delete their key. */
    boolean isTombstone(long value) {
        return config.compact() && value * 0xD1B54A32D192ED03L >>> 62 == 0;
    }

    /** Returns whether the log was truncated. It may then end in a gap that compaction has left. */
    boolean isCut() {
        return isCut;
    }

    /**
     * Records a truncation at or shortly before {@code offset}. Records that compaction removed in favour of truncated
     * ones are lost too.
     */
    void cutFrom(long offset) {
        isCut = true;
        forgetFrom(config.compact() ? 0 : offset);
    }

    /** Registers records with increasing values, which must match earlier observations. */
    void acknowledge(long baseOffset, long firstValue, int count) {
        for (int i = 0; i < count; i++) {
            Long before = acknowledged.put(baseOffset + i, firstValue + i);
            if (before != null && before != firstValue + i) {
                throw new AssertionError("Expected offset " + (baseOffset + i) + " of " + this
                        + " to be acknowledged for one record, but it was for " + before + " and " + (firstValue + i));
            }
        }
    }

    void show(long offset, long value) {
        Long before = shown.put(offset, value);
        if (before != null && before != value) {
            throw new AssertionError(
                    "Expected record " + before + " at offset " + offset + " of " + this + " again, but read " + value);
        }
    }

    TreeMap<Long, Long> acknowledged() {
        return acknowledged;
    }

    TreeMap<Long, Long> shown() {
        return shown;
    }

    /** Stops expecting the records from {@code offset} on. */
    void forgetFrom(long offset) {
        acknowledged.tailMap(offset, true).clear();
        shown.tailMap(offset, true).clear();
    }

    @Override
    public String toString() {
        return id + " (" + config.durability() + ")";
    }
}
