package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A program that moves to one of our brokers has the same results as one that stays. {@code MoveToClusterIT} adds Apache Kafka and kills. */
@Timeout(240)
class MovedShopIT {
    @TempDir
    Path temp;

    private Splashdam cluster;
    private String address;
    private MovingShop moving;
    private MovingShop staying;

    @BeforeEach
    void open() throws Exception {
        cluster = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
        address = cluster.listen(0);
        moving = new MovingShop(temp.resolve("moving"), 1);
        staying = new MovingShop(temp.resolve("staying"), 1);
    }

    @AfterEach
    void close() {
        moving.close();
        staying.close();
        cluster.close();
    }

    private void runNights(int count) throws Exception {
        for (int night = 0; night < count; night++) {
            moving.runNight();
            staying.runNight();
        }
    }

    private void expectSameAfter(String command) throws Exception {
        moving.execute(command, 0);
        staying.execute(command, 0);
        assertThat(moving.results()).isEqualTo(staying.results());
    }

    @Test
    void aProgramContinuesExactlyAndCanRecalculate() throws Exception {
        runNights(1);
        moving.runNightWithLostResponse();
        staying.runNight();

        assertThat(moving.execute("move -o json --to " + address, 0))
                .contains("\"executed\":false", "hand over", "other programs write topic payments");
        moving.execute("move --execute --to " + address, 0);
        assertThat(moving.execute("run", 5)).contains("has moved from this log", "--bootstrap");
        moving.use(address);
        expectSameAfter("run");
        runNights(1);

        assertThat(moving.results()).isEqualTo(staying.results());
        assertThat(moving.results().files()).hasSize(90);
        int repeated = moving.repeatedRequests();
        assertThat(repeated).isPositive();
        expectSameAfter("recalculate --all");
        assertThat(moving.repeatedRequests()).isEqualTo(repeated);
    }

    @Test
    @Tag("soak")
    void aBackupOfTheOldLogCannotWriteTheTargets() throws Exception {
        moving.runNight();
        Path backup = temp.resolve("backup");
        try (Stream<Path> paths = Files.walk(moving.data())) {
            for (Path path : paths.toList()) {
                Files.copy(path, backup.resolve(moving.data().relativize(path).toString()));
            }
        }

        moving.execute("move --execute --to " + address, 0);
        Files.move(moving.data(), temp.resolve("left"));
        Files.move(backup, moving.data());

        assertThat(moving.execute("run", 5)).contains("(sink.files)", "(sink.table)", "from another log");
        assertThat(moving.execute("move --execute --to " + address, 5))
                .contains("already has topic shop-splashdam-records");
    }

    @Test
    @Tag("soak")
    void rollbacksWorkBeforeAndAfterTwoMoves() throws Exception {
        runNights(2);
        rollBackANight("first");

        moving.execute("move --execute --to " + address, 0);
        moving.use(address);
        expectSameAfter("run");
        try (Splashdam second = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String secondAddress = second.listen(0);
            moving.execute("move --execute --to " + secondAddress, 0);
            moving.use(secondAddress);
            rollBackANight("second");
            expectSameAfter("run");
            expectSameAfter("recalculate --all");
        }
    }

    private void rollBackANight(String savepoint) throws Exception {
        for (MovingShop shop : List.of(moving, staying)) {
            Path saved = shop.data().resolveSibling(savepoint);
            shop.execute("savepoint " + saved, 0);
            shop.runNight();
            shop.execute("rollback --execute " + saved, 0);
        }
    }
}
