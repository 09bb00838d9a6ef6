package io.splashdam.app.worker;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.shell.CommandFailure;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the user's settings of a worker, and adds our defaults, which docs/guides/kafka-connect.md explains. */
public record WorkerSettings(Map<String, String> given) {
    public static final String DEFAULT_ADDRESS = "127.0.0.1:8083";
    public static final String DEFAULT_PLUGINS = "plugins";

    private static final String GROUP = "group.id";
    private static final String LISTENERS = "listeners";
    private static final String PLUGIN_PATH = "plugin.path";
    private static final String EXACTLY_ONCE = "exactly.once.source.support";
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final Predicate<String> IS_SECURITY =
            Pattern.compile("(security|sasl|ssl)\\..*").asMatchPredicate();

    private static final Map<String, String> DEFAULTS = Map.of(
            EXACTLY_ONCE,
            "enabled",
            "consumer.isolation.level",
            "read_committed",
            "session.timeout.ms",
            "6000",
            "heartbeat.interval.ms",
            "1000",
            "scheduled.rebalance.max.delay.ms",
            "0",
            "offset.flush.interval.ms",
            "5000",
            "offset.storage.partitions",
            "1",
            "status.storage.partitions",
            "1",
            "key.converter",
            JSON,
            "value.converter",
            JSON);

    static WorkerSettings of(Map<String, String> file, @Nullable String address, @Nullable String plugins) {
        Map<String, String> given = new TreeMap<>(file);
        if (address != null) {
            if (!address.matches("(https?://)?([\\w.-]+|\\[[\\p{XDigit}:]+]):\\d{1,5}")) {
                throw CommandFailure.usage("--connect " + address + " is not an address", "expected HOST:PORT");
            }
            given.put(LISTENERS, address.contains("://") ? address : "http://" + address);
        }
        given.putIfAbsent(LISTENERS, "http://" + DEFAULT_ADDRESS);
        Optional.ofNullable(plugins).ifPresent(path -> given.put(PLUGIN_PATH, path));
        if (given.containsKey("config.storage.topic")
                && !(given.containsKey(EXACTLY_ONCE) && given.containsKey(GROUP))) {
            throw CommandFailure.usage(
                    "all workers with this config.storage.topic must have the same " + GROUP + " and " + EXACTLY_ONCE,
                    "set both; Kafka's default is " + EXACTLY_ONCE + "=disabled, and ours is enabled");
        }
        return new WorkerSettings(given);
    }

    /** Reads the keys {@code connect}, {@code plugins} and {@code connect.*} of a pipeline. */
    public static WorkerSettings ofPipeline(String id, Map<String, String> keys) {
        Map<String, String> given =
                new TreeMap<>(Map.of(GROUP, PluginDefinition.groupOfWorkers(id), LISTENERS, "http://127.0.0.1:0"));
        keys.forEach((key, value) -> {
            if (key.matches("connect\\.(group\\.id|bootstrap\\.servers|\\w+\\.storage\\.topic)")) {
                throw CommandFailure.usage(key + "=" + value + ": the pipeline determines this setting", "remove it");
            }
            if (key.startsWith("connect.")) {
                given.put(key.substring("connect.".length()), value);
            }
        });
        return of(given, keys.get("connect"), keys.get("plugins"));
    }

    /** Throws a {@link CommandFailure} if the worker's jars or a directory of plugins are missing. */
    public WorkerSettings requireFiles() {
        var _ = OptionalJars.WORKER.files();
        for (String directory : given.getOrDefault(PLUGIN_PATH, "").split(",", -1)) {
            if (!Files.isDirectory(Path.of(directory.strip()))) {
                throw CommandFailure.notFound(
                        "there is no directory of plugins " + directory,
                        "correct the path, or add a plugin with `splashdam connectors --install GROUP:ARTIFACT:VERSION --plugins "
                                + directory + "`");
            }
        }
        return this;
    }

    /** Returns the security settings among those of a client, overridden by the worker's own. */
    Map<String, String> security(Map<String, ?> client) {
        Map<String, String> security = new TreeMap<>();
        client.forEach((key, value) -> security.put(key, String.valueOf(value)));
        security.putAll(given);
        security.keySet().removeIf(IS_SECURITY.negate());
        return security;
    }

    /** Returns what the user has said about the connection to the cluster. */
    public Map<String, String> connection() {
        Map<String, String> connection = new TreeMap<>(given);
        connection
                .keySet()
                .removeIf(key -> !IS_SECURITY.test(key) && !key.matches("bootstrap\\.servers|config\\.providers.*"));
        return connection;
    }

    boolean requiresLogin() {
        return !"false".equals(given.get(PluginWorker.LOGIN_REQUIRED));
    }

    /** Returns a name that only one living process can have, and that a restart keeps if the port is fixed. */
    String nameByAddress() {
        String listeners = String.valueOf(given.get(LISTENERS));
        try {
            return listeners.endsWith(":0")
                    ? UUID.randomUUID().toString()
                    : InetAddress.getLocalHost().getHostName() + listeners.replaceAll("\\w+://|[^\\w.]", "-");
        } catch (UnknownHostException e) {
            return UUID.randomUUID().toString();
        }
    }

    /** Returns all settings for Kafka's worker. */
    Map<String, String> complete(WorkerPlace place) {
        Map<String, String> all = new TreeMap<>(DEFAULTS);
        String group = given.getOrDefault(GROUP, "splashdam-workers");
        all.put(GROUP, group);
        Map.of("config", "-configs", "offset", "-offsets", "status", "-status").forEach((store, suffix) -> {
            all.put(store + ".storage.topic", group + suffix);
            all.put(
                    store + ".storage.replication.factor",
                    String.valueOf(Objects.requireNonNullElse(place.client().get("replication.factor"), -1)));
        });
        if (Files.isDirectory(Path.of(DEFAULT_PLUGINS))) {
            all.put(PLUGIN_PATH, DEFAULT_PLUGINS);
        }
        // Kafka's worker does not pass its own login on to the clients of connectors.
        security(place.client())
                .forEach((key, value) -> Stream.of("", "producer.", "consumer.", "admin.")
                        .forEach(prefix -> all.put(prefix + key, value)));
        if (!given.containsKey("schema.registry.url")) {
            all.putAll(place.registry());
        }
        all.putAll(given);
        place.hostNames().forEach(host -> all.merge(PluginWorker.HOST_NAMES, host, (own, more) -> own + "," + more));
        all.put("bootstrap.servers", place.bootstrap());
        all.merge("client.id", place.name(), (own, name) -> own + "-" + name);
        return all;
    }
}
