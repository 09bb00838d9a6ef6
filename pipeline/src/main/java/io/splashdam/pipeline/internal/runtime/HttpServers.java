package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.console.Site;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.task.Receiver;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.http.ApplicationConsole;
import io.splashdam.streams.http.ConsoleHost;
import io.splashdam.streams.http.StateServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the HTTP servers of a run: that of {@code --http}, and the console. On an embedded broker, the console belongs to the broker. */
public final class HttpServers implements AutoCloseable {
    /** The settings that also apply to a pipeline without applications. */
    static final List<String> SETTINGS = List.of("state.server.login.required", "state.server.host.names");

    private static final Logger log = LoggerFactory.getLogger(HttpServers.class);

    private @Nullable StateServer http;
    private @Nullable ApplicationConsole console;
    private @Nullable String consoleUrl;
    private volatile Runnable stopReceiving = () -> {};

    /** Returns the tokens that the ports of a pipeline require, by the name of their source. Empty if no source has a secret. */
    public static Map<String, String> tokensOf(PipelineDefinition definition) {
        Map<String, String> tokens = new HashMap<>();
        for (ConnectorDefinition connector : definition.graph().connectors()) {
            if (connector.source() instanceof Receiver.Factory source && source.portToken() instanceof String token) {
                tokens.put(definition.id() + "/" + connector.name(), token);
            }
        }
        return tokens;
    }

    /** Returns the site of an embedded broker, on which all parts appear by themselves, or else a new one. */
    public static Site siteOf(LogClient logClient) {
        return logClient.host() instanceof ConsoleHost broker ? broker.site() : Site.withoutServer();
    }

    /** Shows a pipeline that has not started on a result of {@link #siteOf}, in the place of its earlier instances. */
    public static void show(PipelineInstance pipeline, Site site) {
        if (!(pipeline.logClient().host() instanceof ConsoleHost)) {
            streams(pipeline).forEach(app -> ApplicationConsole.monitor(app, site));
            pipeline.connectors().sites().showOn(site);
        }
    }

    /** Opens the servers for a pipeline that has not started. Logins are checked with the settings of its first application. */
    void open(PipelineDefinition definition, PipelineInstance pipeline, LogClient logClient) {
        stopReceiving = pipeline.connectors().sites()::stopReceiving;
        PipelineSettings settings = definition.settings();
        List<PipelineApplication> applications = definition.graph().applications();
        StreamsConfig first = applications.isEmpty()
                ? withoutApplications(definition)
                : applications.get(0).config();
        StreamsConfig config = applications.size() > 1 ? first.with("application.id", definition.id()) : first;
        LogClient connection =
                logClient.withSettings(applications.isEmpty() ? definition.clientSettings() : first.originals());
        // The sources appear on the ports only when they start, but the pages must be protected from the beginning.
        Map<String, String> tokens = tokensOf(definition);
        pipeline.connectors().sites().sites().forEach(site -> site.requireTokens(tokens));
        String address = settings.http();
        if (address != null) {
            http = StateServer.start(config, connection, address);
            http.unwrap(Site.class).requireTokens(tokens);
            streams(pipeline).forEach(http::add);
            pipeline.connectors().sites().showOn(http.unwrap(Site.class));
        }
        ConsoleConfig at = ConsoleConfig.OF_APPLICATIONS.withListener(settings.console());
        if (at.listen() == null) {
            return;
        }
        if (logClient.host() instanceof ConsoleHost broker) {
            consoleUrl = broker.openConsole(settings.console());
        } else {
            openConsole(config, connection, at, pipeline);
        }
    }

    private static List<KafkaStreams> streams(PipelineInstance pipeline) {
        return pipeline.apps().stream().map(ManagedApplication::streams).toList();
    }

    private static StreamsConfig withoutApplications(PipelineDefinition definition) {
        StreamsConfig config = StreamsConfig.of(definition.id());
        for (String key : SETTINGS) {
            String value = definition.settings().shared().get(key);
            config = value == null ? config : config.with(key, value);
        }
        return config;
    }

    private void openConsole(StreamsConfig config, LogClient connection, ConsoleConfig at, PipelineInstance pipeline) {
        try {
            console = ApplicationConsole.start(
                    config,
                    connection,
                    at,
                    streams(pipeline),
                    tokensOf(pipeline.definition()),
                    LetterTopics.of(pipeline.definition().graph(), connection.connectionSettings()));
            consoleUrl = console.url();
            pipeline.connectors().sites().showOn(console.site());
        } catch (StartFailure e) {
            // A console that nobody has asked for must not stop an application that logs in with a certificate or
            // token.
            if (!at.isAuto()) {
                throw e;
            }
            log.info("The console is off. {}", e.getMessage());
        }
    }

    /** Returns the fields for the line {@code running}, each after a space. */
    String addresses() {
        return (consoleUrl == null ? "" : " console=" + consoleUrl) + (http == null ? "" : " http=" + http);
    }

    @Override
    public synchronized void close() {
        stopReceiving.run();
        if (http != null) {
            http.close();
            http = null;
        }
        if (console != null) {
            console.close();
            console = null;
        }
    }
}
