package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.log.TimestampType;
import io.splashdam.broker.record.BatchRules;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.CompressionConversion;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the rules that each topic's settings set for the batches of clients.
 * Derives them once per change of the settings. Thread-safe.
 */
final class TopicRules {
    /**
     * The heap that one batch may take while it is decompressed or converted. A producer splits a batch
     * that is refused as too large and sends it again.
     */
    static final int MAX_HEAP_BYTES = (int) Math.min(Runtime.getRuntime().maxMemory() / 8, Integer.MAX_VALUE - 8);

    /** When this many topics are cached, the cache is cleared, so that deleted topics do not accumulate. */
    private static final int MAX_CACHED_TOPICS = 100_000;

    /**
     * One topic's rules.
     *
     * @param codec the codec of {@code compression.type} that batches are converted to; null if each batch keeps its own
     */
    record Rules(
            TopicImage topic,
            BrokerConfig broker,
            BatchRules batches,
            @Nullable Compression codec) {}

    private final DynamicBrokerConfig config;
    private final Map<UUID, Rules> byTopic = new ConcurrentHashMap<>();

    TopicRules(DynamicBrokerConfig config) {
        this.config = config;
    }

    /** Returns the rules of the topic under its current settings and those of the broker. */
    Rules of(TopicImage topic) {
        Rules cached = byTopic.get(topic.id());
        BrokerConfig broker = config.current();
        if (cached != null && cached.topic == topic && cached.broker == broker) {
            return cached;
        }
        if (byTopic.size() >= MAX_CACHED_TOPICS) {
            byTopic.clear();
        }
        Rules rules = rules(topic, broker, TopicConfig.ofExisting(broker, topic));
        byTopic.put(topic.id(), rules);
        return rules;
    }

    private static Rules rules(TopicImage topic, BrokerConfig broker, TopicConfig settings) {
        int maxHeapBytes = topic.name().equals(ApplicationsTopic.NAME)
                ? Math.min(ApplicationsTopic.MAX_BATCH_BYTES, MAX_HEAP_BYTES)
                : MAX_HEAP_BYTES;
        BatchRules batches = new BatchRules(
                settings.maxMessageBytes(),
                settings.segmentBytes(),
                settings.isCompacted(),
                settings.toLogConfig().timestampType() == TimestampType.LOG_APPEND_TIME,
                settings.timestampBeforeMaxMs(),
                settings.timestampAfterMaxMs(),
                true,
                false,
                false,
                Math.min(settings.maxDecompressedMessageBytes(), maxHeapBytes));
        return new Rules(topic, broker, batches, CompressionConversion.ofTopic(settings.compressionType()));
    }
}
