package io.splashdam.streams.engine.kafka;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Is a member of a group that reads nothing, to show that this process runs. A thread of its own owns the consumer. */
final class KafkaPresence {
    private static final Logger log = LoggerFactory.getLogger(KafkaPresence.class);
    private static final Duration POLL = Duration.ofSeconds(1);

    /** If the member cannot leave in this time, its session expires. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(300);

    private final Thread thread;
    private volatile @Nullable KafkaConsumer<?, ?> running;
    private volatile boolean isClosing;

    /** @param onFailure is called by the thread of the member, which then ends */
    KafkaPresence(String group, Map<String, Object> config, Consumer<KafkaException> onFailure) {
        thread = new Thread(() -> run(group, config, onFailure), group);
        thread.setDaemon(true);
        thread.start();
    }

    static KafkaPresence join(ClientSettings settings, String group) {
        return new KafkaPresence(
                group,
                config(settings, group, group + "-" + UUID.randomUUID()),
                e -> log.info(
                        "Group {} cannot be joined ({}), so a reset cannot see this instance", group, e.getMessage()));
    }

    /** Returns the modifiable settings of a member. */
    static Map<String, Object> config(ClientSettings settings, String group, String clientId) {
        Map<String, Object> config =
                settings.member(IsolationLevel.READ_UNCOMMITTED, group, "", RangeAssignor.class, Map.of());
        config.remove(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);
        config.remove(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG);
        config.put(ConsumerConfig.CLIENT_ID_CONFIG, clientId);
        return config;
    }

    private void run(String group, Map<String, Object> config, Consumer<KafkaException> onFailure) {
        try {
            takePart(new KafkaConsumer<>(config));
        } catch (WakeupException e) {
            log.debug("Left group {}", group);
        } catch (KafkaException e) {
            onFailure.accept(e);
        }
    }

    // Clients before 4.1 have no other way to close with a timeout.
    @SuppressWarnings("deprecation")
    private void takePart(KafkaConsumer<?, ?> consumer) {
        running = consumer;
        try {
            // No topic has an empty name.
            consumer.subscribe(Pattern.compile("^$"));
            while (!isClosing) {
                consumer.poll(POLL);
            }
        } finally {
            consumer.close(LEAVE_TIMEOUT);
        }
    }

    /** Leaves the group. May be called by any thread, and more than once. */
    void close() {
        isClosing = true;
        KafkaConsumer<?, ?> consumer = running;
        if (consumer != null) {
            consumer.wakeup();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
