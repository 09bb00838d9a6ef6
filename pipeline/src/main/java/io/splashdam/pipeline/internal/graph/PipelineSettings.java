package io.splashdam.pipeline.internal.graph;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.ConfigProviders;
import io.splashdam.broker.storage.Schemes;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the keys of a pipeline by their owners, before any class is loaded. docs/guides/pipelines.md describes them.
 *
 * @param classpath jars and directories that contain the applications
 * @param embedded data directory of a broker in this process, or null
 * @param bootstrap address of a cluster, or null
 * @param listen port on which the embedded broker accepts Kafka clients; null for none
 * @param http address of the HTTP server; null for none
 * @param console the value of {@code console.listener}, also without an embedded broker
 * @param app the class of the only application, or null if there is none or they have names
 * @param apps the keys behind {@code app.NAME.} by name, including {@code class}
 * @param shared the settings of all applications, including the pipeline's {@code application.id}
 * @param connectors the keys that begin with {@code source.} or {@code sink.}
 * @param topics the keys that declare topics
 * @param broker the settings of the embedded broker, without the prefix {@code broker.}
 * @param recalculation the keys about recalculations and the versions of code
 * @param keepInput for how long input is kept; null without a limit
 * @param skip records whose errors contain this text become dead letters; null for none
 * @param worker the keys for the worker of Kafka Connect: {@code plugins}, {@code connect} and {@code connect.*}
 */
public record PipelineSettings(
        List<String> classpath,
        @Nullable Path embedded,
        @Nullable String bootstrap,
        @Nullable Integer listen,
        @Nullable String http,
        String console,
        @Nullable String app,
        Map<String, Map<String, String>> apps,
        Map<String, String> shared,
        Map<String, String> connectors,
        Map<String, String> topics,
        Map<String, String> broker,
        RecalculationKeys recalculation,
        @Nullable Duration keepInput,
        @Nullable String skip,
        Map<String, String> worker) {
    public static final String KEEP_INPUT = "keep.input";
    public static final String SKIP = "skip";

    private static final Logger log = LoggerFactory.getLogger(PipelineSettings.class);
    private static final Pattern CLIENT_KEY =
            Pattern.compile("(security|sasl|ssl|((main|restore|global)\\.)?consumer|producer|admin)\\..*"
                    + "|cluster\\.timeout\\.ms|replication\\.factor");
    private static final Pattern REGISTRY_KEY = Pattern.compile("(schema\\.registry|basic\\.auth|bearer\\.auth)\\..*");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(\\w+)}");
    private static final Pattern FILE_PLACEHOLDER = Pattern.compile("\\$\\{(?:file|directory):[^}]*:([^}:]+)}");
    private static final Set<String> OPTIONS =
            Set.of("app", "classpath", "embedded", "bootstrap", "listen", "http", "console", "schemas", SKIP);

    /**
     * Sorts and validates the keys.
     *
     * @param needsLog false if the pipeline is only printed
     * @throws PipelineException if they are invalid
     */
    public static PipelineSettings of(Map<String, String> keys, boolean needsLog) {
        Map<String, String> left = new TreeMap<>(keys);
        String app = left.remove("app");
        String classpath = left.remove("classpath");
        String embedded = left.remove("embedded");
        String bootstrap = left.remove("bootstrap");
        String listen = left.remove("listen");
        String http = left.remove("http");
        Map<String, String> connectors = take(left, key -> key.startsWith("source.") || key.startsWith("sink."));
        if (connectors.keySet().stream().anyMatch(key -> key.endsWith(".type"))) {
            ConnectorTypes.installed().insertShared(connectors, left);
        }
        if (!needsLog) {
            // A diagram needs no secrets.
            connectors.replaceAll((key, value) ->
                    VARIABLE.matcher(value).replaceAll(found -> System.getenv(found.group(1)) == null ? "$1" : "$0"));
            connectors.replaceAll(
                    (key, value) -> FILE_PLACEHOLDER.matcher(value).replaceAll("$1"));
        } else {
            left.replaceAll(PipelineSettings::withSecrets);
        }
        // Without plugins, these keys may be settings of an application.
        boolean hasPlugins = connectors.keySet().stream().anyMatch(key -> key.endsWith("." + PluginDefinition.CLASS));
        Map<String, String> worker = take(left, key -> hasPlugins && key.matches("plugins|connect(\\..*)?"));
        Map<String, String> topics = take(left, TopicKeys::isDeclaration);
        RecalculationKeys recalculation = RecalculationKeys.take(left);
        String keepInput = left.remove(KEEP_INPUT);
        String skip = left.remove(SKIP);
        if (skip != null && skip.isBlank()) {
            throw usage(SKIP + " is empty; expected a part of an error, such as \"orders.csv line 17\"");
        }
        Map<String, String> broker = broker(take(left, key -> key.startsWith("broker.")));
        String console = console(left.remove("console"), embedded == null ? Map.of() : broker, http);
        String schemas = left.remove("schemas");
        if (schemas != null) {
            broker.put("schemas.listener", schemas);
        }
        if (!worker.containsKey("connect.schema.registry.url")) {
            take(new TreeMap<>(left), REGISTRY_KEY.asMatchPredicate())
                    .forEach((key, value) -> worker.putIfAbsent("connect." + key, value));
        }
        // A single application may have settings of its own that begin with "app.".
        Map<String, Map<String, String>> apps =
                app == null ? apps(take(left, key -> key.startsWith("app."))) : Map.of();
        left.keySet().forEach(key -> checkSetting("", key, embedded != null));
        apps.forEach(
                (name, own) -> own.keySet().forEach(key -> checkSetting("app." + name + ".", key, embedded != null)));
        if (app != null) {
            left.putIfAbsent("application.id", app.substring(app.lastIndexOf('.') + 1));
        }
        if (left.containsKey("state.dir")) {
            diskPath("state.dir", left.get("state.dir"));
        }
        return new PipelineSettings(
                paths(classpath == null ? "" : classpath),
                embedded == null ? null : diskPath("embedded", embedded),
                bootstrap,
                listen == null ? null : port(listen),
                http,
                console,
                app,
                apps,
                left,
                connectors,
                topics,
                broker,
                recalculation,
                keepInput == null ? null : keptTime(keepInput.strip()),
                skip,
                worker);
    }

    /** There is no unit "m", because a user who means months would lose the input after minutes. */
    private static Duration keptTime(String text) {
        try {
            Duration time =
                    Duration.parse(text.replaceFirst("^(\\d+)d$", "P$1D").replaceFirst("^(\\d+)h$", "PT$1H"));
            if (time.toMillis() > 0) {
                return time;
            }
        } catch (DateTimeParseException | ArithmeticException e) {
            // The exception below reports it.
        }
        throw usage(KEEP_INPUT + "=" + text + ": expected days or hours above 0, such as 90d or 12h;"
                + " without the key, all input is kept");
    }

    /** Replaces the placeholders in a setting of clients. Connectors and brokers replace their own. */
    private static String withSecrets(String key, String value) {
        if (!isOfClients(key)) {
            return value;
        }
        try {
            return new ConfigProviders(System.getenv()).resolve(value);
        } catch (IllegalArgumentException e) {
            throw usage(key + ": " + e.getMessage());
        }
    }

    /** Returns those of the shared settings that are only for the clients of Kafka and a schema registry, which connectors use too. */
    public Map<String, String> clientSettings() {
        return take(new TreeMap<>(shared), PipelineSettings::isOfClients);
    }

    /** Returns true if a key is only for the clients of Kafka or of a schema registry. */
    public static boolean isOfClients(String key) {
        return CLIENT_KEY.matcher(key).matches() || isOfRegistry(key);
    }

    /** Returns true if a key is only for the client of a schema registry. */
    public static boolean isOfRegistry(String key) {
        return REGISTRY_KEY.matcher(key).matches();
    }

    /** Removes the wanted keys from a map, and returns them with their values. */
    public static Map<String, String> take(Map<String, String> keys, Predicate<String> isWanted) {
        Map<String, String> taken = new TreeMap<>(keys);
        taken.keySet().removeIf(isWanted.negate());
        keys.keySet().removeAll(taken.keySet());
        return taken;
    }

    private static Map<String, Map<String, String>> apps(Map<String, String> keys) {
        Map<String, Map<String, String>> apps = new TreeMap<>();
        keys.forEach((key, value) -> {
            String[] words = key.split("\\.", 3);
            if (words.length < 3 || !words[1].matches("[\\w-]+")) {
                throw usage(key + ": expected app.NAME.KEY, with letters, digits, '_' and '-' in NAME");
            }
            if (!keys.containsKey("app." + words[1] + ".class")) {
                throw usage(key + ": there is no application " + words[1] + "; correct the name, or add app." + words[1]
                        + ".class");
            }
            apps.computeIfAbsent(words[1], any -> new TreeMap<>()).put(words[2], value);
        });
        return apps;
    }

    private static Map<String, String> broker(Map<String, String> keys) {
        Map<String, String> settings = new TreeMap<>();
        // Some names, such as broker.rack, have the prefix already.
        keys.forEach((key, value) ->
                settings.put(BrokerConfig.isSetting(key) ? key : key.substring("broker.".length()), value));
        if (settings.containsKey("log.dirs") || settings.containsKey("log.dir")) {
            throw usage("broker.log.dirs would have no effect; name the directory with "
                    + Remedy.flagOrJava("--embedded DIR", "Splashdam.open"));
        }
        return settings;
    }

    /** Refuses keys that would reach an application, although they are meant for something else. */
    private static void checkSetting(String prefix, String key, boolean isEmbedded) {
        if (isEmbedded && CLIENT_KEY.matcher(key).matches()) {
            throw usage("--set " + prefix + key + ": is a setting of Kafka's clients, which requires --bootstrap");
        }
        if (key.matches("app\\.[^.]+\\.class")) {
            throw usage(key + " cannot be combined with " + new Remedy("app or --app", "app", "app")
                    + "; give every application a name");
        }
        if (OPTIONS.contains(key)
                || key.equals(KEEP_INPUT)
                || key.matches("bootstrap\\.servers|(source|sink|broker)\\..*")
                || TopicKeys.isDeclaration(key)) {
            throw usage(prefix + key + ": applies to the whole pipeline; write " + key);
        }
        if (BrokerConfig.isSetting(key)
                && !CLIENT_KEY.matcher(key).matches()
                && !StreamsConfig.configDef().names().contains(key)
                && !ProducerConfig.configNames().contains(key)
                && !ConsumerConfig.configNames().contains(key)) {
            throw usage(prefix + key + " is a setting of brokers; "
                    + Remedy.flagOrJava(
                            "write broker." + key + " for the one of --embedded", "pass it to Splashdam.open"));
        }
    }

    private static String console(@Nullable String given, Map<String, String> broker, @Nullable String http) {
        if (given == null) {
            // The console opens first, and must not take the port of --http.
            boolean isPortNeeded = (":" + http).endsWith(":" + ConsoleConfig.DEFAULT_PORT);
            return broker.getOrDefault("console.listener", isPortNeeded ? "off" : "auto");
        }
        try {
            var _ = ConsoleConfig.OF_APPLICATIONS.withListener(given);
            return given;
        } catch (ConfigException e) {
            throw usage(Remedy.flagOrJava("--console ", "console=") + given + ": expected auto, off or HOST:PORT");
        }
    }

    private static List<String> paths(String classpath) {
        return Pattern.compile(File.pathSeparator, Pattern.LITERAL)
                .splitAsStream(classpath)
                .filter(path -> !path.isEmpty())
                .toList();
    }

    private static int port(String text) {
        if (text.matches("(?!127\\.0\\.0\\.1:|localhost:).+:\\d+")) {
            log.warn("--listen {}: the host has no effect; set broker.listeners=PLAINTEXT://{} instead", text, text);
        }
        try {
            int port = Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
            if (port >= 0 && port < 65_536) {
                return port;
            }
        } catch (NumberFormatException e) {
            // The exception below reports it.
        }
        throw usage(Remedy.flagOrJava("--listen ", "listen=") + text + ": expected a port");
    }

    public static PipelineException usage(String what) {
        return new PipelineException(Reason.INVALID, what);
    }

    /** Returns the value of a key that cannot name a bucket. */
    public static Path diskPath(String key, String value) {
        try {
            return Schemes.expectDisk(key, Schemes.path(value));
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }
}
