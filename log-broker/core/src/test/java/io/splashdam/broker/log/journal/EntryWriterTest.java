package io.splashdam.broker.log.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryWriterTest {
    private static final int BLOCK = Disk.BLOCK_BYTES;
    private static final int BUFFER = EntryWriter.BUFFER_BYTES;

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(ints = {100, BLOCK, BLOCK + 1, BUFFER - 1, BUFFER, BUFFER + 1, 2 * BUFFER + 100})
    void aDirectWriteChangesOnlyTheBlocksOfItsEntry(int bytes) throws IOException {
        Random random = new Random(bytes);
        byte[] expected = new byte[(bytes / BLOCK + 3) * BLOCK];
        random.nextBytes(expected);
        Files.write(root.resolve("file"), expected);
        byte[] entry = new byte[bytes];
        random.nextBytes(entry);
        int cut = random.nextInt(bytes);

        try (DiskFile file = new FileDisk(root).openDirect("file")) {
            assumeThat(file).as("the file system supports direct writes").isNotNull();
            new EntryWriter()
                    .write(
                            file,
                            BLOCK,
                            List.of(ByteBuffer.wrap(entry, 0, cut), ByteBuffer.wrap(entry, cut, bytes - cut)));
            Arrays.fill(expected, BLOCK, BLOCK + EntryWriter.paddedBytes(file, bytes), (byte) 0);
        }

        System.arraycopy(entry, 0, expected, BLOCK, bytes);
        assertThat(Arrays.mismatch(Files.readAllBytes(root.resolve("file")), expected))
                .isEqualTo(-1);
    }
}
