package io.splashdam.app.registry;

import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryRefusal;
import io.splashdam.schemas.client.RegistryUnavailableException;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects the registry: that of the option, else that of the client's settings, else that of the brokers. */
public final class RegistryOptions {
    @Option(
            names = "--schemas",
            paramLabel = "URL",
            description = "URL of the schema registry (default: schema.registry.url of the file or profile, else the"
                    + " registry of the broker).")
    private @Nullable String url;

    /** Returns true if the user has named a registry. */
    public boolean isGiven(ConnectOptions connect) {
        return url != null || connect.clientConfig(Map.of()).containsKey(RegistryClient.URL);
    }

    /** Returns a client, or throws a {@link CommandFailure} if there is no registry. */
    public RegistryClient require(ConnectOptions connect, int timeoutMs) {
        RegistryClient client = find(connect, timeoutMs);
        if (client == null) {
            throw CommandFailure.notFound(
                    "found no schema registry in the settings of the broker at " + connect.bootstrap(),
                    "start it with --schemas 127.0.0.1:8081, or add --schemas URL here");
        }
        return client;
    }

    /** Returns null if there is no registry. */
    public @Nullable RegistryClient find(ConnectOptions connect, int timeoutMs) {
        Map<String, Object> settings = connect.clientConfig(Map.of());
        if (isGiven(connect)) {
            return client(url != null ? url : String.valueOf(settings.get(RegistryClient.URL)), settings, timeoutMs);
        }
        List<String> urls = ofBrokers(
                connect, String.valueOf(settings.get("security.protocol")).endsWith("SSL"), timeoutMs);
        // The registry of a broker has its users and its certificate.
        Map.copyOf(settings).forEach((key, value) -> {
            if (key.startsWith("ssl.")) {
                settings.putIfAbsent("schema.registry." + key, value);
            }
        });
        if (String.valueOf(settings.get("sasl.jaas.config")).contains("password")
                && !settings.containsKey("basic.auth.user.info")
                && urls.stream()
                        .allMatch(
                                each -> each.startsWith("https:") || isLoopback(each.replaceAll("^.*//|:\\d+$", "")))) {
            settings.putIfAbsent("basic.auth.credentials.source", "SASL_INHERIT");
        }
        return urls.isEmpty() ? null : client(String.join(",", urls), settings, timeoutMs);
    }

    /** Returns a client that waits for a registry that is busy, but not for one that is absent or refuses the login. */
    public static RegistryClient client(String url, Map<String, ?> settings, int timeoutMs) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(RegistryClient.URL, url.contains("://") ? url : "http://" + url);
        all.put(RegistryClient.TIMEOUT, timeoutMs);
        try {
            return new RegistryClient(all, RegistryOptions::isBusy);
        } catch (KafkaException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()), "");
        }
    }

    private static boolean isBusy(RegistryUnavailableException e) {
        return e.status() == 429 || e.status() > 500;
    }

    private static List<String> ofBrokers(ConnectOptions connect, boolean usesTls, int timeoutMs) {
        List<String> urls = new ArrayList<>();
        try (Admin admin = connect.admin(timeoutMs)) {
            for (Node node : admin.describeCluster().nodes().get()) {
                var broker = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
                Config config =
                        admin.describeConfigs(List.of(broker)).all().get().get(broker);
                ConfigEntry entry = config == null ? null : config.get("schemas.listener");
                String address = entry == null || entry.value() == null ? "" : entry.value();
                int colon = address.lastIndexOf(':');
                if (colon < 0 || address.endsWith(":0")) {
                    continue;
                }
                String host = address.substring(0, colon);
                if (host.matches("|0\\.0\\.0\\.0|\\[::]")) {
                    host = node.host().contains(":") ? "[" + node.host() + "]" : node.host();
                }
                // The loopback address of another machine could lead to another registry on this one.
                if (!isLoopback(host) || isOfThisMachine(node.host())) {
                    urls.add((usesTls && !isLoopback(host) ? "https://" : "http://") + host + address.substring(colon));
                }
            }
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof AuthorizationException)) {
                throw KafkaFailures.of(e, "looking for the schema registry", connect.bootstrap());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return urls;
    }

    private static boolean isLoopback(String host) {
        return host.matches("localhost|127\\.[0-9.]+|\\[?::1]?");
    }

    private static boolean isOfThisMachine(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the failure of a command for an exception of a {@link RegistryClient}. */
    public static CommandFailure failure(KafkaException e) {
        int status = e instanceof RegistryRefusal refusal ? refusal.status() : -1;
        String message = String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
        if (e instanceof RegistryUnavailableException away) {
            boolean isAway = away.status() == 0 || isBusy(away);
            String remedy = away.status() == 401 ? "set basic.auth.user.info with --command-config" : "";
            return new CommandFailure(
                    isAway ? ExitCode.UNREACHABLE : ExitCode.FAILED, message, isAway ? "check --schemas" : remedy);
        }
        return switch (status) {
            case 404 -> CommandFailure.notFound(message, "`splashdam schemas --list` shows all subjects");
            case 409 -> new CommandFailure(ExitCode.CONFLICT, message, "");
            case 400, 422 -> CommandFailure.usage(message, "");
            default -> new CommandFailure(ExitCode.FAILED, message, "");
        };
    }
}
