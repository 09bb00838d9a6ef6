package io.splashdam.streams.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ControlPlaneFactory;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.Site;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.serde.RegistryBinding;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.http.ConsoleHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Adapts an embedded broker to the engine, which must not depend on its classes. */
record EmbeddedHost(Splashdam splashdam) implements HostBroker, ConsoleHost {
    @Override
    public int nodeId() {
        return Broker.of(splashdam).client().cluster().nodeId();
    }

    @Override
    public @Nullable Path stateDirectory() {
        return splashdam.directory().map(data -> data.resolve("streams")).orElse(null);
    }

    @Override
    public @Nullable Path directoryOfSingleNode() {
        return splashdam
                .directory()
                .filter(data -> !Files.exists(data.resolve(ControlPlaneFactory.DIRECTORY)))
                .orElse(null);
    }

    @Override
    public @Nullable String admitInput(long bytes) {
        return Broker.of(splashdam).directory().writeOutage().admitInput(bytes);
    }

    @Override
    public HttpUsers readersOf(String group) {
        return Broker.of(splashdam).client().readersOf(group);
    }

    @Override
    public HttpUsers writersOf(String topic) {
        return Broker.of(splashdam).httpUsers(user -> user.authorizeTopic(AclOperation.WRITE, topic));
    }

    @Override
    public Map<String, ?> registrySettings() {
        return Broker.of(splashdam).schemaRegistrySettings();
    }

    /** Returns a serde for a topic, with the broker's schema registry if the serde needs one. */
    <T> Serde<T> bind(Serde<T> serde, Role role) {
        return new RegistryBinding(registrySettings(), true).bind(serde, role);
    }

    /** Returns a topic, or throws Kafka's exception unless it exists and has this partition. */
    static TopicImage requireTopic(ClusterImage image, String topic, int partition) {
        TopicImage found = image.topic(topic);
        if (found == null || partition >= found.partitions()) {
            throw new UnknownTopicOrPartitionException(
                    found == null
                            ? "Topic " + topic + " does not exist; check its name, or call createTopicIfAbsent"
                            : "Topic " + topic + " has no partition " + partition + "; add it with growTopic");
        }
        return found;
    }

    @Override
    public Site site() {
        return Broker.of(splashdam).site();
    }

    @Override
    public @Nullable String openConsole(String listener) {
        Broker broker = Broker.of(splashdam);
        try {
            return broker.console() == null ? broker.openConsole(listener).url() : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public @Nullable InetSocketAddress consoleAddress() {
        ConsoleFactory.Server console = Broker.of(splashdam).console();
        return console == null || Broker.of(splashdam).config().console().isAuto()
                ? null
                : new InetSocketAddress(console.host(), console.port());
    }

    @Override
    public Runnable beforeClose(Runnable action) {
        return splashdam.beforeClose(action);
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        return type.cast(splashdam);
    }
}
