package io.splashdam.streams.http;

import io.splashdam.broker.console.Site;
import io.splashdam.streams.engine.app.ApplicationHost;
import io.splashdam.streams.engine.app.Lifecycle;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Represents an embedded broker, on whose console the applications and connectors of the process appear. */
public interface ConsoleHost extends ApplicationHost {
    /** Returns what the console shows. */
    Site site();

    /**
     * Opens the console until the broker is closed, and returns its URL. Returns null if the broker already has a console.
     *
     * @param listener {@code HOST:PORT} or {@code auto}
     * @throws java.io.UncheckedIOException if the address cannot be bound
     */
    @Nullable
    String openConsole(String listener);

    /**
     * Returns the address on which the console listens, or null if the user has chosen none. The loopback address of
     * {@code console.listener=auto} would lead other machines to themselves.
     */
    @Nullable
    InetSocketAddress consoleAddress();

    @Override
    default String advertisedAddress() {
        InetSocketAddress address = consoleAddress();
        return address == null ? "" : StateServer.advertisedAddress(address);
    }

    @Override
    default Runnable show(Lifecycle app) {
        return site().addApplication(new ShownApplication(app));
    }
}
