package io.splashdam.broker.console;

import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Provides the responses of an HTTP port. The server only moves bytes and applies limits. Thread-safe. */
public interface HttpHandler {
    /** Returns an engine for a connection with HTTPS, or null if there is no certificate. */
    @Nullable
    SSLEngine newServerEngine();

    /** Returns the methods besides GET and HEAD that a path accepts. Only the paths of an API or a source have any. */
    List<String> methodsWithBody(String path);

    /** Returns the size of the largest body for a path, which may have a query. */
    default int maxBodyBytes(String path) {
        return Request.MAX_BODY_BYTES;
    }

    /** Returns the response to a request whose body the server has dropped. */
    default Page refuseBody(String path, int status, String reason) {
        return error(status, reason);
    }

    /** Returns the response to a request. May block. */
    Page at(Request request);

    /**
     * Passes on the response to a request. A handler overrides this if a response has to wait without occupying a thread.
     *
     * @param respond must be called once, by any thread, unless this method throws. It does not block
     */
    default void accept(Request request, Consumer<Page> respond) {
        respond.accept(at(request));
    }

    /** Returns the response to a request that the server has refused, or that has failed. */
    Page error(int status, String reason);
}
