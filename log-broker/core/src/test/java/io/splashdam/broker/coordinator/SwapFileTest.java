package io.splashdam.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwapFileTest {
    @TempDir
    Path directory;

    @Test
    void entriesComeBackUnchangedAndTheirSpaceIsReused() throws IOException {
        SwapFile file = new SwapFile(new FileDisk(directory), 0);
        Random random = new Random(1);
        List<Map.Entry<Integer, byte[]>> entries = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            byte[] content = new byte[1 + random.nextInt(2_000)];
            random.nextBytes(content);
            int block = file.put(content, false);
            entries.add(Map.entry(block, content));
            assertThat(block).isLessThan(2 * 200 * SwapFile.blocksOf(1_000));
            if (entries.size() > 200) {
                var taken = entries.remove(random.nextInt(entries.size()));
                assertThat(file.get(taken.getKey())).isEqualTo(taken.getValue());
                file.free(taken.getKey());
            }
        }
        file.clear();

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void bytesThatAreNoEntryAreRefused() throws IOException {
        SwapFile file = new SwapFile(new FileDisk(directory), 0);
        byte[] content = new byte[1_000];
        content[123] = 10;
        int block = file.put(content, false);

        assertThatThrownBy(() -> file.get(block + 1)).hasMessageContaining("damaged");
        assertThatThrownBy(() -> file.get(block + 2)).hasMessageContaining("damaged");
        file.clear();
    }
}
