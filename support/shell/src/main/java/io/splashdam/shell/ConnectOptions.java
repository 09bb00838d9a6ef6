package io.splashdam.shell;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options that select a broker and configure the Kafka client. */
public final class ConnectOptions {
    private static final int CONNECT_TIMEOUT_MS = 3_000;

    private static final String DEFAULT_BOOTSTRAP = "localhost:9092";
    private static final String BOOTSTRAP_VARIABLE = "SPLASHDAM_BOOTSTRAP";
    private static final String CONFIG_VARIABLE = "SPLASHDAM_COMMAND_CONFIG";

    @Option(
            names = {"--bootstrap-server", "--bootstrap", "-b"},
            paramLabel = "HOST:PORT",
            description = "Addresses of one or more brokers, separated by commas"
                    + " (default: that of the file or profile, else SPLASHDAM_BOOTSTRAP, else localhost:9092).")
    private @Nullable String bootstrap;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "${env:SPLASHDAM_PROFILE}",
            description = "Profile with an address and client settings (default: SPLASHDAM_PROFILE).")
    private @Nullable String profile;

    @Option(
            names = "--profiles",
            paramLabel = "FILE",
            description = "File with profiles, as NAME.SETTING=VALUE"
                    + " (default: SPLASHDAM_PROFILES, else ~/.config/splashdam/profiles.properties).")
    private @Nullable Path profilesFile;

    @Option(
            names = {"--command-config", "--producer.config", "--consumer.config"},
            paramLabel = "FILE",
            description = "Properties file with settings of the Kafka client; overrides the profile"
                    + " (default without a profile: SPLASHDAM_COMMAND_CONFIG).")
    private @Nullable Path configFile;

    @Option(
            names = {"--command-property", "--producer-property", "--consumer-property"},
            paramLabel = "KEY=VALUE",
            description = "One setting of the Kafka client; overrides the file.")
    private Map<String, String> properties = new LinkedHashMap<>();

    private @Nullable Map<String, String> storedSettings;

    /**
     * Returns options with a fixed address, for commands that have their own flags for it.
     *
     * @param properties settings of the Kafka client
     */
    public static ConnectOptions to(String bootstrap, Map<String, String> properties) {
        var options = new ConnectOptions();
        options.bootstrap = bootstrap;
        options.properties = Map.copyOf(properties);
        return options;
    }

    /** Sets the file with settings of the Kafka client, and returns these options. Null selects the default. */
    public ConnectOptions withFile(@Nullable Path file) {
        configFile = file;
        return this;
    }

    /** Adds settings that override those of the profile and the file, and returns these options. */
    public ConnectOptions withSettings(Map<String, String> settings) {
        Map<String, String> all = new LinkedHashMap<>(storedSettings());
        all.putAll(settings);
        storedSettings = all;
        return this;
    }

    /** Ignores profiles and files, also those that the environment names, and returns these options. */
    public ConnectOptions withoutStoredSettings() {
        storedSettings = Map.of();
        return this;
    }

    /** Sets the address, for commands that accept it as a parameter instead of a flag. */
    public void bootstrap(String address) {
        bootstrap = address;
    }

    /**
     * Returns the addresses of the brokers, separated by commas. Takes them from the command line, the file, the profile, the
     * environment or the default, in this order.
     */
    public String bootstrap() {
        String stored = storedSettings().get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
        if (bootstrap != null) {
            return bootstrap;
        }
        if (stored != null) {
            return stored;
        }
        String fromEnvironment = System.getenv(BOOTSTRAP_VARIABLE);
        return fromEnvironment == null || fromEnvironment.isBlank() ? DEFAULT_BOOTSTRAP : fromEnvironment;
    }

    /** Returns the settings of the profile and the file. They are read once, because the file may be a pipe. */
    private Map<String, String> storedSettings() {
        if (storedSettings == null) {
            boolean isNamed = profile != null && !profile.isEmpty();
            Map<String, String> stored = new LinkedHashMap<>(
                    isNamed ? Profiles.read(profilesPath()).named(String.valueOf(profile)) : Map.of());
            String byDefault = isNamed ? "" : System.getenv().getOrDefault(CONFIG_VARIABLE, "");
            if (configFile != null || !byDefault.isEmpty()) {
                stored.putAll(PropertiesFile.read(
                        configFile != null ? configFile : Path.of(byDefault), "check --command-config"));
            }
            storedSettings = stored;
        }
        return storedSettings;
    }

    private Path profilesPath() {
        return profilesFile != null
                ? profilesFile
                : Profiles.defaultFile(System.getenv(), System.getProperty("user.home", "."));
    }

    /**
     * Returns the settings for a Kafka client. Later ones override earlier ones: {@code defaults}, the profile, the
     * file, single properties, and the address.
     */
    public Map<String, Object> clientConfig(Map<String, Object> defaults) {
        var config = new LinkedHashMap<String, Object>(defaults);
        config.putAll(storedSettings());
        config.putAll(properties);
        config.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap());
        return config;
    }

    /**
     * Returns an admin client whose calls fail after {@code timeoutMs}. Fails immediately if no broker listens at the
     * address.
     */
    public Admin admin(int timeoutMs) {
        return admin(timeoutMs, timeoutMs);
    }

    /** Returns an admin client that tries another broker if a request takes longer than {@code requestTimeoutMs}. */
    public Admin admin(int timeoutMs, int requestTimeoutMs) {
        requireListener();
        return Admin.create(clientConfig(Map.of(
                "default.api.timeout.ms",
                timeoutMs,
                "request.timeout.ms",
                requestTimeoutMs,
                "reconnect.backoff.max.ms",
                500,
                "enable.metrics.push",
                "false")));
    }

    /**
     * Fails if nothing accepts connections at any of the addresses. Without this check, Kafka's clients would try to
     * connect until their timeout.
     */
    public void requireListener() {
        String problem = "";
        for (String address : bootstrap().split(",", -1)) {
            problem = connectionProblem(address.strip());
            if (problem.isEmpty()) {
                return;
            }
        }
        throw new CommandFailure(
                ExitCode.UNREACHABLE,
                "no broker at " + bootstrap() + " (" + problem + ")",
                "start one with `splashdam broker`, or set another address with --bootstrap-server");
    }

    /** Returns why no connection to this address is possible, or an empty string if it is. */
    private String connectionProblem(String address) {
        int colon = address.lastIndexOf(':');
        int port = colon < 0 ? -1 : portOf(address.substring(colon + 1));
        if (colon < 1 || port < 1 || port > 65_535) {
            throw CommandFailure.usage("'" + address + "' is not an address", "--bootstrap-server expects HOST:PORT");
        }
        String host = address.substring(0, colon).replaceAll("^\\[|]$", "");
        var target = new InetSocketAddress(host, port);
        if (target.isUnresolved()) {
            return "unknown host '" + host + "'";
        }
        try (var socket = new Socket()) {
            socket.connect(target, CONNECT_TIMEOUT_MS);
            if (!clientConfig(Map.of()).containsKey(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)
                    && TlsProbe.requiresTls(socket)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the broker at " + address + " requires TLS",
                        "add --command-config with a client.properties, such as the one in DIR/security");
            }
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static int portOf(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return -1;
        }
    }
}
