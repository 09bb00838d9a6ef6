package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a user learns it if the source {@code log} reads the records of a data file twice. */
class RewrittenLogIT {
    private static final String FINDING = "orders.csv was rewritten, so some of its records arrive twice";

    @TempDir
    Path temp;

    private Path file;

    record Order(String city, long cents) {}

    @BeforeEach
    void writeOrders() throws IOException {
        file = Files.writeString(temp.resolve("orders.csv"), csv("a,1 b,20 a,300"));
    }

    private static String csv(String rows) {
        return "city,cents\n" + rows.replace(' ', '\n') + "\n";
    }

    private PipelineBuilder sums(SourceConnector source) {
        return Pipeline.builder("shop")
                .set("embedded", temp.resolve("data"))
                .source("orders", source)
                .application(
                        "sums",
                        builder -> builder.stream("orders", Consumed.of(Order.class))
                                .mapValues(Order::cents)
                                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                                .reduce(Long::sum)
                                .toStream()
                                .to("sums", Produced.with(Serdes.String(), Serdes.Long())));
    }

    private PipelineBuilder log() {
        return sums(LogFiles.of(file).as(CsvLines.of("city")));
    }

    private static String execute(PipelineBuilder pipeline, int exitCode, String... args) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        assertThat(pipeline.execute(out, out, args)).as("%s", bytes).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    private Map<String, Long> results() {
        Map<String, Long> sums = new HashMap<>();
        try (Splashdam broker = Splashdam.open(temp.resolve("data"))) {
            TopicReader.forEach(broker, "sums", Serdes.String(), Serdes.Long(), sums::put);
        }
        return sums;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"a,2 b,20 a,300 | false", "a,1 b,25 a,300 | true", "a,1000 b,20 a,3000 b,5 | true", "b,20 | false"
            })
    void thePlanAndEachSummaryNameARewrittenFile(String rows, boolean isRenamed) throws IOException {
        assertThat(execute(log(), 0)).doesNotContain("rewritten");

        if (isRenamed) {
            Files.move(Files.writeString(temp.resolve("editor.tmp"), csv(rows)), file, REPLACE_EXISTING);
        } else {
            Files.writeString(file, csv(rows));
        }

        assertThat(execute(log(), 0, "plan")).contains(FINDING, "type=files", "DataFiles");
        assertThat(execute(log(), 1)).contains(FINDING, "type=files", "DataFiles", "accept");
        assertThat(execute(log(), 1, "-o", "json")).contains(FINDING);
        assertThat(execute(log(), 0, "plan")).contains(FINDING);
    }

    @Test
    void aMirrorRepairsTheSums() throws IOException {
        execute(log(), 0);
        Files.writeString(file, csv("a,1 b,25 a,300"));
        execute(log(), 1);
        assertThat(results()).isEqualTo(Map.of("a", 602L, "b", 45L));
        PipelineBuilder mirror = sums(DataFiles.mirror(file).as(CsvLines.of("city")));

        assertThat(execute(mirror, 5)).contains("recalculate --allow source.orders");
        execute(mirror, 0, "recalculate", "--allow", "source.orders");

        assertThat(results()).isEqualTo(Map.of("a", 301L, "b", 25L));
        assertThat(execute(mirror, 0)).doesNotContain("rewritten");
    }

    @Test
    void acceptEndsTheReport() throws IOException {
        execute(log(), 0);
        Files.writeString(file, csv("a,1 b,25 a,300"));
        execute(log(), 1);

        assertThat(execute(log(), 0, "accept")).contains(FINDING);

        Files.writeString(file, csv("a,1 b,25 a,300 b,20"));
        assertThat(execute(log(), 0)).contains("source.orders: 1 read").doesNotContain("rewritten");
    }

    @Test
    void aRotationAndATruncationAreNotReported() throws IOException {
        execute(log(), 0);

        Files.move(file, temp.resolve("orders.csv.1"));
        // After a rotation, an equal line is a new record.
        Files.writeString(file, csv("a,1 b,4"));
        assertThat(execute(log(), 0, "plan") + execute(log(), 0)).doesNotContain("rewritten");

        Files.copy(file, temp.resolve("orders.csv.2"));
        Files.writeString(file, csv("b,4 a,5"));
        assertThat(execute(log(), 0, "plan") + execute(log(), 0)).doesNotContain("rewritten");

        Files.writeString(file, csv("a,6"));
        assertThat(execute(log(), 0, "plan") + execute(log(), 0)).doesNotContain("rewritten");
        assertThat(results()).isEqualTo(Map.of("a", 313L, "b", 28L));
    }

    @Test
    void aServiceNoticesAFileThatIsTruncatedAndWrittenInPieces() throws Exception {
        try (Splashdam broker = Splashdam.open(temp.resolve("data"));
                Pipeline service = log().build(Embedded.on(broker))) {
            service.serve();
            awaitRecords(service, 3);
            Files.writeString(file, csv("a,2"));
            awaitRecords(service, 4);
            Files.write(file, List.of("b,20", "a,300"), APPEND);
            awaitRecords(service, 6);
        }

        assertThat(execute(log(), 0, "plan")).contains(FINDING);
    }

    private static void awaitRecords(Pipeline service, long count) {
        await().until(() -> service.summary().connectors().get(0).records() == count);
    }
}
