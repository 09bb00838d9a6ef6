package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.perf.jmh.ScratchDirectory;
import io.splashdam.perf.jmh.SteadyState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/** Writes an entry of 4 KiB and forces it. */
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class JournalFilesBenchmark extends SteadyState {
    private static final int ENTRY_BYTES = 4096;
    private static final int FILE_BYTES = 16 << 20;

    private final ByteBuffer entry =
            ByteBuffer.allocateDirect(2 * ENTRY_BYTES).alignedSlice(ENTRY_BYTES).slice(0, ENTRY_BYTES);
    private ScratchDirectory directory;
    private JournalFiles journal;
    private DiskFile cached;
    private DiskFile growing;
    private long position;

    @Setup
    public void open() throws IOException {
        directory = ScratchDirectory.create();
        var disk = new FileDisk(directory.path());
        disk.createDirectories(JournalFiles.DIRECTORY);
        journal = new JournalFiles(disk, 2, FILE_BYTES);
        journal.file(0);
        journal.file(1);
        cached = disk.open(JournalFiles.path(1));
        growing = disk.open("growing");
    }

    @Benchmark
    public void journalFile() throws IOException {
        writeAndForce(journal.file(0), position % FILE_BYTES);
    }

    @Benchmark
    public void plainPreallocated() throws IOException {
        writeAndForce(cached, position % FILE_BYTES);
    }

    @Benchmark
    public void plainGrowing() throws IOException {
        writeAndForce(growing, position);
    }

    private void writeAndForce(DiskFile file, long at) throws IOException {
        file.write(at, entry.clear());
        file.force();
        position += entry.capacity();
    }

    @TearDown
    public void close() throws IOException {
        journal.close();
        cached.close();
        growing.close();
        directory.close();
    }
}
