package io.splashdam.kraft.storage;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores a {@link VoterState}, instead of Kafka's file {@code quorum-state}, which has no checksum. The file has two
 * blocks with a copy each. A copy fits into one sector, so a crash leaves either its old or its new content. Written by
 * one thread at a time; any thread may call {@link #get}.
 */
final class VoterStateFile {
    static final String NAME = "voter-state";

    private final Disk disk;
    private final String path;
    private volatile @Nullable VoterState state;
    private long sequence;

    VoterStateFile(Disk disk, String directory) {
        this.disk = disk;
        path = directory + '/' + NAME;
    }

    /** Reads the latest sound copy, if there is one. Returns whether both copies have that content. */
    boolean read() throws IOException {
        ByteBuffer bytes = LogFiles.read(disk, path);
        state = null;
        sequence = 0;
        for (int at = 0; at < Math.min(bytes.limit(), 2 * Disk.BLOCK_BYTES); at += Disk.BLOCK_BYTES) {
            Fields copy = Fields.parseChecked(bytes.slice(at, Math.min(Disk.BLOCK_BYTES, bytes.limit() - at)));
            if (copy != null && copy.int64("sequence") > sequence) {
                sequence = copy.int64("sequence");
                state = VoterState.of(copy);
            }
        }
        return state != null && bytes.equals(encode(state));
    }

    /** Returns the state, or null if the file is missing or both copies are damaged. */
    @Nullable
    VoterState get() {
        return state;
    }

    VoterState required() {
        return Objects.requireNonNull(state, "Expected a voter state, but the metadata is damaged");
    }

    /** Overwrites both copies and forces them. Needs no free space unless the file is new. */
    void write(VoterState next) {
        sequence++;
        try {
            LogFiles.writeAt(disk, path, 0, encode(next), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        state = next;
    }

    private ByteBuffer encode(VoterState content) {
        byte[] copy = content.toFields().with("sequence", sequence).toCheckedBytes();
        return ByteBuffer.allocate(2 * Disk.BLOCK_BYTES).put(0, copy).put(Disk.BLOCK_BYTES, copy);
    }
}
