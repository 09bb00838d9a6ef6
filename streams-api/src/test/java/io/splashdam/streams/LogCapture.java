package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Collects what all threads log to standard error. Closing it prints the text, so that the report of the test has it. */
public final class LogCapture implements AutoCloseable {
    private final PrintStream original = System.err;
    private final ByteArrayOutputStream logged = new ByteArrayOutputStream();

    public LogCapture() {
        System.setErr(new PrintStream(logged, true, UTF_8));
    }

    public String text() {
        return logged.toString(UTF_8);
    }

    @Override
    public void close() {
        System.setErr(original);
        original.print(text());
    }
}
