package io.splashdam.shell;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Holds the streams of a command. Results are written to {@code out}, and all other messages to {@code err}.
 *
 * <p>{@code out} is buffered. Commands that print results continuously must flush it.
 */
public record Terminal(InputStream in, PrintStream out, PrintStream err) {
    private static final int OUT_BUFFER_BYTES = 64 * 1024;

    /** Returns the streams of the process. Output is always UTF-8, regardless of the locale. */
    public static Terminal system() {
        var out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), OUT_BUFFER_BYTES);
        var err = new FileOutputStream(FileDescriptor.err);
        return new Terminal(
                System.in,
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }
}
