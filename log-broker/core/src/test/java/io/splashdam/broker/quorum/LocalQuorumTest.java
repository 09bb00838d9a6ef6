package io.splashdam.broker.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.simulation.WindowsDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalQuorumTest {
    @TempDir
    Path directory;

    private static List<ByteBuffer> commands(String... texts) {
        List<ByteBuffer> commands = new ArrayList<>();
        for (String text : texts) {
            commands.add(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        }
        return commands;
    }

    private List<String> replayed() throws IOException {
        try (LocalQuorum quorum = LocalQuorum.open(new FileDisk(directory))) {
            return replayed(quorum);
        }
    }

    private static List<String> replayed(LocalQuorum quorum) throws IOException {
        List<String> texts = new ArrayList<>();
        quorum.replay(
                command -> texts.add(StandardCharsets.UTF_8.decode(command).toString()));
        return texts;
    }

    private void write(String... texts) throws IOException {
        try (LocalQuorum quorum = LocalQuorum.open(new FileDisk(directory))) {
            replayed(quorum);
            for (String text : texts) {
                quorum.append(commands(text));
            }
        }
    }

    private Path file() {
        return directory.resolve("metadata").resolve("metadata.log");
    }

    private Path copy() {
        return file().resolveSibling("metadata.copy");
    }

    @Test
    void replayReturnsTheCommandsInOrder() throws IOException {
        write("a", "b");
        write("c");
        assertThat(replayed()).containsExactly("a", "b", "c");
    }

    @Test
    void anIncompleteEntryAtTheEndIsRemoved() throws IOException {
        write("one", "two");
        byte[] whole = Files.readAllBytes(file());
        int firstEntry = 8 + 4 + 4 + 3;
        for (int length = firstEntry; length < whole.length; length++) {
            Files.write(file(), Arrays.copyOf(whole, length));
            Files.write(copy(), Arrays.copyOf(whole, firstEntry));
            assertThat(replayed()).as("cut at %d", length).containsExactly("one");
            write("three");
            assertThat(replayed()).containsExactly("one", "three");
        }
    }

    @Test
    void anInvalidEntryBeforeAValidOneIsReportedAsCorruption() throws IOException {
        write("one", "two", "three");
        byte[] bytes = Files.readAllBytes(file());
        bytes[18] ^= 1;
        Files.write(file(), bytes);
        Files.delete(copy());
        assertThatThrownBy(this::replayed)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("metadata/metadata.log")
                .hasMessageContaining("position 0");
    }

    @Test
    void anyDamageOfOneFileIsRepairedFromTheOther() throws IOException {
        var disk = new MemoryDisk();
        try (LocalQuorum quorum = LocalQuorum.open(disk)) {
            replayed(quorum);
            quorum.append(commands("one"));
            quorum.append(commands("two"));
        }
        for (String path : LocalQuorum.FILES) {
            byte[] sound = LogFiles.read(disk, path).array();
            for (int at = 0; at < sound.length; at++) {
                byte[] flipped = sound.clone();
                flipped[at] ^= (byte) (1 << at % 8);
                for (byte[] damaged : List.of(flipped, Arrays.copyOf(sound, at))) {
                    LogFiles.replace(disk, path, ByteBuffer.wrap(damaged));
                    try (LocalQuorum quorum = LocalQuorum.open(disk)) {
                        assertThat(replayed(quorum)).containsExactly("one", "two");
                    }
                    assertThat(LogFiles.read(disk, path).array()).isEqualTo(sound);
                }
            }
        }
    }

    @Test
    void damageOfTheLastEntryInBothFilesIsNotTakenForATornWrite() throws IOException {
        write("one", "two");
        byte[] bytes = Files.readAllBytes(file());
        bytes[bytes.length - 1] ^= 1;
        Files.write(file(), bytes);
        Files.write(copy(), bytes);
        assertThatThrownBy(this::replayed).hasMessageContaining("restore a backup");
        assertThat(file()).hasBinaryContent(bytes);
    }

    @Test
    void directoryWithLogsButWithoutMetadataIsRefused() throws IOException {
        Files.createFile(directory.resolve(CheckpointFile.PATH));
        assertThatThrownBy(this::replayed).hasMessageContaining("restore a backup");
    }

    @Test
    void compactionOfOnlyOneFileLosesNothing() throws IOException {
        write("a", "b");
        byte[] before = Files.readAllBytes(copy());
        try (LocalQuorum quorum = LocalQuorum.open(new FileDisk(directory))) {
            replayed(quorum);
            quorum.compact(commands("ab"));
        }
        Files.write(copy(), before);
        write("c");
        Files.delete(file());
        assertThat(replayed()).containsExactly("ab", "c");
    }

    @Test
    void aSnapshotReplacesTheLogAndAppendsContinue() throws IOException {
        try (LocalQuorum quorum = LocalQuorum.open(new FileDisk(directory))) {
            replayed(quorum);
            quorum.append(commands("a", "b"));
            quorum.compact(commands("ab"));
            quorum.append(commands("c"));
        }
        assertThat(replayed()).containsExactly("ab", "c");
    }

    @Test
    void compactionReplacesNoOpenFile() throws IOException {
        var windows = new WindowsDisk(new MemoryDisk());
        try (LocalQuorum quorum = LocalQuorum.open(windows)) {
            replayed(quorum);
            quorum.append(commands("a", "b"));
            quorum.compact(commands("ab"));
            quorum.append(commands("c"));
            assertThat(replayed(quorum)).containsExactly("ab", "c");
        }
    }

    @Test
    void appendsContinueIfAnotherProgramPreventsTheCompaction() throws IOException {
        var windows = new WindowsDisk(new MemoryDisk());
        try (LocalQuorum quorum = LocalQuorum.open(windows);
                var _ = windows.open(LocalQuorum.FILES.getFirst())) {
            replayed(quorum);
            quorum.append(commands("a", "b"));
            assertThatThrownBy(() -> quorum.compact(commands("ab"))).isInstanceOf(IOException.class);
            quorum.append(commands("c"));
            assertThat(replayed(quorum)).containsExactly("a", "b", "c");
        }
    }
}
