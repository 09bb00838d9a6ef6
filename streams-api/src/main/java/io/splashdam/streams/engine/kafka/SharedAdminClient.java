package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.log.LogAccessFailure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests through one Admin client, which is opened at the first request and shared by all users. Thread-safe.
 * The lock protects the number of its users.
 */
final class SharedAdminClient {
    private static final Logger log = LoggerFactory.getLogger(SharedAdminClient.class);
    private static final long BACKOFF_NS = 20_000_000;

    private final ClientSettings settings;

    private final SharedClients shared;
    private int users;

    SharedAdminClient(ClientSettings settings, SharedClients shared) {
        this.settings = settings;
        this.shared = shared;
    }

    private Admin client() {
        return shared.admin(this);
    }

    /** Returns true until a client has been closed or replaced. */
    boolean isOpen(Admin client) {
        return shared.isOpen(client);
    }

    /**
     * Sends an idempotent request and waits for its result.
     *
     * <p>Kafka's client can keep a request for a broker that has left the cluster until the request expires. A request that
     * takes too long is therefore repeated with a new client, which looks up leaders and coordinators again.
     *
     * @param what describes the request in error messages
     * @throws LogAccessFailure if the cluster rejects the request or does not respond in time
     */
    <T> T call(String what, Function<Admin, KafkaFuture<T>> call) {
        long sinceMs = InstantSource.system().millis();
        for (long waitMs = settings.adminRequestTimeoutMs(); ; waitMs *= 2) {
            Admin client = client();
            long leftMs =
                    sinceMs + settings.timeoutMs() - InstantSource.system().millis();
            try {
                return call.apply(client).get(Math.min(waitMs, leftMs), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                shared.discard(client);
            } catch (ExecutionException e) {
                if (hasLostBroker(e.getCause())) {
                    shared.discard(client);
                } else if (!shared.isDiscarded(client)) {
                    throw KafkaFailure.of(settings, what, e.getCause() == null ? e : e.getCause());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LogAccessFailure("Interrupted while waiting for Kafka (" + what + ")", e);
            }
            backOff(sinceMs, what);
        }
    }

    /** With kafka-clients 4.4, a request to all brokers fails like this if one of them leaves the cluster meanwhile. */
    private static boolean hasLostBroker(@Nullable Throwable failure) {
        return failure instanceof IllegalArgumentException
                && String.valueOf(failure.getMessage()).startsWith("Unexpected key set");
    }

    /** Like {@link #call}, but returns null if the cluster rejects the request with the expected error. */
    <T> @Nullable T callOrNull(String what, Function<Admin, KafkaFuture<T>> call, Class<? extends Throwable> expected) {
        try {
            return call(what, call);
        } catch (LogAccessFailure e) {
            if (expected.isInstance(e.getCause())) {
                return null;
            }
            throw e;
        }
    }

    /** Like {@link #call}, but repeats the request if it has reached a broker that does not know a new topic yet. */
    <T> T callForTopics(Set<String> topics, String what, Function<Admin, KafkaFuture<T>> call) {
        long sinceMs = InstantSource.system().millis();
        while (true) {
            try {
                return call(what, call);
            } catch (LogAccessFailure e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)
                        || !topics.stream().allMatch(this::isKnownToController)) {
                    throw e;
                }
            }
            backOff(sinceMs, what);
        }
    }

    /** Brokers describe topics from their own metadata, but the controller validates a creation. */
    private boolean isKnownToController(String topic) {
        List<NewTopic> wanted = List.of(new NewTopic(topic, 1, (short) 1));
        try {
            call(
                    "looking for topic " + topic,
                    client -> client.createTopics(wanted, new CreateTopicsOptions().validateOnly(true))
                            .all());
            return false;
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            return e.getCause() instanceof TopicExistsException;
        }
    }

    /** Pauses before the next attempt, or fails if the first one was more than {@code cluster.timeout.ms} ago. */
    void backOff(long sinceMs, String what) {
        if (InstantSource.system().millis() - sinceMs >= settings.timeoutMs()) {
            throw KafkaFailure.timeout(settings, what, null);
        }
        LockSupport.parkNanos(this, BACKOFF_NS);
    }

    /** Returns one offset for each partition. */
    Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which, IsolationLevel isolation) {
        return offsets(partitions, which, new ListOffsetsOptions(isolation));
    }

    Map<TopicPartition, Long> offsets(Set<TopicPartition> partitions, OffsetSpec which, ListOffsetsOptions options) {
        Map<org.apache.kafka.common.TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(KafkaOffsets.toKafka(partition), which));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        callForTopics(
                        partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet()),
                        "reading the offsets of " + partitions,
                        client -> client.listOffsets(wanted, options).all())
                .forEach((partition, found) -> offsets.put(KafkaOffsets.fromKafka(partition), found.offset()));
        return offsets;
    }

    /** Returns true if any of these groups has members. */
    // Clients before 4.1 cannot list other groups.
    @SuppressWarnings({"deprecation", "removal"})
    boolean hasMembers(Set<String> groups) {
        Stream<Optional<?>> states = ClientVersion.IS_CURRENT
                ? call("listing groups", client -> client.listGroups().all()).stream()
                        .filter(group -> groups.contains(group.groupId()))
                        .map(group -> group.groupState())
                : call("listing groups", client -> client.listConsumerGroups().all()).stream()
                        .filter(group -> groups.contains(group.groupId()))
                        .map(group -> group.state());
        return states.flatMap(Optional::stream)
                .anyMatch(state -> !state.toString().matches("Empty|Dead"));
    }

    /** Implements {@link KafkaCluster#membersOf}. */
    @Nullable
    GroupMembers membersOf(String group) {
        ConsumerGroupDescription found;
        try {
            found = call(
                    "describing group " + group,
                    client -> client.describeConsumerGroups(List.of(group))
                            .all()
                            .thenApply(all -> Objects.requireNonNull(all.get(group))));
        } catch (LogAccessFailure e) {
            return switch (e.getCause()) {
                case GroupAuthorizationException _ -> null;
                case GroupIdNotFoundException _ -> GroupMembers.NONE;
                case null, default -> throw e;
            };
        }
        return new GroupMembers(
                found.partitionAssignor(),
                found.members().stream().map(MemberDescription::clientId).collect(Collectors.toSet()),
                found.members().stream()
                        .flatMap(member -> member.groupInstanceId().stream())
                        .collect(Collectors.toSet()));
    }

    /** Sends a request without waiting for its result. A failure is only logged. */
    void callAsync(String what, Function<Admin, KafkaFuture<?>> call) {
        call.apply(client()).whenComplete((done, failure) -> logFailure(what, failure));
    }

    void logFailure(String what, @Nullable Throwable failure) {
        if (failure != null) {
            log.info("Kafka at {}: {} failed: {}", settings.bootstrap(), what, failure.getMessage());
        }
    }

    /** Sends a request once, and waits for a limited time. After a failure, logs it and returns false. */
    boolean tryCall(String what, Duration timeout, Function<Admin, KafkaFuture<?>> call) {
        try {
            call.apply(client()).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            log.info("Kafka at {}: {} failed: {}", settings.bootstrap(), what, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Registers a user, which must call {@link #close} later. */
    synchronized void retain() {
        users++;
    }

    /** Leaves the shared clients if there are no other users. */
    synchronized void close() {
        users = Math.max(0, users - 1);
        if (users == 0) {
            shared.leave(this);
        }
    }
}
