package io.splashdam.streams.engine.app;

/** Shows applications over HTTP. The broker in whose process an application runs may implement it. Thread-safe. */
public interface ApplicationHost {
    /** Returns the {@code host:port} at which other instances can send queries, or an empty string. */
    String advertisedAddress();

    /** Shows an application from now on. Returns an action that ends this. */
    Runnable show(Lifecycle app);
}
