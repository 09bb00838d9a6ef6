package io.splashdam.broker.storage;

import java.io.IOException;
import java.io.OutputStream;

/** Receives the content of a file, which readers see only when it is whole. Owned by one thread. */
public abstract class Upload extends OutputStream {
    /** Gives the file its name. Its content is durable then, and its name after a {@link Location#force} of its folder. */
    public abstract void publish() throws IOException;

    /** Discards the content, unless it has been published. */
    @Override
    public abstract void close() throws IOException;

    @Override
    public abstract void write(byte[] bytes, int from, int length) throws IOException;

    @Override
    public final void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }
}
