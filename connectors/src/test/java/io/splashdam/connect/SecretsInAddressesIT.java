package io.splashdam.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.internal.jdbc.sql.DatabaseClient;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class SecretsInAddressesIT {
    private static final String SECRET = "hunter2";

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(ints = {301, 400, 404})
    void aFailingHttpSinkNamesOnlyItsServer(int status) throws IOException {
        HttpServer chat = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        chat.createContext("/", exchange -> {
            String uri = exchange.getRequestURI().toString();
            byte[] body = ("Cannot POST " + uri + " or " + uri.replace("/", "\\/")).getBytes(UTF_8);
            exchange.getResponseHeaders().set("Location", "https://chat.example" + exchange.getRequestURI());
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        chat.start();
        String server = "127.0.0.1:" + chat.getAddress().getPort();
        var sink = HttpSink.single(URI.create("http://me:hunter2@" + server + "/hooks/hunter2?key=hunter2"));
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id\n1\n");
        try (var log = Splashdam.inMemory();
                var pipeline = Pipeline.builder("shop")
                        .source("orders", DataFiles.feed(orders).as(CsvLines.of("id")))
                        .sink("chat", "orders", sink)
                        .build(Embedded.on(log))) {
            Throwable failure = catchThrowable(pipeline::run);

            assertThat(PluginErrors.trace(failure) + pipeline.summary().connectors() + sink)
                    .contains("http://" + server + " ", Integer.toString(status))
                    .doesNotContain(SECRET);
        } finally {
            chat.stop(0);
        }
    }

    @Test
    void anInvalidUrlIsRefusedWithoutItsPath() {
        assertThat(catchThrowable(() -> HttpSink.single(URI.create("https://my_chat/hunter2"))))
                .hasMessageStartingWith("url=https://my_chat: ")
                .hasMessageNotContaining(SECRET);
    }

    @Test
    void aDriverDoesNotQuoteThePasswordInItsUrl() {
        // This driver takes the password for a port.
        String url = "jdbc:mariadb://127.0.0.1:hunter2@127.0.0.1/shop";

        Throwable failure = catchThrowable(() -> new DatabaseClient(url, Map.of(), 1_000).connect());

        assertThat(PluginErrors.trace(failure)).contains("Incorrect port value").doesNotContain(SECRET);
    }
}
