package io.splashdam.broker.log.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
    private OpenFiles pool = new OpenFiles(new MemoryDisk(), 8);

    private List<PooledFile> open(int count, boolean isDirty) throws IOException {
        List<PooledFile> files = new ArrayList<>();
        pool.disk().createDirectories("logs");
        for (int i = 0; i < count; i++) {
            PooledFile file = new PooledFile(pool, "logs/" + i, () -> {});
            if (isDirty) {
                file.markDirty();
            }
            file.pin();
            file.unpin();
            files.add(file);
        }
        return files;
    }

    @Test
    void theLeastRecentlyUsedFileIsClosedFirst() throws IOException {
        List<PooledFile> files = open(8, false);
        files.get(0).pin();
        files.get(0).unpin();
        open(1, false);
        assertThat(files.get(0).closeIfIdle()).as("was still open").isTrue();
        assertThat(files.get(1).closeIfIdle()).as("was still open").isFalse();
    }

    /**
     * Other threads use the files during the sort. A sort that read the time of last use twice would throw an exception
     * on the append thread.
     */
    @Test
    void filesMayBeUsedWhileTheyAreSortedByTheirLastUse() {
        List<Integer> files = IntStream.range(0, 1_000).boxed().toList();
        SplittableRandom random = new SplittableRandom(1);
        long[] lastUse = new long[files.size()];
        List<Integer> sorted = OpenFiles.inOrder(files, file -> {
            long seen = lastUse[file];
            lastUse[file] = random.nextLong(1_000);
            return seen;
        });
        assertThat(sorted).as("all values were equal when read").isEqualTo(files);
    }

    @Test
    void filesWithUnforcedBytesAreForcedAndClosedWhenOthersAreOpened() throws IOException {
        List<PooledFile> files = open(100, true);

        assertThat(pool.count()).isLessThanOrEqualTo(8);
        assertThat(files.get(0).isDirty()).isFalse();
        assertThat(files.get(99).isDirty()).isTrue();
        assertThat(pool.forcedCloses()).isGreaterThanOrEqualTo(92);
    }

    /** A search sorts all open files. With thousands of written partitions, it must not be repeated for each of them. */
    @Test
    void filesThatCannotBeClosedAreNotSearchedAgainForEachOpenedFile() throws IOException {
        pool = new OpenFiles(new MemoryDisk(), 10_000);
        List<PooledFile> files = open(2_000, true);
        pool.trim();
        for (PooledFile file : files) {
            file.force();
        }

        open(250, true);
        assertThat(pool.count()).isEqualTo(2_250);

        open(1, true);
        assertThat(pool.count()).isLessThanOrEqualTo(1_000);
    }

    /** An empty file with the name of a truncated segment would hide records after a restart. */
    @Test
    void aLateReaderDoesNotCreateADeletedFileAgain() throws IOException {
        PooledFile file = open(1, true).get(0);
        file.delete();

        assertThatThrownBy(file::pin).isInstanceOf(NoSuchFileException.class);
        file.force();
        assertThat(pool.disk().list("logs")).isEmpty();
    }

    @Test
    void filesInUseStayOpenBeyondTheLimit() throws IOException {
        List<PooledFile> files = open(8, true);
        for (PooledFile file : files) {
            file.pin();
        }

        open(1, true);
        assertThat(pool.count()).isEqualTo(9);

        files.forEach(PooledFile::unpin);
        open(1, true);
        assertThat(pool.count()).isLessThanOrEqualTo(8);
    }
}
