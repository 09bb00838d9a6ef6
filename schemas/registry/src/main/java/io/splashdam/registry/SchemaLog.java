package io.splashdam.registry;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Accesses the log of the registry. Each call is one attempt, and may be repeated after an {@link IOException}. Thread-safe. */
interface SchemaLog {
    /** Returns an offset below which all acknowledged appends are. */
    long end() throws IOException;

    /** Returns committed batches, the first of which contains the offset. */
    ByteBuffer read(long offset) throws IOException;

    /** Appends a batch, and returns its offset when it is committed. After a failure, it may still be appended at any time. */
    long append(ByteBuffer batch) throws IOException;
}
