package io.splashdam.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the sink against HTTP servers of others. Each server appends the bodies that it accepts to a file. */
@Timeout(60)
class RealServersIT {
    private static final TopicPartition ZERO = new TopicPartition("rows", 0);

    private static final String UVICORN = """
            import sys, uvicorn
            async def app(scope, receive, send):
                with open('received', 'ab') as file:
                    message = {'more_body': True}
                    while message.get('more_body'):
                        message = await receive()
                        file.write(message.get('body', b''))
                await send({'type': 'http.response.start', 'status': 200})
                await send({'type': 'http.response.body'})
            uvicorn.run(app, port=int(sys.argv[1]), http='httptools', lifespan='off', log_level='warning')
            """;

    /** Listens for upgrades, as every server with WebSockets does. */
    private static final String NODE = """
            const fs = require('fs');
            require('http').createServer(async (request, response) => {
              const body = Buffer.concat(await request.toArray());
              if (body == 'stall' || body == 'trickle') {
                response.on('close', () => fs.writeFileSync('closed', '')).flushHeaders();
                if (body == 'trickle') setInterval(() => response.write('.'), 20);
              } else {
                fs.appendFileSync('received', body);
                response.end();
              }
            }).on('upgrade', (request, socket) => socket.destroy()).listen(process.argv[1], '127.0.0.1');
            """;

    private static final String NGINX = """
            daemon off; master_process off; pid pid; error_log stderr;
            events {}
            http {
              access_log off; keepalive_requests 3;
              client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
              server { listen 127.0.0.1:%d; location / { proxy_pass %s; } }
            }
            """;

    private final List<Process> servers = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Process server : servers) {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"uvicorn", "node", "nginx"})
    void everyBodyArrives(String server) throws Exception {
        URI url = start(server);
        List<String> values = IntStream.range(0, 20)
                .mapToObj(i -> "{\"n\":" + i + ",\"text\":\"é😀\"}")
                .toList();

        open(HttpSink.single(url)).write(records(values), Map.of());
        open(HttpSink.lines(url)).write(records(values), Map.of());

        assertThat(received()).isEqualTo(String.join("", values) + String.join("\n", values) + "\n");
    }

    @Test
    void onlyTheRecordAboveTheLimitOfNginxIsRejected() throws Exception {
        Sink sink = open(HttpSink.lines(start("nginx")));
        List<SinkRecord> records = records(List.of("a", "x".repeat(2 << 20), "b"));

        assertThatThrownBy(() -> sink.write(records, Map.of()))
                .isInstanceOfSatisfying(
                        RejectedRecords.class,
                        e -> assertThat(e.reasons().keySet()).containsExactly(records.get(1)));
        assertThat(received()).isEqualTo("a\nb\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stall", "trickle"})
    void aResponseThatNeverEndsTimesOutAndIsDisconnected(String body) throws Exception {
        URI url = start("node");
        open(HttpSink.single(url)).write(records(List.of("warm-up")), Map.of());
        Sink sink = open(HttpSink.single(url).withTimeoutMs(1000));

        assertThatThrownBy(() -> sink.write(records(List.of(body)), Map.of()))
                .isInstanceOf(RetriableFailure.class)
                .hasMessageContaining("timed out");
        await().until(() -> Files.exists(directory.resolve("closed")));
    }

    private URI start(String server) throws Exception {
        int port = FreePorts.next();
        switch (server) {
            case "uvicorn" -> {
                require("uvicorn with httptools", "/usr/bin/python3", "-c", "import uvicorn, httptools");
                run("/usr/bin/python3", "-c", UVICORN, String.valueOf(port));
            }
            case "node" -> {
                require("Node", "node", "--version");
                run("node", "-e", NODE, String.valueOf(port));
            }
            case "nginx" -> {
                require("nginx", "/usr/sbin/nginx", "-v");
                Files.writeString(directory.resolve("nginx.conf"), NGINX.formatted(port, start("node")));
                run("/usr/sbin/nginx", "-e", "stderr", "-p", directory.toString(), "-c", "nginx.conf");
            }
            default -> throw new IllegalArgumentException(server);
        }
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThatCode(() -> new Socket("127.0.0.1", port).close())
                        .as(Files.readString(directory.resolve("log")))
                        .doesNotThrowAnyException());
        return URI.create("http://127.0.0.1:" + port);
    }

    private void require(String program, String... check) throws InterruptedException {
        try {
            if (run(check).waitFor() != 0) {
                Programs.missing(program);
            }
        } catch (IOException e) {
            Programs.missing(program);
        }
    }

    private Process run(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        servers.add(process);
        return process;
    }

    private String received() throws IOException {
        return Files.readString(directory.resolve("received"));
    }

    private static Sink open(HttpSink sink) throws IOException {
        return sink.open(new SinkConnector.Context("app-out", List.of(ZERO), Map.of(), Map.of()));
    }

    private static List<SinkRecord> records(List<String> values) {
        return IntStream.range(0, values.size())
                .mapToObj(i -> new SinkRecord(ZERO, i, 0, null, values.get(i).getBytes(UTF_8), List.of()))
                .toList();
    }
}
