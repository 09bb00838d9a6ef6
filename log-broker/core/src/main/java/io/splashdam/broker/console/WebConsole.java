package io.splashdam.broker.console;

import java.util.concurrent.CompletableFuture;

/** Serves the screens and the JSON API of the optional module {@code splashdam-console}. Thread-safe. */
public interface WebConsole extends AutoCloseable {
    /** Returns the response to a request for which {@link Request#isOfWebConsole} holds. Checks the login. May block. */
    Page at(Request request);

    /** Responds to the console of another node, without blocking. */
    CompletableFuture<byte[]> onNodeCall(byte[] call);

    /** Begins to record the history. Called when a server shows the console. Further calls have no effect. */
    void startRecording();

    @Override
    void close();

    /** Creates the console of a process without a broker. Loaded with {@link java.util.ServiceLoader}. */
    interface Factory {
        /** Returns at once. */
        WebConsole open(Site site);
    }
}
