package io.splashdam.broker.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.directory.LogFixture;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObsoleteSegmentsTest {
    @Test
    void aFailedRenameIsRepeated(@TempDir Path root) throws IOException {
        Disk disk = new FileDisk(root);
        LogFixture fixture = new LogFixture(disk, LogFixture.OS);
        fixture.append(1, 10, 1);
        Segment segment = fixture.log.end().segment();
        Path file = root.resolve(segment.file().path());
        Path obstacle = Files.createDirectory(Path.of(file + ".deleted"));
        var entries =
                Map.of(CheckpointEntry.Key.of(fixture.log.id()), CheckpointEntry.of(fixture.log, 0, fixture.log.end()));
        ObsoleteSegments obsolete = new ObsoleteSegments();
        obsolete.add(fixture.log, segment, 0);
        assertThatThrownBy(() -> obsolete.rename(entries, 0)).isInstanceOf(IOException.class);
        Files.delete(obstacle);

        obsolete.rename(entries, 0);

        assertThat(obsolete.deleteRenamed(Long.MAX_VALUE)).isEqualTo(1);
        assertThat(file).doesNotExist();
        fixture.kill();
    }
}
