package io.splashdam.broker.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFilesTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.006Z");
    private static final int MAX_BYTES = 2 << 20;

    @TempDir
    Path root;

    private FileDisk disk;

    @BeforeEach
    void openDisk() throws IOException {
        disk = new FileDisk(root);
    }

    @AfterEach
    void closeDisk() throws IOException {
        disk.close();
    }

    @Test
    void oldestFilesAreDeleted() throws IOException {
        List<StateChange> changes =
                IntStream.range(0, 12_000).mapToObj(HistoryFilesTest::change).toList();

        writer().append(changes, 7);

        List<StateChange> kept = readAll().stream().map(HistoryLine::change).toList();
        assertThat(kept)
                .hasSizeGreaterThan(3_000)
                .isEqualTo(changes.subList(changes.size() - kept.size(), changes.size()));
        assertThat(root.resolve(HistoryFiles.DIRECTORY).toFile().listFiles())
                .hasSize(2)
                .allMatch(file -> file.length() <= MAX_BYTES / 2);
    }

    @Test
    void tornLineIsIgnoredAndReplacedAfterARestart() throws IOException {
        writer().append(List.of(change(0), change(1)), 7);
        try (DiskFile file = disk.open("state-changes/0000000000.txt")) {
            file.truncate(file.size() - 3);
        }
        assertThat(readAll()).hasSize(1);

        writer().append(List.of(change(2)), 9);

        assertThat(readAll())
                .containsExactly(new HistoryLine(NOW, 1, 7, change(0)), new HistoryLine(NOW, 1, 9, change(2)));
    }

    @Test
    void writingContinuesAfterAFailure() throws IOException {
        HistoryFiles writer = writer();
        Path obstacle = Files.createFile(root.resolve(HistoryFiles.DIRECTORY));
        writer.append(List.of(change(0)), 1);
        Files.delete(obstacle);

        writer.append(List.of(change(1)), 2);

        assertThat(readAll()).extracting(HistoryLine::change).containsExactly(change(1));
    }

    private HistoryFiles writer() {
        return new HistoryFiles(disk, InstantSource.fixed(NOW), 1, MAX_BYTES);
    }

    private static StateChange change(int partition) {
        return new StateChange(
                StateChange.Kind.PARTITION_CHANGED, "t".repeat(200) + "-" + partition, "id", "leader=-1 isr= elr=1,2");
    }

    private List<HistoryLine> readAll() throws IOException {
        List<HistoryLine> lines = new ArrayList<>();
        for (var page = HistoryFiles.read(disk, 0);
                !page.equals(HistoryPage.END);
                page = HistoryFiles.read(disk, page.number() + 1)) {
            HistoryLine.parseAll(page.text()).forEach(line -> lines.add(line.orElseThrow()));
        }
        return lines;
    }
}
