package io.splashdam.broker.coordinator.group.classic;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the topics from a consumer's subscription in the classic protocol, because offsets of subscribed topics must
 * not be deleted. All versions of the subscription begin with {@code int16 version | [topic string]}.
 */
public final class ConsumerSubscription {
    private ConsumerSubscription() {}

    /** Returns the subscribed topics, or null if the bytes are not a subscription. */
    static @Nullable Set<String> topics(byte @Nullable [] subscription) {
        if (subscription == null) {
            return null;
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(subscription);
            in.getShort();
            int count = in.getInt();
            Set<String> topics = new HashSet<>();
            for (int i = 0; i < count; i++) {
                int length = in.getShort();
                if (length < 0 || length > in.remaining()) {
                    return null;
                }
                byte[] name = new byte[length];
                in.get(name);
                topics.add(new String(name, StandardCharsets.UTF_8));
            }
            return topics;
        } catch (BufferUnderflowException e) {
            return null;
        }
    }

    /**
     * Returns a test of whether a member subscribes to a topic. It is true for all topics if a subscription is malformed.
     * Groups of other protocol types, such as Kafka Connect, do not subscribe to topics.
     */
    public static Predicate<String> topicsOf(ClassicGroup group) {
        Set<String> all = new HashSet<>();
        if (group.isConsumerGroup()) {
            for (ClassicMember classicMember : group.members()) {
                Set<String> topics = topics(classicMember.metadata(group.protocolName()));
                if (topics == null) {
                    return topic -> true;
                }
                all.addAll(topics);
            }
        }
        return all::contains;
    }
}
