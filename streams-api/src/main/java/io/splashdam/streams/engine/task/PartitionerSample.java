package io.splashdam.streams.engine.task;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the default partitioner of a client from the first keys of a topic (ADR 125). Thread-safe, because the
 * tasks that share a sample can move to other threads.
 */
public final class PartitionerSample {
    /** With two partitions, this many different keys fit a hash by chance in one of 65,536 cases. */
    private static final int KEYS = 16;

    /** Limits the work for a topic that has fewer keys. */
    private static final int MAX_RECORDS = 100_000;

    private final String topic;
    private final Set<Hash> candidates = EnumSet.allOf(Hash.class);
    private final Set<Integer> keyHashes = new HashSet<>();
    private int records;

    /** The number of records whose key the application would write differently. */
    private int withOtherBytes;

    private int withSameBytes;
    private @Nullable Object lastKey;
    private byte @Nullable [] lastRewritten;

    private volatile boolean isOpen = true;

    /** Is set after the last change of the other fields. */
    private volatile @Nullable Hash recognized;

    private enum Hash {
        MURMUR2("murmur2, as in Kafka's Java client"),
        CRC("CRC32, as in librdkafka"),
        FNV("FNV-1a, as in Sarama");

        final String text;

        Hash(String text) {
            this.text = text;
        }

        int partition(byte[] key, int partitions) {
            return switch (this) {
                case MURMUR2 -> PartitionHash.partition(key, 0, key.length, partitions);
                case CRC -> {
                    var crc = new CRC32();
                    crc.update(key);
                    yield (int) (crc.getValue() % partitions);
                }
                case FNV -> {
                    int hash = 0x811c9dc5;
                    for (byte each : key) {
                        hash = (hash ^ (each & 0xff)) * 0x01000193;
                    }
                    yield Math.abs(hash % partitions);
                }
            };
        }
    }

    /** Creates a sample without keys. */
    public PartitionerSample(String topic) {
        this.topic = topic;
    }

    /** Returns true if the sample needs further keys. */
    boolean isOpen() {
        return isOpen;
    }

    /** Adds a key in both forms of {@link InputKeys}. */
    synchronized void add(
            @Nullable Object key, byte[] produced, byte @Nullable [] rewritten, int partition, int partitions) {
        if (!isOpen) {
            return;
        }
        candidates.removeIf(hash -> hash.partition(produced, partitions) != partition);
        keyHashes.add(Arrays.hashCode(produced));
        lastKey = key;
        lastRewritten = rewritten;
        records++;
        if (Arrays.equals(produced, rewritten)) {
            withSameBytes++;
        } else if (rewritten != null) {
            withOtherBytes++;
        }
        if (keyHashes.size() >= KEYS && candidates.size() == 1) {
            recognized = candidates.iterator().next();
        }
        isOpen = recognized == null && !candidates.isEmpty() && records < MAX_RECORDS;
    }

    /** Returns true if the partitioner is known. The sample then no longer changes. */
    boolean isRecognized() {
        return recognized != null;
    }

    /**
     * Returns true if two recognized partitioners use different hashes or hash different bytes. The bytes are comparable
     * only if the application writes the keys of both topics alike, which is tried with one key of each.
     */
    boolean contradicts(PartitionerSample other, InputKeys keys) {
        boolean formsDiffer = hasOtherFormThan(other) || other.hasOtherFormThan(this);
        return recognized != other.recognized || (formsDiffer && isRewrittenLike(keys) && other.isRewrittenLike(keys));
    }

    private boolean isRewrittenLike(InputKeys keys) {
        return Arrays.equals(lastRewritten, keys.rewritten(lastKey));
    }

    /** Some keys with other bytes prove nothing, because both producers may escape the same rare characters. */
    private boolean hasOtherFormThan(PartitionerSample other) {
        return withOtherBytes == records && other.withSameBytes == other.records;
    }

    @Override
    public String toString() {
        Hash hash = recognized;
        return "the producer of " + topic + " uses " + (hash == null ? "an unknown partitioner" : hash.text)
                + (withOtherBytes > 0 ? ", on other bytes than the application writes for these keys" : "");
    }
}
