package io.splashdam.broker.quorum;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Represents the log of cluster metadata. All nodes read the same commands in the same order. Owned by the controller's
 * thread.
 */
public interface MetadataQuorum extends AutoCloseable {
    /**
     * Passes all commands in the log to {@code apply}, the oldest first. Must be called once, before the first append.
     */
    void replay(Consumer<ByteBuffer> apply) throws IOException;

    /**
     * Appends all commands or none of them. Blocks until they are committed; on a single node, until they are on disk.
     */
    void append(List<ByteBuffer> commands) throws IOException;

    /** Replaces the content of the log by {@code snapshot}, which leads to the same state with fewer commands. */
    void compact(List<ByteBuffer> snapshot) throws IOException;

    /** Returns the size of the log in bytes. */
    long sizeBytes();

    @Override
    void close() throws IOException;
}
