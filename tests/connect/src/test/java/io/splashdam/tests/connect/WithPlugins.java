package io.splashdam.tests.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a machine with the {@link TestPlugins}. The directory of a failed test stays, with all output. */
abstract class WithPlugins {
    Machine machine;

    @BeforeEach
    void install(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temp) throws IOException {
        machine = new Machine(temp);
        TestPlugins.install(machine, true);
        machine.write("count", "20");
    }

    @AfterEach
    void close() {
        machine.close();
    }

    /** Returns the file of a source for the topic "numbers". */
    Path source() throws IOException {
        return machine.write("in.properties", TestPlugins.SOURCE, TestPlugins.STRINGS, "topic=numbers");
    }

    /** Returns the file of a sink from that topic to the file "lines". */
    Path sink(String... more) throws IOException {
        return machine.write(
                "out.properties",
                TestPlugins.SINK,
                TestPlugins.STRINGS,
                "topics=numbers",
                "file=lines",
                String.join("\n", more));
    }

    /** Lets the source write so many numbers in all, and waits for them in the sink's file, which may repeat some. */
    void copy(int count) throws IOException {
        machine.write("count", Integer.toString(count));
        Machine.eventually(() ->
                assertThat(machine.lines("lines").stream().distinct().toList()).isEqualTo(TestPlugins.numbers(count)));
    }

    static List<String> committed(String bootstrap) {
        return Machine.command(
                        0,
                        "consume --topic numbers --from-beginning -e --isolation-level read_committed --bootstrap "
                                + bootstrap)
                .lines()
                .filter(line -> line.matches("\\d+"))
                .toList();
    }

    static HttpResponse<String> http(String method, String url, String... headers)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "[]"));
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
