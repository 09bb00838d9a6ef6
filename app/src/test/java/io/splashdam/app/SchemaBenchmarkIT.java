package io.splashdam.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Api;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.Serde;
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

    @Test
    void aRegistryThatASerdeNamesGetsNoSchema(@TempDir Path directory) throws IOException {
        Path orders =
                Files.writeString(directory.resolve("orders.csv"), "shop,cents,placed\ns1,250,2026-03-02T09:15:00Z\n");
        try (Splashdam real = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"))) {
            Serde<Order> serde = SchemaSerdes.avro(Order.class);
            serde.configure(
                    Objects.requireNonNull(
                                    Embedded.on(real).unwrap(LogClient.class).host())
                            .registrySettings(),
                    false);
            PipelineBuilder program = Pipeline.builder("shop")
                    .application(
                            "copy",
                            builder -> builder.stream("orders", Consumed.with(Serdes.String(), serde))
                                    .mapValues(order -> new Order(order.shop(), 0, order.placed()))
                                    .to("free", Produced.with(Serdes.String(), serde)));
            var bytes = new ByteArrayOutputStream();
            var out = new PrintStream(bytes, true, UTF_8);

            int code = program.execute(
                    out, out, "perf", "--dir=" + directory, "--rate=20", "--seconds=1", "--sample=orders=" + orders);

            assertThat(code).as("%s", bytes).isZero();
            assertThat(Embedded.on(real).unwrap(LogClient.class).hasRecords("__schemas"))
                    .isFalse();
        }
    }
}
