package io.splashdam.broker;

import io.splashdam.broker.console.WebConsole;
import io.splashdam.broker.peer.Peers;
import org.jspecify.annotations.Nullable;

/** Creates the web console of a broker. Loaded with {@link java.util.ServiceLoader}, because its module is optional. */
public interface WebConsoleFactory {
    /**
     * Returns at once, so that the start is not delayed.
     *
     * @param peers null on a single node
     */
    WebConsole open(Broker broker, @Nullable Peers peers);
}
