package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.console.PushedReports;
import io.splashdam.streams.engine.kafka.SpareClients.Loan;
import io.splashdam.streams.engine.log.LogAccessFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the clients that the applications and connectors of one connection share: an Admin client, and the consumers and producers of
 * short reads and writes. They are opened when they are first needed, and closed when their last user has left. Thread-safe. The lock
 * protects the Admin client and the users.
 */
final class SharedClients {
    /** A consumer has no group to leave. */
    private static final Duration CONSUMER_CLOSE_TIMEOUT = Duration.ZERO;

    private static final Duration PRODUCER_CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final ClientSettings settings;
    private final SpareClients<Consumer<Object, Object>> consumers;
    private final SpareClients<Producer<byte[], byte[]>> producers;

    /** The requests of other threads fail when their client is discarded, and have to be repeated. */
    private final Set<Admin> discarded = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** Null if the client pushes no reports. */
    private final @Nullable ReportPusher pusher;

    private final Set<Object> users = new HashSet<>();
    private @Nullable Admin admin;

    /** Finds the clients for the settings of an application. Applications with another login or other timeouts get their own. */
    static final class OfConnection {
        private final Map<Map<String, Object>, SharedClients> bySettings = new ConcurrentHashMap<>();
        private final KafkaClients factory;
        private final boolean isRemote;

        /** @param isRemote false in the process of a broker, whose console reads the reports directly */
        OfConnection(KafkaClients factory, boolean isRemote) {
            this.factory = factory;
            this.isRemote = isRemote;
        }

        SharedClients with(ClientSettings settings) {
            return bySettings.computeIfAbsent(
                    SpareClients.identity(settings.admin(), AdminClientConfig.configNames()),
                    _ -> new SharedClients(settings.withClients(factory), isRemote));
        }

        /** Must precede the deletion of a topic. A producer that has written it would ask for it again, and brokers may then create it. */
        void forgetTopics() {
            bySettings.values().forEach(SharedClients::discardSpares);
        }
    }

    private SharedClients(ClientSettings settings, boolean isRemote) {
        this.settings = settings;
        this.pusher = isRemote && settings.pushesReports() ? new ReportPusher(this::replace) : null;
        this.consumers = new SpareClients<>(
                ConsumerConfig.configNames(),
                config -> settings.clients().consumer(ConsumerRole.RESTORE, config),
                SharedClients::close);
        this.producers =
                new SpareClients<>(ProducerConfig.configNames(), settings.clients()::producer, SharedClients::close);
    }

    /** Implements {@link KafkaCluster#pushReports}. */
    Runnable pushReports(Supplier<PushedReports> source) {
        return pusher == null ? () -> {} : pusher.add(source);
    }

    /** Returns the Admin client, which stays open until this user has {@linkplain #leave left}. */
    synchronized Admin admin(Object user) {
        Admin client = admin();
        if (users.add(user)) {
            setKeeping(true);
        }
        return client;
    }

    private Admin admin() {
        Admin client = admin;
        if (client == null) {
            try {
                client = settings.clients().admin(pusher == null ? settings.admin() : settings.reportingAdmin());
            } catch (KafkaException e) {
                throw new LogAccessFailure(
                        "Kafka at " + settings.bootstrap() + " cannot be used: "
                                + rootOf(e).getMessage(),
                        e);
            }
            admin = client;
            if (pusher != null) {
                pusher.onOpened(client);
            }
        }
        return client;
    }

    private static Throwable rootOf(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootOf(cause);
    }

    private synchronized void replace(Admin stalled) {
        discard(stalled);
        if (!users.isEmpty()) {
            var _ = admin();
        }
    }

    /** Returns true until an Admin client has been closed or replaced. */
    synchronized boolean isOpen(Admin client) {
        return client.equals(admin);
    }

    /** Closes an Admin client that is stuck, so that the next request opens another. */
    synchronized void discard(Admin client) {
        if (client.equals(admin)) {
            admin = null;
            discarded.add(client);
            client.close(Duration.ZERO);
        }
    }

    boolean isDiscarded(Admin client) {
        return discarded.contains(client);
    }

    /** Returns a consumer without a group and without partitions. It must have none when it is given back. */
    Loan<Consumer<Object, Object>> consumer(ClientSettings ofUser, Map<String, Object> config) {
        return ofUser.sharesConsumers()
                ? consumers.borrow(config)
                : Loan.ofOwn(ofUser.clients().consumer(ConsumerRole.RESTORE, config), SharedClients::close);
    }

    /** Returns a producer without transactions. It must have no unsent records when it is given back. */
    Loan<Producer<byte[], byte[]>> producer(ClientSettings ofUser) {
        return ofUser.sharesProducers() ? producers.borrow(ofUser.producer()) : ownProducer(ofUser);
    }

    /** Returns a producer that is closed when it is given back. */
    static Loan<Producer<byte[], byte[]>> ownProducer(ClientSettings ofUser) {
        return Loan.ofOwn(ofUser.clients().producer(ofUser.producer()), SharedClients::close);
    }

    private static void close(Consumer<?, ?> consumer) {
        ClientVersion.close(consumer, CONSUMER_CLOSE_TIMEOUT);
    }

    private static void close(Producer<?, ?> producer) {
        producer.close(PRODUCER_CLOSE_TIMEOUT);
    }

    /** Closes the clients if there is no other user. */
    void leave(Object user) {
        synchronized (this) {
            if (!users.remove(user) || !users.isEmpty()) {
                return;
            }
            setKeeping(false);
            Admin client = admin;
            admin = null;
            if (client != null) {
                client.close(Duration.ZERO);
            }
        }
        discardSpares();
    }

    private void setKeeping(boolean keeps) {
        consumers.setKeeping(keeps);
        producers.setKeeping(keeps);
    }

    private void discardSpares() {
        consumers.discard();
        producers.discard();
    }
}
