package io.splashdam.pipeline.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.runtime.LetterTopics;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.RestApi;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs a console without a port, through which a command handles the dead letters of a pipeline. Owned by the main thread. */
final class LocalConsole implements RestApi.Transport, AutoCloseable {
    private static final Map<String, String> HEADERS = Map.of("Host", "localhost", "X-Requested-By", "splashdam");

    private final WebConsole console;

    LocalConsole(PartGraph graph, ConnectOptions cluster) {
        Map<String, Object> settings = new HashMap<>(cluster.clientConfig(Map.of()));
        settings.put("bootstrap.servers", cluster.bootstrap());
        WebConsole opened = Site.withoutBroker(new HttpGuard("", List.of()), HttpUsers.EVERYONE, "")
                .asConsole(LetterTopics.of(graph, settings))
                .webConsole();
        if (opened == null) {
            throw CommandFailure.notFound(
                    "dead letters are handled by the console", "add io.splashdam:splashdam-console to the class path");
        }
        console = opened;
    }

    @Override
    public RestApi.Response send(String method, String path, @Nullable String body) {
        Page page = console.at(new Request(
                URI.create(path),
                HEADERS::get,
                InetAddress.getLoopbackAddress(),
                false,
                body == null ? null : ByteBuffer.wrap(body.getBytes(UTF_8))));
        return new RestApi.Response(page.status(), page.body());
    }

    @Override
    public void close() {
        console.close();
    }
}
