package io.splashdam.console.read;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.NetworkConfig.Limits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/** Accesses topics with Kafka's clients, which are opened at their first use. Thread-safe. */
public final class ClientTopics implements Topics, AutoCloseable {
    static final int TIMEOUT_MS = 10_000;

    /** Only our brokers know this setting. */
    private static final String DURABILITY = "durability";

    private static final String SEGMENT_BYTES = "segment.bytes";
    private static final long METADATA_PAUSE_NS = 20_000_000;

    private final Map<String, Object> settings;
    private final Predicate<String> isVisible;
    private final SharedConsumer consumer;

    /** Guarded by this object, like {@link #isClosed}. */
    private @Nullable Admin admin;

    private boolean isClosed;

    /** @param isVisible selects the topics that seem to exist */
    public ClientTopics(Map<String, Object> connection, Predicate<String> isVisible) {
        this.settings = new HashMap<>(connection);
        // The timeouts and plug-ins of the pipeline's own clients do not apply.
        settings.keySet()
                .removeIf(key -> !key.matches(
                        "bootstrap[.].*|client[.]dns[.]lookup|(security|sasl|ssl|config[.]providers)\\b.*"));
        settings.putAll(Map.of("client.id", "splashdam-console", "enable.metrics.push", false));
        this.isVisible = isVisible;
        this.consumer = new SharedConsumer(settings);
    }

    /** Returns the settings with which a further client connects. */
    public Map<String, Object> connection() {
        return Map.copyOf(settings);
    }

    @Override
    public @Nullable TopicImage find(String name) {
        TopicDescription found = !isVisible.test(name)
                ? null
                : await(
                        admin().describeTopics(List.of(name)).topicNameValues().get(name),
                        UnknownTopicOrPartitionException.class);
        if (found == null) {
            return null;
        }
        var id = new UUID(
                found.topicId().getMostSignificantBits(), found.topicId().getLeastSignificantBits());
        return new TopicImage(id, name, found.partitions().size(), Map.of(), 0);
    }

    @Override
    public TopicReader open(TopicImage topic, IntConsumer rest) {
        return new ConsumerReader(this, consumer, topic.name(), rest);
    }

    long offset(TopicPartition partition, OffsetSpec spec, IsolationLevel isolation) {
        return await(admin().listOffsets(Map.of(partition, spec), new ListOffsetsOptions(isolation))
                        .partitionResult(partition))
                .offset();
    }

    @Override
    public Limits limits(TopicImage topic) {
        Config config = config(topic.name());
        ConfigEntry durability = config.get(DURABILITY);
        return new Limits(
                config.get("cleanup.policy").value().contains("compact"),
                Integer.parseInt(config.get("max.message.bytes").value()),
                durability != null && durability.value().equals("os"));
    }

    /** Returns true if an existing topic is on our brokers. */
    public boolean isOfSplashdam(String topic) {
        return config(topic).get(DURABILITY) != null;
    }

    private Config config(String topic) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return Objects.requireNonNull(
                await(admin().describeConfigs(List.of(resource)).all()).get(resource));
    }

    /** Leaves the durability to the defaults of the brokers. Returns when they know the topic. */
    @Override
    public void createIfAbsent(String name, Map<String, String> topicSettings) {
        if (find(name) != null) {
            return;
        }
        Map<String, String> known = new HashMap<>(topicSettings);
        known.remove(DURABILITY);
        // The policy of a cluster may forbid the size of segments, which only saves space.
        if (known.containsKey(SEGMENT_BYTES) && !isPermitted(newTopic(name, known))) {
            known.remove(SEGMENT_BYTES);
        }
        await(admin().createTopics(List.of(newTopic(name, known))).all(), TopicExistsException.class);
        for (BooleanSupplier hasTime = Readers.timer(TIMEOUT_MS);
                find(name) == null;
                LockSupport.parkNanos(METADATA_PAUSE_NS)) {
            if (!hasTime.getAsBoolean()) {
                throw new UnavailableException("the brokers do not know the new topic " + name);
            }
        }
    }

    private static NewTopic newTopic(String name, Map<String, String> topicSettings) {
        return new NewTopic(name, Optional.of(1), Optional.empty()).configs(topicSettings);
    }

    private boolean isPermitted(NewTopic topic) {
        return admin().createTopics(List.of(topic), new CreateTopicsOptions().validateOnly(true))
                .all()
                .toCompletionStage()
                .handle((_, failure) -> failure == null)
                .toCompletableFuture()
                .join();
    }

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    private static <T> T await(KafkaFuture<T> response) {
        return Objects.requireNonNull(await(response, null));
    }

    /** Returns null if the request fails with the expected exception. */
    private static <T> @Nullable T await(@Nullable KafkaFuture<T> response, @Nullable Class<?> expected) {
        try {
            return Objects.requireNonNull(response)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (expected != null && expected.isInstance(cause)) {
                return null;
            }
            throw unavailable(cause);
        }
    }

    static UnavailableException unavailable(Throwable cause) {
        return new UnavailableException(
                "the cluster responds with " + cause.getClass().getSimpleName() + " (" + cause.getMessage() + ")");
    }

    private synchronized Admin admin() {
        if (isClosed) {
            throw new UnavailableException("the console is stopping");
        }
        if (admin == null) {
            Map<String, Object> all = new HashMap<>(settings);
            all.putAll(Map.of("request.timeout.ms", TIMEOUT_MS / 2, "default.api.timeout.ms", TIMEOUT_MS));
            admin = Admin.create(all);
        }
        return admin;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
        consumer.close();
    }
}
