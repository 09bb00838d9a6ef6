package io.splashdam.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.SkipRequest;
import io.splashdam.broker.record.BatchBuilder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node finds damage, says so, and skips it with {@code splashdam repair}. */
class RepairIT {
    @TempDir
    private Path data;

    private Splashdam open() {
        return Splashdam.open(data, Map.of("journal.bytes", "1mb", "log.scrub.interval.ms", "20"));
    }

    private static void write(Splashdam splashdam) {
        splashdam.client().createTopic("orders", 1, Map.of());
        for (String value : List.of("first", "second", "third")) {
            var builder = new BatchBuilder();
            builder.begin(ByteBuffer.allocate(128));
            builder.append(System.currentTimeMillis(), null, value.getBytes(ISO_8859_1));
            Broker.of(splashdam).client().append("orders", 0, builder.build());
        }
    }

    private static String read(Splashdam splashdam, long offset) {
        try (var reader = Broker.of(splashdam).client().reader("orders", 0, offset)) {
            return ISO_8859_1.decode(reader.poll(1_000, 0)).toString();
        }
    }

    private Path segment() {
        return data.resolve("logs/orders-0/00000000000000000000.log");
    }

    private CommandRun repair(String options) {
        return CommandRun.of(("repair --data " + data + options).split(" "));
    }

    @Test
    void scrubberFindsDamageAndOnlyExecuteSkipsIt() throws IOException {
        try (Splashdam splashdam = open()) {
            write(splashdam);
            LogDamage damage =
                    Broker.of(splashdam).partitions().all().get(0).log().damage();
            String bootstrap = splashdam.listen(0);
            assertThat(CommandRun.of("cluster", "-b", bootstrap).exitCode()).isZero();
            try (var file = new RandomAccessFile(segment().toFile(), "rw")) {
                file.seek(Files.readString(segment(), ISO_8859_1).indexOf("second"));
                file.write('S');
            }
            await().pollInterval(Duration.ofMillis(10)).until(damage::isDamaged);
            assertThat(read(splashdam, 0)).contains("first").doesNotContain("econd", "third");
            assertThatThrownBy(() -> read(splashdam, 1)).hasMessageContaining("Damage in logs/orders-0/");
            assertThat(repair("").exitCode()).isEqualTo(5);
            CommandRun cluster = CommandRun.of("cluster", "-b", bootstrap);
            assertThat(cluster.exitCode()).isEqualTo(1);
            assertThat(cluster.out()).contains("not healthy", "records of orders-0 cannot be read");
        }

        CommandRun shown = repair("");
        assertThat(shown.exitCode()).isEqualTo(1);
        assertThat(shown.out()).containsPattern("orders +0 +1 +1 ");
        assertThat(data.resolve(SkipRequest.FILE)).doesNotExist();
        assertThat(repair(" --topic other").exitCode()).isEqualTo(3);
        assertThat(repair(" --topic orders:0 --execute -o json").out()).contains("\"from\":1,\"offsets\":1");
        try (Splashdam splashdam = open()) {
            assertThat(read(splashdam, 0)).contains("first", "third").doesNotContain("econd");
            assertThat(splashdam.client().endOffset("orders", 0)).isEqualTo(3);
        }
        assertThat(repair("").out()).contains("no damage");
    }

    @Test
    void nodeThatRefusesToStartNamesTheCommandAndStartsAfterIt() throws IOException {
        try (Splashdam splashdam = open()) {
            write(splashdam);
        }
        try (var file = new RandomAccessFile(segment().toFile(), "rw")) {
            file.setLength(file.length() - 1);
        }
        assertThatThrownBy(this::open).hasMessageContaining("splashdam repair --data " + data);
        assertThat(repair(" --execute").out()).containsPattern("orders +0 +2 +1 ");
        open().close();

        Files.writeString(data.resolve("checkpoint"), "damaged");
        assertThatThrownBy(this::open).hasMessageContaining("splashdam repair --data " + data);
        assertThat(repair(" --execute").out()).contains("checkpoint");
        try (Splashdam splashdam = open()) {
            assertThat(read(splashdam, 0)).contains("first", "second");
            assertThat(splashdam.client().endOffset("orders", 0)).isEqualTo(3);
        }
    }
}
