package io.splashdam.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Api;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.kstream.Consumed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates load for topics that other programs write with Avro and Protobuf. */
@Tag("soak")
class SchemaBenchmarkIT {
    public record Order(String shop, long cents, Instant placed) {}

    @Test
    void samplesAreWrittenWithTheSchemasOfTheirReaders(@TempDir Path directory) throws IOException {
        Path orders =
                Files.writeString(directory.resolve("orders.csv"), "shop,cents,placed\ns1,250,2026-03-02T09:15:00Z\n");
        Path shops = Files.writeString(directory.resolve("shops.csv"), "name,version\ns1,Oslo\n");
        Set<String> sales = ConcurrentHashMap.newKeySet();
        PipelineBuilder program = Pipeline.builder("shop")
                .set("broker.schemas.listener", "127.0.0.1:0")
                .application(
                        "join",
                        builder -> builder.stream(
                                        "orders", Consumed.with(Serdes.String(), SchemaSerdes.avro(Order.class)))
                                .join(
                                        builder.table(
                                                "shops",
                                                Consumed.with(Serdes.String(), SchemaSerdes.protobuf(Api.class))),
                                        (order, shop) -> shop.getVersion() + " " + order.cents())
                                .foreach((shop, sale) -> sales.add(sale)));
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);

        int code = program.execute(
                out,
                out,
                "perf",
                "--dir=" + directory,
                "--rate=20",
                "--seconds=1",
                "--sample=orders=" + orders,
                "--key=orders=shop",
                "--sample=shops=" + shops,
                "--key=shops=name");

        assertThat(code).as("%s", bytes).isZero();
        assertThat(sales).containsExactly("Oslo 250");
    }
}
