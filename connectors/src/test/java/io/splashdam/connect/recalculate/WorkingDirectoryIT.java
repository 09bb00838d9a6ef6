package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a program with its default data directory in two working directories. */
@Timeout(120)
class WorkingDirectoryIT {
    @TempDir
    Path temp;

    private int port;
    private String printed = "";

    /** Posts each order. */
    static final class Program {
        private Program() {}

        static void main(String[] arguments) {
            Pipeline.builder("shop")
                    .set("console", "off")
                    .source(
                            "orders",
                            DataFiles.feed(Path.of(System.getProperty("orders")))
                                    .as(CsvLines.of("id")))
                    .sink("out", "orders", HttpSink.single(URI.create(System.getProperty("url"))))
                    .main(arguments);
        }
    }

    @Test
    void anotherWorkingDirectorySendsNothingUnlessItGetsALogOfItsOwn() throws Exception {
        var requests = new AtomicInteger();
        HttpServer receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    requests.incrementAndGet();
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        receiver.start();
        try {
            port = receiver.getAddress().getPort();
            Files.writeString(temp.resolve("orders.csv"), "id,cents\na,100\n");
            assertThat(runIn("first")).as(printed).isZero();

            assertThat(runIn("second")).as(printed).isEqualTo(5);
            assertThat(printed).contains(Path.of("first", "shop-data").toString(), "sink.out", "--embedded");
            assertThat(temp.resolve("second")).isEmptyDirectory();
            assertThat(requests).hasValue(1);

            assertThat(runIn("second", "--embedded", "shop-data")).as(printed).isZero();
            assertThat(requests).hasValue(2);
        } finally {
            receiver.stop(0);
        }
    }

    private int runIn(String directory, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dorders=" + temp.resolve("orders.csv"),
                "-Durl=http://127.0.0.1:" + port + "/",
                Program.class.getName()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command)
                .directory(Files.createDirectories(temp.resolve(directory)).toFile())
                .redirectErrorStream(true);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("XDG_STATE_HOME", temp.resolve("state").toString());
        Process process = builder.start();
        printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor();
    }
}
