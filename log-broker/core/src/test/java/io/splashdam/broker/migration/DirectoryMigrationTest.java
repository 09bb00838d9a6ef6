package io.splashdam.broker.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.directory.DirectoryFormat;
import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import io.splashdam.broker.simulation.SimulatedCrash;
import io.splashdam.broker.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryMigrationTest {
    private static final String IDENTITY = "splashdam.properties";
    private static final int RECORDS = 7;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startSurvivesACrashAtEachStep(boolean losesPower) throws IOException {
        Set<String> versionsAfterCrashes = new HashSet<>();
        boolean hasCrashed = true;
        for (int steps = 0; hasCrashed; steps++) {
            SimulatedDisk disk = killedNodeOfFormat2(steps);
            String before = identity(disk);

            hasCrashed = crashesDuringStart(disk, steps);
            if (losesPower) {
                disk.losePower();
            } else {
                disk.restart();
            }
            versionsAfterCrashes.add(identity(disk).contains("format.version=2") ? "2" : "3");
            var started = new LogFixture(disk, LogFixture.FSYNC);

            assertThat(started.readAll()).as("after %d steps", steps).isEqualTo(RECORDS);
            assertThat(identity(disk)).isEqualTo(before.replace("format.version=2", "format.version=3"));
            started.directory.close();
        }
        assertThat(versionsAfterCrashes).containsExactlyInAnyOrder("2", "3");
    }

    @Test
    void versionIsRaisedOnceAndBeforeAnyOtherFileIsOpened() throws IOException {
        SimulatedDisk disk = killedNodeOfFormat2(1);
        List<String> opened = new ArrayList<>();
        disk.onOpen(opened::add);

        new LogFixture(disk, LogFixture.FSYNC).directory.close();
        new LogFixture(disk, LogFixture.FSYNC).directory.close();

        assertThat(opened.stream().filter(path -> !path.equals(IDENTITY)))
                .startsWith(IDENTITY + LogFiles.TEMPORARY)
                .containsOnlyOnce(IDENTITY + LogFiles.TEMPORARY);
    }

    @Test
    void checkAndRefusedStartKeepTheVersion() throws IOException {
        SimulatedDisk disk = killedNodeOfFormat2(1);

        DirectoryFormat.check(disk);
        assertThatThrownBy(() -> new LogFixture(disk, LogFixture.FSYNC, new LogDirectoryConfig(2, 4 << 20)))
                .hasMessageContaining("belongs to node.id=1");

        assertThat(identity(disk)).contains("format.version=2");
    }

    private static boolean crashesDuringStart(SimulatedDisk disk, int steps) throws IOException {
        disk.crashAfter(steps);
        try {
            new LogFixture(disk, LogFixture.FSYNC).directory.close();
            return false;
        } catch (SimulatedCrash _) {
            return true;
        }
    }

    private static SimulatedDisk killedNodeOfFormat2(long seed) throws IOException {
        var disk = new SimulatedDisk(new Random(seed));
        var node = new LogFixture(disk, LogFixture.FSYNC);
        node.append(RECORDS, 10, 1_000_000);
        node.kill();
        String lines = identity(disk).replace("format.version=3", "format.version=2");
        LogFiles.replace(disk, IDENTITY, CheckedText.encode(lines));
        disk.forceDirectory("");
        return disk;
    }

    private static String identity(Disk disk) throws IOException {
        String lines = CheckedText.decode(LogFiles.read(disk, IDENTITY));
        assertThat(lines).as("lines with a matching checksum").isNotNull();
        return lines;
    }
}
