package io.splashdam.streams.http;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.console.ConsoleFactory;
import io.splashdam.broker.console.ConsolePort;
import io.splashdam.broker.console.RemoteCluster;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.query.AppQueries;
import io.splashdam.streams.engine.settings.AppSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web console of a process without a broker. It requires the same logins as {@link StateServer}, but other
 * instances do not learn its address. Thread-safe.
 *
 * @param site what the console shows, so that connectors can be added
 * @param url the address for a browser
 */
public record ApplicationConsole(Site site, ConsoleFactory.Server server, String url) implements AutoCloseable {
    /**
     * Opens the port.
     *
     * @param tokens see {@link Site#requireTokens}
     * @param cluster null if the console shows no dead letters
     * @throws StartFailure if logins cannot be checked
     * @throws UncheckedIOException if the address cannot be bound
     */
    public static ApplicationConsole start(
            StreamsConfig config,
            LogClient log,
            ConsoleConfig console,
            List<KafkaStreams> apps,
            Map<String, String> tokens,
            @Nullable RemoteCluster cluster) {
        var settings = new AppSettings(config);
        HttpUsers users = AppQueries.readers(settings, log);
        Site site = Site.withoutBroker(
                        StateServer.guard(settings), users, "READ on the group " + config.applicationId())
                .asConsole(cluster);
        site.requireTokens(tokens);
        apps.forEach(app -> site.addApplication(new ShownApplication(app.unwrap(Lifecycle.class))));
        Supplier<SSLEngine> tls = StateServer.requiredTls(users, ConsolePort.address(console));
        try {
            ConsoleFactory.Server server = ConsolePort.open(site, console, tls);
            Optional.ofNullable(site.webConsole()).ifPresent(WebConsole::startRecording);
            return new ApplicationConsole(
                    site, server, tls == null ? server.url() : server.url().replace("http:", "https:"));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Shows the health and the metrics of an application on a {@linkplain Site#withoutServer site without a server}, which needs no logins. */
    public static void monitor(KafkaStreams app, Site site) {
        site.addApplication(new ShownApplication(app.unwrap(Lifecycle.class), HttpUsers.EVERYONE));
    }

    @Override
    public void close() {
        server.close();
        Optional.ofNullable(site.webConsole()).ifPresent(WebConsole::close);
    }
}
