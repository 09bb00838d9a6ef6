package io.splashdam.broker.console;

import java.util.function.Consumer;

/** Takes the POST requests for {@code /sources/NAME}, whose bodies become records of a pipeline. Thread-safe. */
public interface SourceEndpoint {
    /** Returns the name of the source. */
    String name();

    /**
     * Returns true if every request needs a token or a signature. A web page has neither, so the port then checks neither the
     * host name nor the origin of a request.
     */
    boolean hasSecret();

    /** Returns the size of the largest body. */
    int maxBodyBytes();

    /** Returns the response to a request whose body the server has dropped, and logs it. Does not block. */
    Page refuseBody(int status, String reason);

    /**
     * Checks the login of a request, and begins to write its records. May block for the login, but not for the log.
     *
     * @param respond must be called once, by any thread. It does not block
     */
    void accept(Request request, Consumer<Page> respond);
}
