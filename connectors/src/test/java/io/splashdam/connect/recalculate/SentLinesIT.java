package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends some lines of a mirror to an HTTP server, which must get none of them twice. */
@Timeout(300)
class SentLinesIT {
    private final Pager pager = new Pager();

    @TempDir
    private Path directory;

    /** Sends the ids of the orders above a limit. Its arguments are a directory and the address of the server. */
    public static final class Alerts {
        record Order(String id, long cents) {}

        static PipelineBuilder definition(Path directory, URI url) {
            return Pipeline.builder("shop")
                    .set("state.dir", directory.resolve("state"))
                    .source(
                            "orders",
                            DataFiles.mirror(directory.resolve("orders.csv")).as(CsvLines.of("id")))
                    .application(
                            "watch",
                            builder -> builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                                    .filter((_, order) -> order.cents() > 1_000)
                                    .mapValues(Order::id)
                                    .to("alerts"))
                    .sink("alerts", HttpSink.single(url));
        }

        public static void main(String[] args) {
            definition(Path.of(args[0]), URI.create(args[1]))
                    .main(new String[] {"run", "--embedded", args[0] + "/data"});
        }
    }

    @AfterEach
    void close() {
        pager.close();
    }

    @Test
    void aSkippedRecordIsNotSentOnceMore() throws Exception {
        Files.writeString(directory.resolve("orders.csv"), "id,cents\no0,2000\no1,2000\n");
        pager.answerWith(400);
        try (var log = Splashdam.inMemory();
                Pipeline service = Alerts.definition(directory, pager.url()).build(Embedded.on(log))) {
            service.serve();
            await().until(() -> !service.paused().isEmpty());

            pager.answerWith(200);
            assertThat(service.skip(service.paused().getFirst())).isTrue();

            await().untilAsserted(() -> assertThat(pager.received()).containsExactly("o1"));
        }
    }

    @Test
    @Tag("soak")
    void aMirrorOf13MegabytesIsCorrectedInAHeapOf256() throws Exception {
        for (int increase : List.of(0, 1)) {
            Stream<String> lines = IntStream.range(0, 300_000)
                    .mapToObj(i -> "o" + i + ",2026-03-02T10:00:00Z,green tea,"
                            + ((i % 100_000 == 0 ? 2_000 : 100) + increase));
            Files.write(
                    directory.resolve("orders.csv"),
                    Stream.concat(Stream.of("id,placed,item,cents"), lines).toList());
            List<String> command = JavaCommand.withClassPath(
                    JavaCommand.CLASS_PATH, "-Xmx256m", Alerts.class.getName(), directory, pager.url());
            Process run = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(run.getInputStream().readAllBytes(), UTF_8);
            assertThat(run.waitFor()).as(output).isZero();
        }

        assertThat(pager.received()).containsExactly("o0", "o100000", "o200000");
    }
}
