package io.splashdam.pipeline;

import io.splashdam.broker.config.setting.NumericSetting;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of a connector that do not depend on its type. The names are those of Kafka Connect where the
 * meaning is the same.
 *
 * <p>Both intervals are the longest waits. A source commits when it has no more input. A sink writes when it has read
 * all records, and a tenth of the commit interval has passed since its last write.
 *
 * <p>Dead letters have the headers of Kafka Connect ({@code __connect.errors.…}), {@code __connect.errors.place}, and
 * {@code __connect.errors.upsert} if the sink upserts. One that is too large is truncated, loses the record's headers, and gets
 * {@code __connect.errors.truncated}. After a kill, a sink may write a dead letter twice.
 *
 * <p>The position of a connector belongs to the id of its topic. A topic gets a new id when it is deleted and created again, when a
 * recalculation empties it, or when the data directory is replaced. These rules then apply:
 *
 * <ul>
 *   <li>A source starts from its beginning, without rotated and moved files. If an application has processed its events, a run of a
 *       mirror recalculates, and any other start is refused. {@code recalculate --reread} then reads what the origin still has.
 *       {@code accept} continues at the old position, and the missing records become an obstacle to later recalculations.
 *   <li>A sink {@code jdbc} with {@code key.columns}, or with a primary key that is not generated, writes the topic from its
 *       beginning. Rows with other keys remain.
 *   <li>Other sinks {@code jdbc} stop until you delete their offsets or empty the table, which loses the rows that the new topic
 *       lacks.
 *   <li>A sink {@code file} stops until you remove its files.
 *   <li>A sink {@code http} sends the topic from its beginning, with new record ids.
 * </ul>
 *
 * <p>A restored backup keeps the ids, but lacks the newest records that the sinks have written. After {@code accept}, these rules
 * apply:
 *
 * <ul>
 *   <li>A sink {@code jdbc} with a key continues at its offset in the backup. The changes of lost records remain until their keys are
 *       written again.
 *   <li>Other sinks {@code jdbc} stop, or only warn if the backup predates their first write. Give the sink a new name and table. The
 *       tables overlap, but only the old one has the lost records.
 *   <li>A sink {@code file} sets its newer files aside. If the backup predates the sink, and the topic has grown beyond its files, it
 *       only warns and continues after them.
 *   <li>A sink {@code http} continues at its offset in the backup. The server gets a record twice if a source reads it again.
 * </ul>
 *
 * @param commitIntervalMs {@code commit.interval.ms}: the longest time that records wait for others before they are
 *     committed together. With the default, a source in a bounded run may wait longer for 10,000 records
 * @param maxCommitBytes {@code commit.max.bytes}: the size at which a commit happens before the interval ends. It also
 *     limits the memory of a task. -1 for the default; see {@link #commitBytes}
 * @param pollIntervalMs {@code poll.interval.ms}: the longest delay before the next poll of a source that had no records
 * @param skipsBadRecords {@code errors.tolerance}: {@code none} stops the connector at the first bad record, {@code
 *     all} skips bad records
 * @param deadLetterTopic {@code errors.dead.letter.queue.topic.name}: receives the bad records, with the reason and the
 *     position in headers; null only logs them
 * @param retryTimeoutMs {@code errors.retry.timeout.ms}: how long temporary failures are retried; -1 for no limit. A pipeline that runs as a service has no limit
 * @param retryMaxDelayMs {@code errors.retry.delay.max.ms}: the maximum delay between two attempts, unless the other system
 *     asks for a longer one
 * @param topicPartitions {@code topic.partitions}: the number of partitions of topics that the connector creates; -1
 *     for the default
 * @param topicConfig {@code topic.config.NAME}: settings of the topics that the connector creates, by Kafka's names
 *     such as {@code max.message.bytes}
 * @param keyClass {@code key.class}: the class of the keys that a sink reads, as for {@code Consumed.of}; null if it is not declared
 * @param valueClass {@code value.class}: the class of the JSON values that a sink reads; null if it is not declared
 * @param isOnce {@code once}: a source ends when it has read its existing input, also in a service
 */
public record ConnectSettings(
        long commitIntervalMs,
        long maxCommitBytes,
        long pollIntervalMs,
        boolean skipsBadRecords,
        @Nullable String deadLetterTopic,
        long retryTimeoutMs,
        long retryMaxDelayMs,
        int topicPartitions,
        Map<String, String> topicConfig,
        @Nullable Class<?> keyClass,
        @Nullable Class<?> valueClass,
        boolean isOnce) {
    private static final String CONNECT_DEAD_LETTERS = "errors.deadletterqueue.topic.name";
    private static final String TOPIC_CONFIG = "topic.config.";
    private static final long COMMIT_BYTES = 1 << 20;

    /** A source has two buffers of this size, and a pipeline may have many sources. */
    private static final long SNAPSHOT_COMMIT_BYTES =
            Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 128);

    /** The names of all settings except those that begin with {@code topic.config.}. */
    public static final Set<String> KEYS = Set.of(
            "commit.interval.ms",
            "commit.max.bytes",
            "poll.interval.ms",
            "errors.tolerance",
            "errors.dead.letter.queue.topic.name",
            "errors.retry.timeout.ms",
            "errors.retry.delay.max.ms",
            "topic.partitions",
            "key.class",
            "value.class",
            "once");

    /** Validates the settings. */
    public ConnectSettings {
        atLeast("commit.interval.ms", 0, commitIntervalMs);
        if (maxCommitBytes != -1) {
            atLeast("commit.max.bytes", 1, maxCommitBytes);
        }
        atLeast("poll.interval.ms", 1, pollIntervalMs);
        atLeast("errors.retry.timeout.ms", -1, retryTimeoutMs);
        atLeast("errors.retry.delay.max.ms", 1, retryMaxDelayMs);
        if (topicPartitions != -1) {
            atLeast("topic.partitions", 1, topicPartitions);
        }
        topicConfig = Map.copyOf(topicConfig);
        if (deadLetterTopic != null && !skipsBadRecords) {
            throw new IllegalArgumentException("errors.dead.letter.queue.topic.name=" + deadLetterTopic
                    + ": expected errors.tolerance=all too, otherwise the first bad record stops the connector");
        }
    }

    private static void atLeast(String key, long least, long found) {
        if (found < least) {
            throw new IllegalArgumentException(key + "=" + found + ": expected at least " + least);
        }
    }

    /**
     * Returns {@code commit.max.bytes}. The default is 1 MiB, and up to 16 MiB while a source copies existing data.
     *
     * @param isInSnapshot true if such a source asks
     */
    public long commitBytes(boolean isInSnapshot) {
        return maxCommitBytes > 0 ? maxCommitBytes : Math.max(COMMIT_BYTES, isInSnapshot ? SNAPSHOT_COMMIT_BYTES : 0);
    }

    /** Returns the settings of the dead letter topic. It is never compacted, because dead letters may have no key. */
    public Map<String, String> deadLetterTopicConfig() {
        Map<String, String> config = new LinkedHashMap<>(topicConfig);
        config.remove("cleanup.policy");
        return config;
    }

    /** Returns the default settings. */
    public static ConnectSettings defaults() {
        return new ConnectSettings(100, -1, 100, false, null, 300_000, 10_000, -1, Map.of(), null, null, false);
    }

    /** Returns a copy that declares the classes of the keys and values that a sink reads. Null declares no class. */
    public ConnectSettings withClasses(@Nullable Class<?> keys, @Nullable Class<?> values) {
        return new ConnectSettings(
                commitIntervalMs,
                maxCommitBytes,
                pollIntervalMs,
                skipsBadRecords,
                deadLetterTopic,
                retryTimeoutMs,
                retryMaxDelayMs,
                topicPartitions,
                topicConfig,
                keys,
                values,
                isOnce);
    }

    /**
     * Parses settings; those that are missing have their defaults.
     *
     * @throws IllegalArgumentException if a setting is unknown or its value is invalid
     */
    public static ConnectSettings parse(Map<String, String> settings) {
        return defaults().with(settings);
    }

    /**
     * Returns a copy in which the given settings replace the present ones.
     *
     * @throws IllegalArgumentException if a setting is unknown or its value is invalid
     */
    public ConnectSettings with(Map<String, String> settings) {
        Map<String, String> given = new LinkedHashMap<>(settings);
        if (given.containsKey(CONNECT_DEAD_LETTERS)) {
            throw new IllegalArgumentException(CONNECT_DEAD_LETTERS
                    + " is the name in Kafka Connect; write errors.dead.letter.queue.topic.name, as for applications");
        }
        ConnectSettings parsed = new ConnectSettings(
                number(given, "commit.interval.ms", commitIntervalMs),
                number(given, "commit.max.bytes", maxCommitBytes),
                number(given, "poll.interval.ms", pollIntervalMs),
                tolerance(given),
                Optional.ofNullable(given.remove("errors.dead.letter.queue.topic.name"))
                        .orElse(deadLetterTopic),
                number(given, "errors.retry.timeout.ms", retryTimeoutMs),
                number(given, "errors.retry.delay.max.ms", retryMaxDelayMs),
                (int) Math.min(Integer.MAX_VALUE, number(given, "topic.partitions", topicPartitions)),
                topicConfig(given),
                load(given, "key.class", keyClass),
                load(given, "value.class", valueClass),
                once(given));
        if (!given.isEmpty()) {
            throw new IllegalArgumentException(given.keySet().iterator().next()
                    + " is not a setting of connectors; expected one of "
                    + String.join(", ", KEYS.stream().sorted().toList()));
        }
        return parsed;
    }

    /** Returns true if {@link #parse} knows this setting. */
    public static boolean isKey(String key) {
        return KEYS.contains(key) || key.equals(CONNECT_DEAD_LETTERS) || key.startsWith(TOPIC_CONFIG);
    }

    private Map<String, String> topicConfig(Map<String, String> given) {
        Map<String, String> config = new LinkedHashMap<>(topicConfig);
        given.forEach((key, value) -> {
            if (key.startsWith(TOPIC_CONFIG)) {
                config.put(key.substring(TOPIC_CONFIG.length()), value);
            }
        });
        given.keySet().removeIf(key -> key.startsWith(TOPIC_CONFIG));
        return config;
    }

    private static @Nullable Class<?> load(Map<String, String> given, String key, @Nullable Class<?> byDefault) {
        String name = given.remove(key);
        if (name == null) {
            return byDefault;
        }
        try {
            return Class.forName(name.trim(), false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    key + "=" + name + ": there is no such class on the class path; expected a full name, such as"
                            + " java.lang.Long, or org.example.Shop$Row for a nested class",
                    e);
        }
    }

    private static long number(Map<String, String> given, String key, long byDefault) {
        return NumericSetting.number(key, given.remove(key), byDefault);
    }

    private boolean once(Map<String, String> given) {
        String text = given.remove("once");
        if (text != null && !text.matches("(?i)true|false")) {
            throw new IllegalArgumentException("once=" + text + ": expected true or false");
        }
        return text == null ? isOnce : Boolean.parseBoolean(text);
    }

    private boolean tolerance(Map<String, String> given) {
        String text = given.remove("errors.tolerance");
        if (text == null) {
            return skipsBadRecords;
        }
        return switch (text.trim().toLowerCase(Locale.ROOT)) {
            case "none" -> false;
            case "all" -> true;
            default -> throw new IllegalArgumentException("errors.tolerance=" + text + ": expected none or all");
        };
    }
}
