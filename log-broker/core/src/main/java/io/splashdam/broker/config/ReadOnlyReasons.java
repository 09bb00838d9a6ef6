package io.splashdam.broker.config;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Explains why a setting that is dynamic in Apache Kafka cannot be changed at runtime. */
final class ReadOnlyReasons {
    private static final String RESTART = "change it in the broker's file, and start the broker again";

    /** The reasons by name. A name that ends with a dot matches all keys with this prefix. The first match applies. */
    private static final Map<String, String> REASONS = new LinkedHashMap<>();

    static {
        REASONS.put("listeners", "listeners are opened when the broker starts; " + RESTART);
        REASONS.put("listener.security.protocol.map", "listeners are opened when the broker starts; " + RESTART);
        REASONS.put("num.network.threads", "a listener keeps the threads that it was opened with; " + RESTART);
        REASONS.put(
                "group.consumer.assignment.interval.ms",
                "it is read when the broker starts; set consumer.assignment.interval.ms of a group, which changes at once");
        REASONS.put(
                "group.streams.assignment.interval.ms",
                "it is read when the broker starts; set streams.assignment.interval.ms of a group, which changes at once");
        REASONS.put(
                "group.share.assignment.interval.ms",
                "it is read when the broker starts; set share.assignment.interval.ms of a group, which changes at once");
        REASONS.put("num.io.threads", "requests are handled by the network threads");
        REASONS.put("background.threads", "this broker has no such threads");
        REASONS.put("log.cleaner.threads", "there is one cleaner thread");
        REASONS.put(
                "log.cleaner.io.buffer.load.factor",
                "the log cleaner always uses the whole buffer; change log.cleaner.dedupe.buffer.size instead");
        REASONS.put(
                "num.recovery.threads.per.data.dir",
                "recovery uses one thread, and is complete before clients are served");
        REASONS.put("cordoned.log.dirs", "there is one data directory");
        REASONS.put("num.replica.fetchers", "a follower has one fetcher per leader, and another for internal topics");
        REASONS.put("transaction.partition.verification.enable", "partitions are always verified");
        REASONS.put(
                "metric.reporters", "metrics are served by the console; set console.listener when the broker starts");
        String stores =
                "only key stores and trust stores can, with the prefix of a listener, such as listener.name.ssl.ssl.keystore.location";
        REASONS.put("ssl.", stores);
        REASONS.put("listener.name.", stores);
        REASONS.put("sasl.", "listeners are opened when the broker starts; " + RESTART);
        REASONS.put("principal.builder.class", "plug-ins are not supported");
        REASONS.put("config.providers", "config providers only apply to the settings that a broker reads at its start");
        String remote = "remote storage is not supported yet";
        REASONS.put("remote.", remote);
        REASONS.put("follower.fetch.last.tiered.offset.enable", remote);
        REASONS.put(GroupSettings.DEAD_LETTERS, GroupSettings.NO_DEAD_LETTERS);
        REASONS.put(
                "group.share.assignor.offload.enable",
                "assignments are always computed by the group coordinator's thread");
        REASONS.put(
                "group.streams.assignor.offload.enable",
                "assignments are always computed by the group coordinator's thread");
        REASONS.put(
                "group.consumer.assignor.offload.enable",
                "assignments are always computed by the group coordinator's thread");
        REASONS.put("group.coordinator.cached.buffer.max.bytes", "the group coordinator caches no buffers");
        REASONS.put("share.coordinator.cached.buffer.max.bytes", "the share coordinator caches no buffers");
    }

    private ReadOnlyReasons() {}

    /** Returns the reason, or null if the setting is not dynamic in Kafka either. */
    static @Nullable String of(String name) {
        for (Map.Entry<String, String> entry : REASONS.entrySet()) {
            String pattern = entry.getKey();
            if (pattern.endsWith(".") ? name.startsWith(pattern) : name.equals(pattern)) {
                return entry.getValue();
            }
        }
        return null;
    }

    /** Returns all reasons by name or prefix, for the documentation. */
    static Map<String, String> all() {
        return REASONS;
    }
}
