package io.splashdam.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.controller.NewUsers;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.SkipRequest;
import io.splashdam.broker.log.disk.FileDisk;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    void topicsWithoutMetadataAreCopiedToANewNode() throws IOException {
        writeAndStop();
        try (var disk = new FileDisk(data)) {
            disk.deleteTree("metadata");
        }
        assertThatThrownBy(this::open).hasMessageContainingAll("restore-log", "users are lost");

        try (TestBroker fresh = TestBroker.start()) {
            fresh.run("topics --create --topic orders --partitions 1");
            fresh.run("restore-log --topic orders " + segment().getParent());

            assertThat(fresh.run("consume --topic orders --from-beginning -e").out())
                    .isEqualTo("first\nsecond\nthird\n");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void directoryOfAnotherTopicIsMovedAway(boolean hasRightOne, @TempDir Path away) throws IOException {
        writeAndStop();
        try (Splashdam other = Splashdam.open(away.resolve("other"))) {
            write(other);
        }
        Path log = segment().getParent();
        Files.move(log, away.resolve("right"));
        Files.move(away.resolve("other/logs/orders-0"), log);
        assertThatThrownBy(this::open).hasMessageContaining("move it out of the data directory");

        Files.move(log, away.resolve("wrong"));
        if (hasRightOne) {
            Files.move(away.resolve("right"), log);
            expectAllRecords();
        } else {
            assertThatThrownBy(this::open).hasMessageContaining("splashdam repair --data");
            assertThat(repair(" --execute").out()).containsPattern("orders +0 +0 +3 ");
            try (Splashdam splashdam = open()) {
                assertThat(splashdam.client().endOffset("orders", 0)).isEqualTo(3);
            }
        }
    }

    @Test
    void identityIsRestoredFromAnOlderBackup(@TempDir Path backup) throws IOException {
        open().close();
        CommandRun.of("backup", "--data", data.toString(), backup.toString());
        writeAndStop();
        Path file = Files.writeString(data.resolve("splashdam.properties"), "damaged");
        assertThatThrownBy(this::open).hasMessageContaining("Restore the file from a backup");

        Files.write(file, Files.readAllBytes(backup.resolve("splashdam.properties")));

        expectAllRecords();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void damagedFileOfNewUsersIsDeleted(boolean isAddedAgain) throws IOException {
        writeAndStop();
        String[] add = {"users", "--add", "ann", "--data", data.toString()};
        assertThat(CommandRun.of(add).exitCode()).isZero();
        Path file = Files.writeString(data.resolve(NewUsers.FILE), "damaged");
        assertThatThrownBy(this::open).hasMessageContaining("delete it, and repeat splashdam users --add");

        Files.delete(file);
        if (isAddedAgain) {
            assertThat(CommandRun.of(add).exitCode()).isZero();
        }

        expectAllRecords();
        try (Splashdam splashdam = open()) {
            assertThat(Broker.of(splashdam).image().security().users().containsKey("ann"))
                    .isEqualTo(isAddedAgain);
        }
    }

    private void writeAndStop() {
        try (Splashdam splashdam = open()) {
            write(splashdam);
        }
    }

    private void expectAllRecords() {
        try (Splashdam splashdam = open()) {
            assertThat(read(splashdam, 0)).containsSubsequence("first", "second", "third");
            assertThat(splashdam.client().endOffset("orders", 0)).isEqualTo(3);
        }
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
