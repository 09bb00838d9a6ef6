package io.splashdam.broker.log.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryDiskOriginTest {
    @Test
    void anAddedFileBehavesLikeACopyAndItsOriginNeverChanges(@TempDir Path directory) throws IOException {
        var random = new Random(1);
        byte[] original = new byte[200_000];
        random.nextBytes(original);
        Path origin = Files.write(directory.resolve("origin"), original);

        for (int round = 0; round < 50; round++) {
            byte[] model = Arrays.copyOf(original, random.nextInt(original.length));
            var disk = new MemoryDisk();
            disk.addFile("logs/a/file", origin, model.length);
            assertThat(disk.exists("logs/a")).isTrue();
            DiskFile file = disk.open("logs/a/file");
            for (int step = 0; step < 6; step++) {
                model = change(file, model, random);
                ByteBuffer content = ByteBuffer.allocate((int) file.size());
                file.readFully(0, content);
                assertThat(Arrays.mismatch(content.array(), model)).isEqualTo(-1);
            }
        }
        assertThat(origin).hasBinaryContent(original);
    }

    private static byte[] change(DiskFile file, byte[] model, Random random) throws IOException {
        if (random.nextInt(3) == 0) {
            int size = random.nextInt(model.length + 1);
            file.truncate(size);
            return Arrays.copyOf(model, size);
        }
        byte[] bytes = new byte[1 + random.nextInt(20_000)];
        random.nextBytes(bytes);
        int position = random.nextInt(model.length + 20_000);
        file.write(position, ByteBuffer.wrap(bytes));
        byte[] changed = Arrays.copyOf(model, Math.max(model.length, position + bytes.length));
        System.arraycopy(bytes, 0, changed, position, bytes.length);
        return changed;
    }
}
