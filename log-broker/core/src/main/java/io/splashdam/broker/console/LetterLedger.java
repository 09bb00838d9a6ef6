package io.splashdam.broker.console;

import java.util.Map;

/**
 * Describes the compacted topic in which consoles record the dead letters that have been replayed or dismissed. The key of a record
 * is {@code TOPIC_ID/PARTITION/BLOCK}, and the value has one bit for each offset of that block.
 */
public final class LetterLedger {
    /** The name on our brokers. */
    public static final String TOPIC = "__console_dead_letters";

    /** Follows the id of a pipeline in the name on Apache Kafka, which the ACLs of the pipeline then cover. */
    public static final String SUFFIX = "-splashdam-letters";

    /** The number of bits in a value. */
    public static final int BLOCK_OFFSETS = 4_096;

    /** The settings of the topic. Apache Kafka does not know {@code durability}. */
    public static final Map<String, String> SETTINGS =
            Map.of("cleanup.policy", "compact", "durability", "fsync", "segment.bytes", "16777216");

    private LetterLedger() {}

    /** Returns the key of the block with a letter. */
    public static String key(String topicId, int partition, long offset) {
        return topicId + "/" + partition + "/" + offset / BLOCK_OFFSETS;
    }

    /** Returns the index of a letter in its block. */
    public static int bit(long offset) {
        return (int) (offset % BLOCK_OFFSETS);
    }
}
