package io.splashdam.broker.config;

import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.ConfigProblems;
import io.splashdam.broker.config.setting.ConfigProviders;
import io.splashdam.broker.config.setting.PropertiesText;
import io.splashdam.broker.config.setting.Settings;
import io.splashdam.broker.storage.Schemes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the settings of a broker from several sources, and remembers the source of each value for error messages. In
 * ascending order of precedence, the sources are: a properties file, the environment variables of Kafka's container
 * images, those of Splashdam, and command line options. The last option for a key wins. Not thread-safe.
 *
 * <pre>{@code
 * BrokerConfig config = new BrokerConfigSources()
 *         .file(Path.of("broker.properties"))
 *         .environment(System.getenv())     // SPLASHDAM_LOG_RETENTION_MS is log.retention.ms
 *         .set("ring.max.bytes=128mb")
 *         .load();
 * }</pre>
 */
public final class BrokerConfigSources {
    private static final String PREFIX = "SPLASHDAM_";

    /** Variables of the launcher script and the JVM, which are not broker settings. */
    private static final Set<String> LAUNCHER_VARIABLES = Set.of(
            "SPLASHDAM_APP_JAVA_OPTS",
            "SPLASHDAM_BOOTSTRAP",
            "SPLASHDAM_COMMAND_CONFIG",
            "SPLASHDAM_PROFILE",
            "SPLASHDAM_PROFILES",
            "SPLASHDAM_JAVA_OPTS",
            "SPLASHDAM_LOG",
            "SPLASHDAM_NO_BUILD");

    /** Variables that Kubernetes adds to each container if there is a service with the name splashdam or kafka. */
    private static final Pattern KUBERNETES_VARIABLES = Pattern.compile(
            "(SPLASHDAM|KAFKA)_([A-Z0-9_]+_)?(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT|PORT_\\d+_(TCP|UDP|SCTP)(_.+)?)");

    private final Map<String, SourcedValue> file = new HashMap<>();
    private final Map<String, SourcedValue> kafkaEnvironment = new HashMap<>();
    private final Map<String, SourcedValue> environment = new HashMap<>();
    private final Map<String, SourcedValue> flags = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private @Nullable Function<Map<String, String>, Path> dataDirectory;

    private boolean hasQuorumFlag;

    private record SourcedValue(String value, String origin) {}

    /**
     * Reads a properties file, which must be encoded in UTF-8.
     *
     * @throws ConfigException if the file cannot be read
     */
    public BrokerConfigSources file(Path path) {
        String text = read(path);
        Properties properties = new Properties();
        try {
            PropertiesText.load(text, properties);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException("--config", path.toString(), "is not a valid properties file: " + e.getMessage());
        }
        Map<String, Integer> lines = lineNumbers(text);
        for (String key : properties.stringPropertyNames()) {
            Integer line = lines.get(key);
            String origin = path.getFileName() + (line == null ? "" : ", line " + line);
            file.put(key, new SourcedValue(properties.getProperty(key), origin));
        }
        return this;
    }

    private static String read(Path path) {
        try {
            return Files.readString(path);
        } catch (NoSuchFileException e) {
            throw new ConfigException("--config", path.toString(), "the file does not exist");
        } catch (AccessDeniedException e) {
            throw new ConfigException(
                    "--config", path.toString(), "cannot be read by this user; change its permissions");
        } catch (CharacterCodingException e) {
            throw new ConfigException(
                    "--config", path.toString(), "is not encoded in UTF-8; save it with this encoding");
        } catch (IOException e) {
            throw new ConfigException("--config", path.toString(), "cannot be read: " + e.getMessage());
        }
    }

    /**
     * Returns the number of the last line with each key. Keys that contain escape sequences are not found; their error
     * messages have no line number.
     */
    private static Map<String, Integer> lineNumbers(String text) {
        Map<String, Integer> numbers = new HashMap<>();
        BufferedReader lines = new BufferedReader(new StringReader(text));
        int number = 0;
        for (String line : (Iterable<String>) lines.lines()::iterator) {
            number++;
            String key = line.stripLeading().split("[=:\\s]", 2)[0];
            numbers.put(key, number);
        }
        return numbers;
    }

    /**
     * Reads all variables that begin with {@code SPLASHDAM_}. The remainder of the name, in lower case and with dots
     * instead of underscores, is the key. If the environment configures a Kafka broker, also reads the {@code KAFKA_}
     * variables of Kafka's container images ({@link KafkaEnvironment}).
     */
    public BrokerConfigSources environment(Map<String, String> variables) {
        variables.forEach((name, value) -> {
            if (name.startsWith(PREFIX)
                    && !LAUNCHER_VARIABLES.contains(name)
                    && !KUBERNETES_VARIABLES.matcher(name).matches()) {
                String key =
                        name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.');
                environment.put(key, new SourcedValue(value, name));
            }
        });
        if (KafkaEnvironment.describesBroker(variables.keySet())) {
            addKafkaVariables(new TreeMap<>(variables));
        }
        return this;
    }

    private void addKafkaVariables(SortedMap<String, String> variables) {
        List<String> ignored = new ArrayList<>();
        variables.forEach((name, value) -> {
            String key = KafkaEnvironment.key(name);
            if (key == null || KUBERNETES_VARIABLES.matcher(name).matches()) {
                return;
            }
            if (!BrokerSettings.all().containsKey(key) && !KafkaKeys.isKnown(key)) {
                ignored.add(name);
            } else if (KafkaEnvironment.isBitnami(name) || !kafkaEnvironment.containsKey(key)) {
                kafkaEnvironment.put(key, new SourcedValue(KafkaEnvironment.value(name, value), name));
            }
        });
        notes.add("the environment variables configure a Kafka broker, and are interpreted as in Kafka's container"
                + " images: "
                + kafkaEnvironment.size() + (kafkaEnvironment.size() == 1 ? " setting" : " settings")
                + (ignored.isEmpty() ? "" : "; ignored variables: " + String.join(", ", ignored)));
    }

    /**
     * Adds a setting from the option {@code --set key=value}.
     *
     * @throws ConfigException if the key is missing
     */
    public BrokerConfigSources set(String keyAndValue) {
        int equals = keyAndValue.indexOf('=');
        if (equals <= 0) {
            throw new ConfigException("--set", keyAndValue, "expected key=value, such as --set ring.max.bytes=128mb");
        }
        return flag(keyAndValue.substring(0, equals).strip(), keyAndValue.substring(equals + 1), "--set");
    }

    /**
     * Adds a setting from a command line option of its own.
     *
     * @param flag the option as entered by the user, such as {@code --listen}
     */
    public BrokerConfigSources flag(String key, String value, String flag) {
        flags.put(key, new SourcedValue(value, flag));
        return this;
    }

    /** Replaces the default of a setting. The file, the environment and the options take precedence. */
    public BrokerConfigSources byDefault(String key, String value) {
        file.putIfAbsent(key, new SourcedValue(value, "the default"));
        return this;
    }

    /** Adds the settings of a secured data directory, with the lowest precedence. */
    public BrokerConfigSources securityOf(Path data) {
        dataDirectory = values -> data;
        return this;
    }

    /** Does the same as {@link #securityOf} for the directory of {@code log.dirs}, or else for {@code byDefault}. */
    public BrokerConfigSources securityOfDataDirectory(Path byDefault) {
        dataDirectory = values -> {
            // The problems are reported when all settings are validated.
            Map<String, String> resolved = ConfigProviders.resolveAll(values, System.getenv(), new ConfigProblems());
            String data = BrokerConfig.dataDirectory(new Settings(resolved));
            return data == null ? byDefault : Schemes.path(data.strip());
        };
        return this;
    }

    /**
     * Adds the options {@code --quorum} and {@code --join}; each is null if it is not given. They make the node part of a
     * cluster, even if the other sources are Kafka's settings for a single node.
     */
    public BrokerConfigSources cluster(@Nullable String quorum, @Nullable String join) {
        if (quorum != null) {
            hasQuorumFlag = true;
            flag(Roles.VOTERS, quorum, "--quorum");
            flags.putIfAbsent(Roles.BOOTSTRAP_SERVERS, new SourcedValue("", "--quorum"));
        } else if (join != null) {
            flag(Roles.KEY, "broker", "--join");
        }
        return join == null ? this : flag(Roles.BOOTSTRAP_SERVERS, join, "--join");
    }

    /**
     * Returns the configuration from all sources.
     *
     * @throws ConfigException if settings are invalid or unknown. The message lists all of them with their sources, in
     *     the order of their keys.
     */
    public BrokerConfig load() {
        return load(Machine.ofThisProcess());
    }

    BrokerConfig load(Machine machine) {
        Map<String, SourcedValue> merged = new HashMap<>(file);
        merged.putAll(kafkaEnvironment);
        merged.putAll(environment);
        merged.putAll(flags);
        Map<String, String> values = new HashMap<>();
        Map<String, String> origins = new HashMap<>();
        merged.forEach((key, found) -> {
            values.put(key, found.value());
            origins.put(key, found.origin());
        });
        List<String> roles = Roles.list(values, Roles.KEY);
        if (hasQuorumFlag && (roles.isEmpty() || Set.copyOf(roles).equals(Set.of("broker", "controller")))) {
            values.put(Roles.KEY, Roles.BY_QUORUM);
        }
        Map<String, String> all =
                dataDirectory == null ? values : SecurityDirectory.addTo(values, dataDirectory.apply(values));
        for (String key : all.keySet()) {
            origins.putIfAbsent(key, SecurityDirectory.SETTINGS);
        }
        return BrokerConfig.of(all, origins, notes, machine);
    }
}
