package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.record.BatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A row of an inner foreign-key join in Kafka's layout changes twice before the first response has arrived. */
class OutdatedResponseIT {
    /** The foreign key is the part of a value before the colon. Only customer {@code a} exists. */
    @ParameterizedTest
    @CsvSource({
        "MEMBER, , b:2, ",
        "MEMBER, b:1, b:2, ",
        "MEMBER, :1, :2, ",
        "MEMBER, :1, , ",
        "MEMBER, b:1, a:2, a:2 Ann",
        "EMBEDDED, , b:2, ",
        "EMBEDDED, b:1, b:2, "
    })
    void theResultIsThatOfTheLastChange(Rig.Mode mode, String first, String second, String expected, @TempDir Path temp)
            throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("customers");
            rig.lines.writeByKey("customers", "a", "Ann");
            rig.lines.writeByKey("in", "order", "a:0");
            KafkaStreams app = rig.start(
                    mode,
                    builder -> builder.<String, String>table("in")
                            .join(
                                    builder.<String, String>table("customers"),
                                    (String order) -> order.startsWith(":") ? null : order.split(":")[0],
                                    (order, name) -> order + " " + name)
                            .toStream()
                            .mapValues(result -> String.valueOf(result))
                            .to("out"),
                    "processing.order",
                    "arrival",
                    "statestore.cache.max.bytes",
                    0);
            Rig.eventually(() -> assertThat(rig.lines.values("out")).endsWith("a:0 Ann"));

            BatchBuilder batch = new BatchBuilder(1024);
            batch.begin(ByteBuffer.allocate(1024));
            for (String value : new String[] {first, second}) {
                batch.append(2L, bytes("order"), bytes(value));
            }
            rig.client.append("in", 0, batch.build());
            Rig.catchUp(app);

            Rig.eventually(() -> assertThat(rig.lines.values("out")).endsWith(String.valueOf(expected)));
        }
    }

    @Test
    void aValueThatDiffersWithEachLookupIsAskedForOnlyOnce(@TempDir Path temp) throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("customers");
            rig.lines.writeByKey("in", "order", "a");
            rig.lines.writeByKey("in", "order", "b");
            AtomicInteger calls = new AtomicInteger();

            Rig.catchUp(rig.start(
                    Rig.Mode.EMBEDDED,
                    builder -> builder.<String, String>table("in")
                            .mapValues(order -> order + ":" + calls.incrementAndGet())
                            .join(
                                    builder.<String, String>table("customers"),
                                    (String order) -> order.split(":")[0],
                                    (order, name) -> name),
                    "processing.order",
                    "arrival",
                    "statestore.cache.max.bytes",
                    0));

            assertThat(calls.get()).isBetween(4, 10);
        }
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
