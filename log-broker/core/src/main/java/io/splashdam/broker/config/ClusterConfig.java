package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds the validated settings of a node that belongs to a cluster. Immutable. */
public final class ClusterConfig {
    private static final String DEFAULT_LISTENER = "CONTROLLER";

    private final Settings settings;
    private final boolean isBroker;
    private final boolean isRackAware;
    private final SortedMap<Integer, Endpoint> voters;
    private final List<Endpoint> bootstrapServers;
    private final @Nullable ListenerConfig controllerListener;
    private final String interBrokerListener;
    private final String controllerListenerName;

    ClusterConfig(Settings settings, Map<String, String> foreign, Listeners listeners) {
        Roles roles = Roles.of(foreign);
        String name =
                Roles.list(foreign, Roles.LISTENER_NAMES).stream().findFirst().orElse(DEFAULT_LISTENER);
        this.settings = settings;
        isBroker = roles != Roles.CONTROLLER;
        isRackAware = parseSelector(settings.required(ClusterSettings.REPLICA_SELECTOR));
        voters = parseVoters(name, Roles.list(foreign, Roles.VOTERS));
        bootstrapServers = Roles.list(foreign, Roles.BOOTSTRAP_SERVERS).stream()
                .map(address -> parseAddress(Roles.BOOTSTRAP_SERVERS, name, address))
                .toList();
        controllerListener = roles == Roles.BROKER ? null : ownListener(foreign, listeners);
        interBrokerListener = listeners.interBroker(foreign);
        listeners.clients().forEach(ClusterConfig::requireFixedPort);
        controllerListenerName = name.toUpperCase(Locale.ROOT);
        if (controllerListener != null && heartbeatIntervalMs() > sessionTimeoutMs() / 2) {
            throw new ConfigException(
                    ClusterSettings.HEARTBEAT_INTERVAL_MS.name(),
                    String.valueOf(heartbeatIntervalMs()),
                    "expected at most half of broker.session.timeout.ms, which is " + sessionTimeoutMs());
        }
    }

    private static SortedMap<Integer, Endpoint> parseVoters(String listener, List<String> elements) {
        SortedMap<Integer, Endpoint> voters = new TreeMap<>();
        for (String element : elements) {
            if (!element.matches("\\d{1,9}@.+")) {
                throw new ConfigException(Roles.VOTERS, element, "expected ID@HOST:PORT, such as 1@127.0.0.1:9192");
            }
            String[] parts = element.split("@", 2);
            Endpoint address = parseAddress(Roles.VOTERS, listener, parts[1]);
            if (voters.containsValue(address) || voters.put(Integer.valueOf(parts[0]), address) != null) {
                throw new ConfigException(Roles.VOTERS, element, "give each voter its own id and its own address");
            }
        }
        return Collections.unmodifiableSortedMap(voters);
    }

    private static Endpoint parseAddress(String key, String listener, String text) {
        Endpoint address = text.matches("[^@/]+:\\d+") ? Endpoint.parse(key, listener + "://" + text) : null;
        if (address == null || address.port() == 0 || address.isEveryAddress()) {
            throw new ConfigException(
                    key, text, "expected HOST:PORT that other nodes can connect to, such as 127.0.0.1:9192");
        }
        return address;
    }

    /** Returns the controller listener. It binds to this voter's address unless {@code listeners} contains another. */
    private ListenerConfig ownListener(Map<String, String> foreign, Listeners listeners) {
        int nodeId = settings.int32(BrokerSettings.NODE_ID);
        Endpoint advertised = voters.get(nodeId);
        if (advertised == null) {
            throw new ConfigException(
                    Roles.VOTERS,
                    foreign.getOrDefault(Roles.VOTERS, ""),
                    "node.id=" + nodeId + " is not listed; list all controllers as ID@HOST:PORT,… (--quorum),"
                            + " or use --join for a broker without a controller");
        }
        Endpoint bind = listeners.controllers().stream()
                .filter(listener -> listener.name().equals(advertised.name()))
                .findFirst()
                .orElse(advertised);
        for (ListenerConfig client : listeners.clients()) {
            if (client.bind().port() == bind.port()) {
                throw new ConfigException(
                        Roles.VOTERS,
                        nodeId + "@" + advertised.address(),
                        "the listener " + client.name() + " has the same port; give the controller a port of its own");
            }
        }
        return new ListenerConfig(bind, advertised);
    }

    private static boolean parseSelector(String name) {
        if (!name.isEmpty() && !name.equals(ClusterSettings.RACK_AWARE_SELECTOR)) {
            throw new ConfigException(
                    ClusterSettings.REPLICA_SELECTOR.name(),
                    name,
                    "custom selectors are not supported; remove the setting to select by rack, or leave it empty for the leader");
        }
        return !name.isEmpty();
    }

    private static void requireFixedPort(ListenerConfig listener) {
        if (listener.bind().port() == 0) {
            throw new ConfigException(
                    BrokerSettings.LISTENERS.name(),
                    listener.bind().toString(),
                    "a broker of a cluster registers its address before it listens; choose a port other than 0");
        }
    }

    /** Returns whether this node hosts partitions. Otherwise it is only a controller. */
    public boolean isBroker() {
        return isBroker;
    }

    /** Returns the listener of this node's controller, or null if the node is only a broker. */
    public @Nullable ListenerConfig controllerListener() {
        return controllerListener;
    }

    /** Returns the name of the listener at which this node connects to controllers. */
    public String controllerListenerName() {
        return controllerListenerName;
    }

    /** Returns {@code controller.quorum.voters} by node id. It may be empty if the node is only a broker. */
    public SortedMap<Integer, Endpoint> voters() {
        return voters;
    }

    /** Returns {@code controller.quorum.bootstrap.servers}, or the addresses of the voters if that is not set. */
    public List<Endpoint> bootstrapServers() {
        return bootstrapServers.isEmpty() ? List.copyOf(voters.values()) : bootstrapServers;
    }

    /**
     * Returns whether this controller finds the other voters through {@link #bootstrapServers}, because it is the only one in
     * {@link #voters}. Such a node never founds a cluster.
     */
    public boolean joinsAsVoter() {
        return controllerListener != null
                && voters.size() == 1
                && !voters.values().containsAll(bootstrapServers);
    }

    /** Returns whether this node founds a cluster without asking any other, if its directory does not belong to one. */
    public boolean foundsAlone() {
        return controllerListener != null && voters.size() == 1 && !joinsAsVoter();
    }

    /** Returns {@code inter.broker.listener.name}. The default is PLAINTEXT, or else the first listener. */
    public String interBrokerListener() {
        return interBrokerListener;
    }

    /** Returns whether {@code replica.selector.class} sends consumers to a replica in their rack (KIP-392). */
    public boolean isRackAware() {
        return isRackAware;
    }

    /** Returns {@code broker.session.timeout.ms}. */
    public int sessionTimeoutMs() {
        return settings.int32(ClusterSettings.SESSION_TIMEOUT_MS);
    }

    /** Returns {@code broker.heartbeat.interval.ms}. */
    public int heartbeatIntervalMs() {
        return settings.int32(ClusterSettings.HEARTBEAT_INTERVAL_MS);
    }

    /** Returns {@code controlled.shutdown.enable}. */
    public boolean isControlledShutdownEnabled() {
        return settings.bool(ClusterSettings.CONTROLLED_SHUTDOWN);
    }

    /** Returns {@code state.change.log.bytes}. */
    public long stateChangeLogBytes() {
        return settings.int64(ClusterSettings.STATE_CHANGE_LOG_BYTES);
    }

    /** Returns {@code leader.imbalance.per.broker.percentage}. */
    public int leaderImbalancePercentage() {
        return settings.int32(ClusterSettings.LEADER_IMBALANCE_PERCENTAGE);
    }

    /** Returns the interval of the elections of preferred leaders, or nothing if they are disabled. */
    public OptionalLong leaderImbalanceCheckIntervalNs() {
        return settings.bool(ClusterSettings.AUTO_LEADER_REBALANCE)
                ? OptionalLong.of(
                        TimeUnit.SECONDS.toNanos(settings.int64(ClusterSettings.LEADER_IMBALANCE_CHECK_SECONDS)))
                : OptionalLong.empty();
    }

    /** Returns the settings of the Raft client and of the metadata log, in Kafka's notation. */
    public Map<String, String> raftSettings() {
        return ClusterSettings.RAFT.stream().collect(Collectors.toMap(Setting::name, settings::required));
    }
}
