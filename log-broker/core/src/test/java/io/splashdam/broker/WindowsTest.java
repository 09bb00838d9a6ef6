package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.controller.Topics.NewTopic;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.simulation.WindowsDisk;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Schemes;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks a single node with the paths and the rules of Windows. macOS shares the rule about case. */
class WindowsTest {
    @AutoClose
    private final FileSystem windows = Jimfs.newFileSystem(Configuration.windows());

    private static Broker start(Disk disk) throws IOException {
        return Broker.start(
                BrokerConfig.defaults(), disk, Broker.Threads.CALLER, InstantSource.system(), new Random(1));
    }

    @Test
    void noDirectoryIsOpened() throws IOException {
        Path data = windows.getPath("C:\\data");
        try (var disk = new FileDisk(data)) {
            disk.createDirectories("logs/t-0");
            disk.forceDirectory("logs/t-0");
        }
        Location file = new DiskLocation(data).resolve("logs/t-0/file");
        file.write(new byte[] {7});

        assertThat(file.read()).containsExactly(7);
        assertThat(file.relativeTo(new DiskLocation(data))).isEqualTo("logs/t-0/file");
    }

    @Test
    void aFileIsNotForcedLikeADirectoryBecauseThatWouldDoNothing() throws IOException {
        Path file = Files.createFile(windows.getPath("C:\\orders.csv"));

        assertThatThrownBy(() -> new DiskLocation(file).force()).hasMessageContaining("is a file");
    }

    @Test
    void aUrlIsRecognizedAlthoughItIsNoPath() {
        Path url = Schemes.path("s3://bucket/at=10:30", windows);

        assertThatThrownBy(() -> Location.of(url))
                .hasMessageStartingWith("s3://bucket/at=10:30 requires the dependency");
        assertThatThrownBy(() -> Schemes.expectDisk("it", url)).hasMessageContaining("expected a local path");
        assertThat(Location.of(Schemes.path("C:/out", windows))).hasToString("C:\\out");
        assertThatThrownBy(() -> Schemes.path("out?", windows)).isInstanceOf(InvalidPathException.class);
    }

    @Test
    void aTopicThatDiffersOnlyInCaseIsRefused() throws IOException {
        var disk = new WindowsDisk(new MemoryDisk());
        try (Broker broker = start(disk)) {
            broker.topics().create(NewTopic.withDefaults("orders"), false).join();

            assertThat(broker.topics()
                            .create(NewTopic.withDefaults("Orders"), false)
                            .join()
                            .message())
                    .isEqualTo("Topic 'Orders' collides with existing topic 'orders', because the file system of the"
                            + " broker ignores case. Choose another name.");
        }
        try (Broker broker = start(disk)) {
            assertThat(broker.image().topic("orders")).isNotNull();
            assertThat(disk.exists("set-aside")).isFalse();
        }
    }

    @Test
    void bothSpellingsStayUsableWhereCaseCounts() throws IOException {
        var linux = new MemoryDisk();
        try (Broker broker = start(linux)) {
            broker.topics().create(NewTopic.withDefaults("orders"), false).join();
            broker.topics().create(NewTopic.withDefaults("Orders"), false).join();
        }

        assertThatThrownBy(() -> start(new WindowsDisk(linux))).hasMessageContaining("cannot hold both topics");

        try (Broker broker = start(linux)) {
            assertThat(broker.recoveryReport().strayDirectories()).isEmpty();
            assertThat(linux.list("logs")).contains("orders-0", "Orders-0");
        }
    }

    @Test
    void aClusterIsRefused() {
        assertThatThrownBy(() -> ControlPlaneFactory.load("Windows 11"))
                .hasMessageStartingWith("A node of a cluster does not run on Windows");
    }
}
